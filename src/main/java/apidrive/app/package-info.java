/**
 * Starts a node, and connects its parts.
 *
 * <p>The container calls {@link NodeListener}, which starts a {@link Node}. The node creates one module per layer,
 * such as {@link ChunkModule}, with plain constructor calls. Every request enters through {@link NodeFilter}. A
 * container for dependency injection was rejected: it would hide the order of start and stop.
 *
 * <p>{@code launch} makes the WAR executable, and {@code postgres} runs the embedded PostgreSQL.
 */
package apidrive.app;
