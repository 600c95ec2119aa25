/**
 * The native API: {@code /api/drive/*}, {@code /health/*} and {@code /metrics}. It translates HTTP into calls of
 * {@link apidrive.chunk.ChunkService} and decides nothing.
 *
 * <p>{@link apidrive.legacy.original.StoreRetrieveHandler} serves the two routes of the original API Drive,
 * {@link RawChunkHandler} serves raw bytes, and {@link BatchResource} serves many chunks in one request.
 * {@link apidrive.api.node.NodeResource} reports capacity and load.
 *
 * <p>A busy node serves single chunks thousands of times a second, so those routes are handlers
 * ({@link apidrive.http.route.Handler}); all others are JAX-RS resources. JAX-RS took half the time of a read from the
 * cache (98 instead of 53 µs), and a seventh of a read from the database.
 */
package apidrive.api.chunks;
