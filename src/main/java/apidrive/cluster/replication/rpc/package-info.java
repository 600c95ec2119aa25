/**
 * Carries the calls of {@link apidrive.cluster.replication.replica.ReplicaStore} over HTTP.
 * {@link apidrive.cluster.replication.rpc.RemoteReplicaStore} is the client, and
 * {@link apidrive.cluster.replication.rpc.ReplicaRpc} lists the routes of the server.
 * {@link apidrive.cluster.replication.rpc.ReplicaEncoder} and {@link apidrive.cluster.replication.rpc.ReplicaDecoder}
 * write and read the binary bodies.
 */
package apidrive.cluster.replication.rpc;
