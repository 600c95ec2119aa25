/**
 * Reads from other nodes. {@link apidrive.replication.read.HedgedReader} fetches a chunk from one replica, and also
 * from the next if the first is slow. {@link apidrive.replication.read.ReplicaLocator} asks all replicas which chunks
 * they have, for consistency checks.
 */
package apidrive.replication.read;
