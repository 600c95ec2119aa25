/**
 * The types that writes, reads and repairs share. {@link apidrive.replication.replica.ClusterView} shows which nodes
 * exist and are reachable. {@link apidrive.replication.replica.ReplicaStore} defines the calls between nodes, and
 * {@link apidrive.replication.replica.LocalReplicaStore} answers them. {@link apidrive.replication.replica.HealQueue}
 * stores hints about missing copies. They are interfaces so that a simulation can replace the network and the
 * database.
 */
package apidrive.replication.replica;
