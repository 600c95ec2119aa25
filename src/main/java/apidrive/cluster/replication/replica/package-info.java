/**
 * The types that writes, reads and repairs share. {@link ClusterView} shows which nodes exist and are reachable.
 * {@link ReplicaStore} defines the calls between nodes, and {@link LocalReplicaStore} answers them. {@link HealQueue}
 * stores hints about missing copies. They are interfaces so that a simulation can replace the network and the
 * database.
 */
package apidrive.cluster.replication.replica;
