/**
 * The types that writes, reads and repairs share. {@link apidrive.cluster.replication.replica.ClusterView} shows which
 * nodes exist and are reachable. {@link apidrive.cluster.replication.replica.ReplicaStore} defines the calls between
 * nodes, and {@link apidrive.cluster.replication.replica.LocalReplicaStore} answers them.
 * {@link apidrive.cluster.replication.replica.HealQueue} stores hints about missing copies. They are interfaces so
 * that a simulation can replace the network and the database.
 */
package apidrive.cluster.replication.replica;
