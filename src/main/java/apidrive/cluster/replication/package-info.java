/**
 * Keeps copies of each chunk on several nodes.
 *
 * <p>{@link ReplicatedChunks} is the entry point. {@link apidrive.cluster.replication.write.ReplicatedWriter} sends a
 * new chunk to the replicas that {@link apidrive.common.placement} chooses. One of them stores hints for the others in
 * its {@link apidrive.cluster.replication.replica.HealQueue}, in the same transaction as the chunk.
 * {@link apidrive.cluster.replication.read.HedgedReader} reads chunks that this node does not have.
 *
 * <p>Nodes call each other through {@link apidrive.cluster.replication.replica.ReplicaStore}, which covers only the
 * local chunks of the called node. Each node runs four repair jobs. {@link apidrive.cluster.repair.SyncJob} compares
 * this node's chunks and pins with those of its peers. {@link apidrive.cluster.repair.HealJob} makes the missing
 * copies. {@link apidrive.cluster.repair.HandoffJob} deletes copies that belong on other nodes, once all replicas have
 * the chunk. {@link apidrive.cluster.repair.ScrubJob} reads all bytes and finds damage. A
 * {@link apidrive.common.batch.Throttle} lets heal and scrub give way to clients. Clock, randomness and peers are
 * injected, so the same classes run in a node and in a simulation.
 *
 * <p>Chunks are copied with their pins. Each pin belongs to a directory
 * ({@link apidrive.cluster.release.PinId}), and only this owner may release it.
 * {@link apidrive.cluster.release.PinReleaseJob} sends its signed releases to all nodes.
 * {@link apidrive.cluster.release.PinCollectorJob} asks the owners for releases that this node has missed.
 *
 * <p>A retrieval extends the lease of only one copy; sync extends the others within two days. If the old lease had
 * less than three days left, {@link apidrive.cluster.repair.ExpiringLeaseSync} pushes the renewal to the other
 * replicas before their copies expire.
 *
 * <p>{@link apidrive.cluster.status.ReplicationStatusCollector} counts the known copies, for the admin page, metrics
 * and views.
 *
 * <p>There is no central repair coordinator: it could fail too, and its view of the nodes would be stale. There are no
 * Merkle trees, because updating them would slow down every write; three levels of checksums, computed on demand, cost
 * only a metadata scan every ten minutes. Reads need no quorum: a chunk's id is derived from its bytes, so one valid
 * answer is enough.
 */
package apidrive.cluster.replication;
