/**
 * The native API: {@code /api/drive/*}, {@code /health/*} and {@code /metrics}. It translates HTTP into calls of
 * {@link apidrive.chunk.ChunkService} and decides nothing.
 *
 * <p>{@link apidrive.api.drive.StoreRetrieveServlet} speaks the original's two contracts, {@link apidrive.api.drive.RawChunkServlet}
 * plain bytes, {@link apidrive.api.drive.BatchResource} many chunks in one exchange, {@link apidrive.api.drive.NodeResource}
 * what the node says of itself. {@link apidrive.api.http.ContentNegotiation} settles once, before a request is served, in which
 * format its answer or error is; {@link apidrive.api.http.ProblemAnswers} alone turns failures into answers.
 *
 * <p>The routes of single chunks, which a busy node serves thousands of times a second, are servlets
 * ({@link apidrive.api.http.ApiServlet}); all others are JAX-RS resources. As resources too, JAX-RS took half of the
 * node's time for a retrieval from the cache (98 against 53 µs), and a seventh of one from the database.
 */
package apidrive.api.drive;
