/**
 * Carries the calls of {@link apidrive.cluster.replication.replica.ReplicaStore} over HTTP. {@link RemoteReplicaStore}
 * is the client, and {@link ReplicaRpc} lists the routes of the server. {@link ReplicaEncoder} and
 * {@link ReplicaDecoder} write and read the binary bodies.
 */
package apidrive.cluster.replication.rpc;
