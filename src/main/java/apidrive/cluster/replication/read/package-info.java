/**
 * Reads from other nodes. {@link apidrive.cluster.replication.read.HedgedReader} fetches a chunk from one replica, and
 * also from the next if the first is slow. {@link apidrive.cluster.replication.read.ReplicaLocator} asks all replicas
 * which chunks they have, for consistency checks.
 */
package apidrive.cluster.replication.read;
