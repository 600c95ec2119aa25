/**
 * Writes a new chunk to its replicas. {@link apidrive.cluster.replication.write.ReplicatedWriter} sends all copies: to
 * {@link apidrive.chunk.LocalChunks} for this node, and through {@link apidrive.cluster.replication.write.PeerBatcher}
 * to peers. For each write, a {@link apidrive.cluster.replication.write.WriteQuorum} decides when the client gets its
 * answer, and {@link apidrive.cluster.replication.write.WriteHints} decides which node stores the hints for missing
 * copies. {@link apidrive.cluster.replication.write.HintAckJob} removes the hints of confirmed copies.
 */
package apidrive.cluster.replication.write;
