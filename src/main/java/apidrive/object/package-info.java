/**
 * Objects of any number of bytes, stored as chunks and streamed: no node ever has a whole object in memory.
 *
 * <p>An object is a Merkle tree ({@link apidrive.common.tree.TreeNode}) whose leaves are its bytes. Leaves and nodes
 * are chunks, and the root chunk identifies the object. An object that is smaller than a full chunk is one chunk,
 * which is its own root: two chunks would double the cost of small files.
 *
 * <p>{@link apidrive.object.write.ObjectWriter} stores an object from one request,
 * {@link apidrive.object.resumable.Uploads} from several. Both build the tree with
 * {@link apidrive.object.write.ObjectChunker} and store its chunks through a
 * {@link apidrive.object.write.ChunkUploader}, which slows the client down to the speed of the network.
 * {@link apidrive.object.read.ObjectReader} opens an object, and {@link apidrive.object.read.ReadAhead} fetches its
 * leaves.
 *
 * <p>All chunks of an object get a new pin. The writer then commits the object with its pin
 * ({@link apidrive.object.write.UncommittedObject}): as a file in the directory, or as a row of {@link ObjectPins} if
 * it has no path. If the commit is refused or times out, the pin is released. If the outcome is unknown, the pin
 * stays, and {@link apidrive.cluster.release.PinCollectorJob} later checks whether it is in use.
 *
 * <p>Each copy of a root chunk is stored with a row that holds the object's hashes, media type and file name.
 * {@link apidrive.object.read.ObjectLookup} searches this node's rows, then {@link ObjectPeers} asks the other nodes.
 * The hashes in the root chunk itself are not searched, because any client can store a chunk that claims the hashes of
 * other bytes.
 *
 * <p>An upload is a row of the directory with the unfinished tree and the bytes after the last full chunk, so it
 * survives a restart, and continues on any full node.
 * The state of Java's hash functions cannot be serialised, so a node caches it in memory and rehashes the stored
 * chunks after a cache miss. Bouncy Castle's state can be serialised, but its functions took 11.4 ms per MB, compared
 * with 2.4 ms for Java's.
 */
package apidrive.object;
