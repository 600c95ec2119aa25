/**
 * Reads from other nodes. {@link HedgedReader} fetches a chunk from one replica, and also from the next if the first
 * is slow. {@link ReplicaLocator} asks all replicas which chunks they have, for consistency checks.
 */
package apidrive.cluster.replication.read;
