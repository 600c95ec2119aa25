package apidrive.postgres.failover;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.problem.Problem;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;
import apidrive.postgres.failover.rules.ServerAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls with which nodes prepare a switch of the primary. Only full nodes can make them. Thread-safe. */
final class SwitchRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchRoutes.class);
    private static final String HOLD = "/api/peer/directory-hold";
    private static final String RUNNING = "/api/peer/directory-running";
    private static final String DAMAGED = "/api/peer/directory-damaged";
    /** A node waits up to two seconds for its transactions, and then commits. Only a busy or frozen one needs all. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 1_024;

    private final PeerClient client;
    private final MasterKey masterKey;
    private final Runnable holdRequests;

    /** {@code holdRequests} makes this node's new transactions wait, and returns when the running ones have ended. */
    SwitchRoutes(PeerClient client, MasterKey masterKey, Runnable holdRequests) {
        this.client = client;
        this.masterKey = masterKey;
        this.holdRequests = holdRequests;
    }

    /** {@code recordDamage} runs when another node has met a damaged page in this node's copy. */
    List<PeerRoute> routes(Runnable recordDamage) {
        return List.of(route(HOLD, masterKey, holdRequests), route(RUNNING, masterKey, () -> { }),
                route(DAMAGED, masterKey, recordDamage));
    }

    /** Tells the primary's node that its copy has a damaged page. Does not wait, and does not repeat a lost call. */
    void reportDamage(ServerAddress primary) {
        callAll(DAMAGED, Map.of(primary.node(), primary.url()));
    }

    /** Holds the requests of this node and of the others. A node that does not answer may have some fail. */
    void holdRequests(Map<NodeId, URI> others) {
        List<CompletableFuture<Boolean>> calls = callAll(HOLD, others);
        try {
            holdRequests.run();
        } catch (SqlFailure e) {
            LOG.debug("some requests of this node may fail during the switch", e);
        }
        calls.forEach(CompletableFuture::join);
    }

    /** Returns how many of the nodes run, and are not stopping. */
    long countRunning(Map<NodeId, URI> nodes) {
        return callAll(RUNNING, nodes).stream().filter(CompletableFuture::join).count();
    }

    private List<CompletableFuture<Boolean>> callAll(String path, Map<NodeId, URI> nodes) {
        byte[] proof = proof(path, client, masterKey);
        return nodes.entrySet().stream().map(node -> client
                .send(node.getKey(), node.getValue(), path, List.of(ByteBuffer.wrap(proof)), TIMEOUT, MAX_BYTES)
                .handle((answer, failure) -> failure == null)).toList();
    }

    /** Returns the body of a call to a {@link #route}. */
    static byte[] proof(String path, PeerClient client, MasterKey masterKey) {
        return masterKey.encrypt(path + client.signer().id()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a route that runs {@code action} for callers with the master key. */
    static PeerRoute route(String path, MasterKey masterKey, Runnable action) {
        return new PeerRoute.Of(path, MAX_BYTES, false, (sender, body) -> {
            if (!masterKey.proves(new String(body, StandardCharsets.US_ASCII), path + sender)) {
                throw Problem.FORBIDDEN.because("this call needs the master key");
            }
            action.run();
            return List.of();
        });
    }
}
