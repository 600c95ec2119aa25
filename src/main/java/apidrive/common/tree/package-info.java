/**
 * The format of an object: a Merkle tree of chunks.
 *
 * <p>{@link TreeBuilder} builds the tree, {@link TreeNode} defines the format, {@link TreeShape} computes positions,
 * and {@link TreeWalk} finds the leaves of a byte range. {@link StoredObject} and {@link Label} hold an object's
 * metadata. A flat list of ids was rejected: for a 1 TiB object it would take 512 MiB, which a client would have to
 * read to get one byte. Nodes store no offsets: all leaves except the last are full, so offsets can be computed.
 */
package apidrive.common.tree;
