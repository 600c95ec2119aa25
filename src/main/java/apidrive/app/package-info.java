/**
 * Starts a node, and connects its parts. It has no rules of its own.
 *
 * <p>The container calls {@link NodeListener}, which starts a {@link Node}. The node creates one module per layer,
 * such as {@link ChunkModule}, with plain constructor calls. Every request enters through {@link NodeFilter}. A
 * container for dependency injection was rejected: it would hide the order of start and stop.
 *
 * <p>Before that, {@link apidrive.backup.keys.TokenJoin} and {@link apidrive.backup.keys.NodeKeys} get the keys, and
 * {@link apidrive.postgres.database.NodeDatabase} opens the node's database.
 * {@link apidrive.postgres.database.DirectoryLocation} knows where the directory is, and
 * {@link apidrive.postgres.database.DirectoryFinder} asks the peers.
 *
 * <p>{@code launch} makes the WAR executable, and {@code jetty} is its web server.
 */
package apidrive.app;
