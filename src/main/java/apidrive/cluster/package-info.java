/**
 * Makes one network of many nodes.
 *
 * <p>{@code membership} finds out which nodes are alive, and {@code transport} carries signed calls between them.
 * {@code replication} writes and reads the copies of a chunk. {@code repair} finds missing or damaged copies and
 * replaces them, {@code release} frees the chunks of deleted objects, and {@code status} counts the copies for the
 * admin page.
 */
package apidrive.cluster;
