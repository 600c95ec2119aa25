/**
 * The data sent over the network: ids, chunks, and API bodies in BSON and JSON.
 *
 * <p>{@link Chunk} checks the size of incoming bytes and derives their digest and id, so other code need not.
 * {@link Format} reads and writes bodies. Both formats use {@link Document}, an ordered map, so each reply is defined
 * once. Member names are those of the original API Drive. GUIDs have .NET byte order in BSON
 * ({@link ChunkId#toDotNet()}) and RFC 9562 order everywhere else.
 *
 * <p>Reflective data binding was rejected: the bodies are small and untrusted, and need case-insensitive names and
 * precise error messages.
 */
package apidrive.common.wire;
