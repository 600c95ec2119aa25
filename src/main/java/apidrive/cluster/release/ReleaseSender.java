package apidrive.cluster.release;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStores;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a release to this node and all reachable peers. {@code executor} runs the calls to peers. */
public record ReleaseSender(ClusterView network, ReplicaStores peers, NodeReleases local, Executor executor) {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseSender.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Returns whether all peers have accepted the release. Throws if this node refuses it; then no peer gets it. */
    boolean send(Release release) {
        local.accept(release);
        CompletableFuture<?>[] calls = network.reachable().stream().filter(node -> !node.equals(network.self()))
                .map(node -> CompletableFuture.runAsync(() -> peers.replicaStore(node).release(release), executor))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(calls).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a server did not receive releases", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
