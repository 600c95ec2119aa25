/**
 * Carries the calls of {@link apidrive.replication.replica.ReplicaStore} over HTTP.
 * {@link apidrive.replication.rpc.RemoteReplicaStore} is the client, and {@link apidrive.replication.rpc.ReplicaRpc}
 * lists the routes of the server. {@link apidrive.replication.rpc.ReplicaEncoder} and
 * {@link apidrive.replication.rpc.ReplicaDecoder} write and read the binary bodies.
 */
package apidrive.replication.rpc;
