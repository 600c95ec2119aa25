package apidrive.cluster.replication.read;

import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Iterables;

/**
 * Fetches chunks that this node lacks. It tries the replicas first, starting with the less busy of two picked at
 * random, then the rest of the ranking, then other nodes. If a node is slow, the next one is asked in parallel.
 * Concurrent requests for the same chunk share one fetch.
 */
public final class HedgedReader {
    /**
     * How long to wait for a node before also asking the next one: longer than a healthy node takes at half its peak
     * load.
     */
    public static final Duration HEDGE_DELAY = Duration.ofMillis(200);
    private static final int MAX_CANDIDATES = 32;  // servers that are asked for one chunk
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final ClusterView network;
    private final ReplicaStores peers;
    private final int copies;
    private final Executor executor;
    private final Executor hedgeTimer;
    private final RandomGenerator random;
    private final Map<ChunkId, CompletableFuture<Optional<Replica>>> inFlight = new ConcurrentHashMap<>();

    /**
     * {@code copies} is the default number of copies of a chunk. {@code executor} starts calls to peers;
     * {@code hedgeTimer} runs a task after {@link #HEDGE_DELAY}.
     */
    public HedgedReader(ClusterView network, ReplicaStores peers, int copies, Executor executor, Executor hedgeTimer,
            RandomGenerator random) {
        this.network = network;
        this.peers = peers;
        this.copies = copies;
        this.executor = executor;
        this.hedgeTimer = hedgeTimer;
        this.random = random;
    }

    /**
     * Fetches a chunk from another node on behalf of a client, renewing its lease there. The result is empty if no
     * candidate has the chunk. Fails with CHUNK_UNAVAILABLE if it is not found and a candidate did not answer.
     */
    public CompletableFuture<Optional<Replica>> fetch(ChunkId id) {
        CompletableFuture<Optional<Replica>> fresh = new CompletableFuture<>();
        CompletableFuture<Optional<Replica>> found = inFlight.putIfAbsent(id, fresh);
        if (found != null) {
            return found;
        }
        fresh.whenComplete((replica, thrown) -> inFlight.remove(id));
        new Search(id, candidates(id), true, fresh).next();
        return fresh;
    }

    /** Fetches a chunk like {@link #fetch(ChunkId)}, without renewing its lease. */
    public CompletableFuture<Optional<Replica>> peek(ChunkId id) {
        CompletableFuture<Optional<Replica>> result = new CompletableFuture<>();
        new Search(id, candidates(id), false, result).next();
        return result;
    }

    /**
     * Fetches several chunks like {@link #fetch(ChunkId)}. One call gets all chunks that have the same first
     * candidate; those that are missing there are then fetched one by one.
     */
    public Map<ChunkId, CompletableFuture<Optional<Replica>>> fetch(Collection<ChunkId> ids) {
        Map<ChunkId, CompletableFuture<Optional<Replica>>> results = new HashMap<>();
        Map<NodeId, List<ChunkId>> byNode = new HashMap<>();
        for (ChunkId id : new HashSet<>(ids)) {
            List<NodeId> candidates = candidates(id);
            if (ids.size() == 1 || candidates.isEmpty()) {
                results.put(id, fetch(id));
            } else {
                byNode.computeIfAbsent(candidates.get(0), _ -> new ArrayList<>()).add(id);
            }
        }
        byNode.forEach((node, wanted) -> Iterables.partition(wanted, ReplicaStore.MAX_CHUNKS).forEach(batch -> {
            CompletableFuture<Map<ChunkId, Replica>> call = fetchFrom(node, batch, true)
                    .exceptionally(_ -> Map.of());
            batch.forEach(id -> results.put(id, call.thenCompose(replicas -> replicas.containsKey(id)
                    ? CompletableFuture.completedFuture(Optional.of(replicas.get(id)))
                    : fetch(id))));
        }));
        return results;
    }

    private CompletableFuture<Map<ChunkId, Replica>> fetchFrom(NodeId node, List<ChunkId> ids, boolean forClient) {
        return CompletableFuture.supplyAsync(() -> peers.replicaStore(node).fetchAsync(ids, forClient), executor)
                .thenCompose(Function.identity());
    }

