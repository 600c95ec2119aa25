/**
 * Stores an object from a stream. {@link ObjectWriter} is the entry point. {@link ObjectChunker} splits the bytes and
 * builds the tree, {@link ChunkUploader} stores the chunks, and an {@link ObjectCommitter} records the finished
 * object. {@link ObjectPinner} adds a pin to an existing object without copying its bytes.
 */
package apidrive.object.write;
