package apidrive.cluster.replication.rpc;

import static apidrive.common.problem.Problem.PEER_FAILED;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.wire.NodeId;

/** The replica stores of other nodes, over HTTP. */
public final class RemoteReplicaStores implements ReplicaStores {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);  // enough for 4 MiB and a commit on a busy node
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(10);

    private final PeerClient client;
    private final ClusterView network;

    public RemoteReplicaStores(PeerClient client, ClusterView network) {
        this.client = client;
        this.network = network;
    }

    @Override
    public ReplicaStore replicaStore(NodeId node) {
        return new RemoteReplicaStore(new Calls(node));
    }

    /** Calls about releases get a short timeout, so that one slow server does not hold up the deletion of chunks. */
    private static Duration timeout(ReplicaRpc route) {
        return route == ReplicaRpc.RELEASE || route == ReplicaRpc.RELEASED ? SHORT_TIMEOUT : TIMEOUT;
    }

    private final class Calls implements RemoteReplicaStore.Call {
        private final NodeId node;

        private Calls(NodeId node) {
            this.node = node;
        }

        @Override
        public byte[] post(ReplicaRpc route, List<ByteBuffer> body, int maxBytes) {
            try {
                return client.call(node, network.requireUrl(node), route.path(), body, timeout(route), maxBytes);
            } catch (PeerFailure e) {
                throw PEER_FAILED.because(e.getMessage(), e);
            }
        }

        @Override
        public CompletableFuture<byte[]> send(ReplicaRpc route, List<ByteBuffer> body, int maxBytes) {
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            client.send(node, network.requireUrl(node), route.path(), body, timeout(route), maxBytes)
                    .whenComplete((bytes, failure) -> {
                if (failure == null) {
                    answer.complete(bytes);
                } else {
                    answer.completeExceptionally(failure instanceof PeerFailure
                            ? PEER_FAILED.because(failure.getMessage(), failure) : failure);
                }
            });
            return answer;
        }
    }
}
