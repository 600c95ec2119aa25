/**
 * Stores an object from a stream. {@link apidrive.object.write.ObjectWriter} is the entry point.
 * {@link apidrive.object.write.ObjectChunker} splits the bytes and builds the tree,
 * {@link apidrive.object.write.ChunkUploader} stores the chunks, and an {@link apidrive.object.write.ObjectCommitter}
 * records the finished object. {@link apidrive.object.write.ObjectPinner} adds a pin to an existing object without
 * copying its bytes.
 */
package apidrive.object.write;
