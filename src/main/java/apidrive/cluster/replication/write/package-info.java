/**
 * Writes a new chunk to its replicas. {@link ReplicatedWriter} sends all copies: to {@link apidrive.chunk.LocalChunks}
 * for this node, and through {@link PeerBatcher} to peers. For each write, a {@link WriteQuorum} decides when the
 * client gets its answer, and {@link WriteHints} decides which node stores the hints for missing copies.
 * {@link HintAckJob} removes the hints of confirmed copies.
 */
package apidrive.cluster.replication.write;