    /** Returns the nodes to ask, beginning with the replicas. */
    private List<NodeId> candidates(ChunkId id) {
        List<NodeId> ranking = network.placement().ranking(network.placement().partition(id));
        List<NodeId> nodes = new ArrayList<>(ranking.subList(0, Math.min(copies, ranking.size())));
        nodes.removeIf(node -> node.equals(network.self()) || !network.isReachable(node));
        if (nodes.size() > 1) {
            swap(nodes, 0, random.nextInt(nodes.size()));
            swap(nodes, 1, 1 + random.nextInt(nodes.size() - 1));
            if (network.load(nodes.get(1)) < network.load(nodes.get(0))) {
                swap(nodes, 0, 1);
            }
        }
        Set<NodeId> seen = new HashSet<>(nodes);
        seen.add(network.self());
        ranking.stream().filter(network::isReachable).filter(seen::add).forEach(nodes::add);
        return nodes;
    }

    /** Returns nodes that should not have the chunk but might, up to the limit. */
    private List<NodeId> others(List<NodeId> likely) {
        Set<NodeId> seen = new HashSet<>(likely);
        seen.add(network.self());
        return network.reachable().stream().filter(node -> !seen.contains(node)).sorted()
                .limit(Math.max(0, MAX_CANDIDATES - likely.size())).toList();
    }

    /**
     * Whether too many nodes are unreachable to conclude that a chunk does not exist: at least two, and at least half
     * of the network.
     */
    private boolean isCutOff() {
        int unreachable = network.size() - 1 - network.reachable().size();
        return unreachable > 1 && 2 * unreachable >= network.size();
    }

    private static void swap(List<NodeId> nodes, int one, int other) {
        NodeId moved = nodes.get(one);
        nodes.set(one, nodes.get(other));
        nodes.set(other, moved);
    }

    /** Searches for one chunk on one node after another. */
    private final class Search {
        private final ChunkId id;
        private final List<NodeId> candidates;
        private final boolean forClient;
        private final CompletableFuture<Optional<Replica>> result;
        private boolean includesOthers;
        private int requested;
        private int answered;
        private int failed;

        private Search(ChunkId id, List<NodeId> candidates, boolean forClient,
                CompletableFuture<Optional<Replica>> result) {
            this.id = id;
            this.candidates = candidates;
            this.forClient = forClient;
            this.result = result;
        }

        /**
         * Asks the next candidate. When the ranking is exhausted, moves on to the other nodes. Ends the search once
         * all have answered.
         */
        private void next() {
            NodeId node;
            int turn;
            synchronized (this) {
                if (requested == candidates.size() && !includesOthers) {
                    includesOthers = true;
                    candidates.addAll(others(candidates));
                }
                if (requested == candidates.size()) {
                    if (answered == requested) {
                        finish();
                    }
                    return;
                }
                node = candidates.get(requested++);
                turn = requested;
            }
            hedgeTimer.execute(() -> hedge(turn));
            fetchFrom(node, List.of(id), forClient).whenComplete(this::onAnswer);
        }

        /** Asks the next candidate as well if the last one has not answered yet. */
        private void hedge(int turn) {
            boolean isSlow;
            synchronized (this) {
                isSlow = requested == turn && requested < candidates.size() && !result.isDone();
            }
            if (isSlow) {
                next();
            }
        }

        private void onAnswer(Map<ChunkId, Replica> found, Throwable thrown) {
            if (thrown == null && found.containsKey(id)) {
                result.complete(Optional.of(found.get(id)));
                return;
            }
            boolean isLast;
            synchronized (this) {
                answered++;
                failed += thrown == null ? 0 : 1;
                isLast = requested == answered;
            }
            if (isLast) {
                next();
            }
        }

        private void finish() {
            List<NodeId> nodes = network.placement().replicas(id, copies);
            long unreachable = failed + nodes.stream().filter(node -> !network.isReachable(node)).count();
            if (unreachable == 0 && !isCutOff()) {
                result.complete(Optional.empty());
            } else if (unreachable == 0) {
                result.completeExceptionally(CHUNK_UNAVAILABLE.because("chunk " + id + " is not here, and half "
                        + "of the servers or more have not answered for a long time", RETRY));
            } else {
                result.completeExceptionally(CHUNK_UNAVAILABLE.because("chunk " + id + " is not here, and "
                        + unreachable + " of the servers that may have it do not answer", RETRY));
            }
        }
    }
}
