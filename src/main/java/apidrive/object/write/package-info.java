/**
 * Stores an object from a stream. {@link ObjectWriter} is the entry point. {@link ObjectChunker} splits the bytes and
 * builds the tree, and {@link ChunkUploader} stores the chunks. The result is an {@link UncommittedObject}, which the
 * caller commits. {@link ObjectPinner} adds a pin to an existing object without copying its bytes.
 */
package apidrive.object.write;
