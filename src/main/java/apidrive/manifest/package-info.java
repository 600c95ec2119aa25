/**
 * Describes files and objects as sequences of chunks. Nothing here depends on HTTP.
 *
 * <p>{@link ChunkedFile} splits a file, a {@link Manifest} lists its chunks and their URLs, and {@link PartialFile}
 * reassembles it, in place and resumably. {@link ManifestReader} and {@link ManifestWriter} stream {@code .apidrive}
 * files: the JSON of the original API Drive, plus {@code Size} and {@code Digest} for each chunk. These files are
 * untrusted: they are fully validated before any download, and a name becomes a path only through {@link FileName}. A
 * manifest uses arrays because the client must run in 256 MB: the 152,588 chunks of a 10 GB file need 12 MB as arrays,
 * and over ten times that as objects.
 *
 * <p>An object needs no manifest file: it is a Merkle tree of chunks. {@link TreeBuilder} builds the tree,
 * {@link TreeNode} defines the format, {@link TreeShape} computes positions, and {@link TreeWalk} finds the leaves of
 * a byte range. {@link StoredObject} and {@link Label} hold an object's metadata. A flat list of ids was rejected: for
 * a 1 TiB object it would take 512 MiB, which a client would have to read to get one byte. Nodes store no offsets: all
 * leaves except the last are full, so offsets can be computed.
 */
package apidrive.manifest;
