/**
 * Writes a new chunk to its replicas. {@link apidrive.replication.write.ReplicatedWriter} sends all copies: to
 * {@link apidrive.chunk.LocalChunks} for this node, and through {@link apidrive.replication.write.PeerBatcher} to
 * peers. For each write, a {@link apidrive.replication.write.WriteQuorum} decides when the client gets its answer, and
 * {@link apidrive.replication.write.WriteHints} decides which node stores the hints for missing copies.
 * {@link apidrive.replication.write.HintAckJob} removes the hints of confirmed copies.
 */
package apidrive.replication.write;
