package apidrive.object.owner;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.DocumentRpc;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;

/**
 * The bytes that each owner is uploading to the other full nodes of a closed network. Without them, a client could
 * hold its whole limit in unfinished requests on each node. This node asks only while it receives uploads itself. A
 * peer that is down counts as having none, so that a client can repeat its upload. A slow one keeps its last answer.
 * Thread-safe.
 */
public final class PeerUploads {
    private static final DocumentRpc RUNNING =
            new DocumentRpc("/api/peer/running-uploads", Duration.ofSeconds(5), 1_024, 512 << 10);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final long MIN_BYTES = 1 << 20;  // smaller uploads have usually ended when the answer arrives
    private static final int MAX_OWNERS = 1_000;  // in one answer, the largest first

    private final ClusterView network;
    private final PeerClient client;
    private final Map<NodeId, Map<String, Long>> answers = new ConcurrentHashMap<>();
    private final Map<NodeId, CompletableFuture<Void>> calls = new HashMap<>();
    private volatile long dueNanos = System.nanoTime();

    public PeerUploads(ClusterView network, PeerClient client) {
        this.network = network;
        this.client = client;
    }

    /** Returns the routes through which peers read {@code running}, this node's bytes by the id of their owner. */
    List<PeerRoute> routes(Supplier<Map<String, Long>> running) {
        return !network.isClosed() ? List.of() : List.of(RUNNING.route(request -> encode(running.get())));
    }

    /** Returns the bytes of an owner in the last answers, which can be of any age. */
    long bytes(String owner) {
        return answers.values().stream().mapToLong(answer -> answer.getOrDefault(owner, 0L)).sum();
    }

    /** Asks the peers, at most twice a second. Never waits. */
    void poll() {
        if (System.nanoTime() - dueNanos >= 0) {
            askAll();
        }
    }

    /** Waits for the next answer of each peer that has reported bytes of these owners; true if one still does. */
    boolean confirm(Set<String> owners) {
        answers.entrySet().stream().filter(answer -> owners.stream().anyMatch(answer.getValue()::containsKey))
                .map(answer -> ask(answer.getKey())).toList().forEach(CompletableFuture::join);
        return owners.stream().anyMatch(owner -> bytes(owner) != 0);
    }

    private synchronized void askAll() {
        dueNanos = System.nanoTime() + INTERVAL.toNanos();
        calls.values().removeIf(CompletableFuture::isDone);
        answers.keySet().removeIf(peer -> !network.isReachable(peer));
        if (network.isClosed()) {
            network.reachable().stream().filter(peer -> network.directoryOf(peer).isPresent()).forEach(this::ask);
        }
    }

    /** All clients share one call to each peer. The future never fails. */
    private synchronized CompletableFuture<Void> ask(NodeId peer) {
        return calls.compute(peer, (same, last) -> last != null && !last.isDone() ? last : call(peer));
    }

    private CompletableFuture<Void> call(NodeId peer) {
        return RUNNING.send(client, network, peer, new Document()).thenApply(PeerUploads::decode)
                .exceptionally(e -> isSlow(e.getCause()) ? answers.getOrDefault(peer, Map.of()) : Map.of())
                .thenAccept(answer -> answers.put(peer, answer));
    }

    private static boolean isSlow(Throwable cause) {
        return cause instanceof PeerFailure failure && failure.kind() == PeerFailure.Kind.TIMED_OUT
                || BUSY.matches(cause);
    }

    private static Document encode(Map<String, Long> running) {
        return new Document().with("Owners", running.entrySet().stream()
                .filter(owner -> owner.getValue() >= MIN_BYTES)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).limit(MAX_OWNERS)
                .map(owner -> new Document().with("Id", owner.getKey()).with("Bytes", owner.getValue())).toList());
    }

    private static Map<String, Long> decode(Document answer) {
        List<?> owners = answer.get("Owners", List.class).orElseThrow();
        return owners.stream().map(Document.class::cast).collect(Collectors.toMap(
                owner -> owner.text("Id").orElseThrow(), owner -> owner.number("Bytes").orElseThrow()));
    }
}
