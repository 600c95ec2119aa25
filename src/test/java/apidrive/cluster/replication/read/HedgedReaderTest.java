package apidrive.cluster.replication.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import apidrive.chunk.ChunkService;
import apidrive.chunk.ChunkStoreContract;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.MemoryChunkStore;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HedgedReaderTest {
    private static final Chunk CHUNK = Chunk.of(new byte[] {1, 2, 3});

    private final Deque<Runnable> calls = new ArrayDeque<>();
    private final Deque<Runnable> hedges = new ArrayDeque<>();
    private final List<NodeId> called = new ArrayList<>();
    private final Set<NodeId> nodesWithChunk = new TreeSet<>();
    private final Set<NodeId> broken = new TreeSet<>();
    private final SmallNetwork network = new SmallNetwork();
    private final List<NodeId> ranking = network.ranking();
    private final HedgedReader reader = new HedgedReader(network, this::replicaStore, 3, calls::add, hedges::add,
            new Random(1));

    @BeforeEach
    void count() {
        network.size = 6;  // the five, and this one
    }

    @Test
    void a_chunk_that_no_peer_has_is_not_missing_while_this_node_is_busy() {
        MemoryChunkStore store = new MemoryChunkStore(1);
        ChunkService.Limits limits = new ChunkService.Limits(1, 1, Duration.ofSeconds(1), 1, 1, 1, 0);
        InstantSource failsEachLookup = () -> {
            throw Problem.BUSY.because("not now");
        };
        HedgedReader direct = new HedgedReader(network, this::replicaStore, 3, Runnable::run, hedges::add,
                new Random(1));
        try (ChunkService busy = new ChunkService(store, store, new MemoryBlockList(), failsEachLookup,
                ChunkStoreContract.MONTH, limits, new SimpleMeterRegistry())) {
            ReplicatedChunks chunks = new ReplicatedChunks(busy, network, this::replicaStore, null, direct, null,
                    null, new WriteConcern(3, 2, false), 0);

            assertThatThrownBy(() -> chunks.info(CHUNK.id())).isInstanceOfSatisfying(ProblemException.class,
                    failure -> assertThat(failure.problem()).isEqualTo(Problem.BUSY));
        }
    }

    @Test
    void asks_replicas_first_and_then_other_nodes() {
        nodesWithChunk.add(ranking.get(4));
        CompletableFuture<Optional<Replica>> found = reader.fetch(CHUNK.id());
        runCalls();

        assertThat(found).isCompletedWithValueMatching(replica -> replica.get().chunk() == CHUNK);
        assertThat(called).hasSize(5).startsWith(called.get(0)).endsWith(ranking.get(3), ranking.get(4));
        assertThat(called.subList(0, 3)).containsExactlyInAnyOrderElementsOf(ranking.subList(0, 3));
    }

    @Test
    void asks_the_less_busy_of_two_random_replicas_first() {
        ranking.subList(0, 3).forEach(replica -> network.loads.put(replica, 0.9));
        network.loads.put(ranking.get(1), 0.1);
        Map<NodeId, Integer> first = new HashMap<>();
        for (int i = 0; i < 300; i++) {
            called.clear();
            reader.peek(CHUNK.id());
            runCalls();
            first.merge(called.get(0), 1, Integer::sum);
        }

        assertThat(first.get(ranking.get(1))).as("it is among the two drawn in two of three cases")
                .isBetween(160, 240);
    }

    @Test
    void hedges_a_slow_request_and_uses_the_first_answer() {
        nodesWithChunk.addAll(ranking);
        CompletableFuture<Optional<Replica>> found = reader.fetch(CHUNK.id());
        Runnable slow = calls.remove();
        hedges.remove().run();
        assertThat(calls).hasSize(1);
        calls.remove().run();

        assertThat(found).isDone();
        slow.run();
        assertThat(called).hasSize(2);
        hedges.forEach(Runnable::run);
        assertThat(calls).as("no other node is asked once it is found").isEmpty();
    }

    @Test
    void only_concurrent_reads_share_one_fetch() {
        nodesWithChunk.addAll(ranking);
        List<CompletableFuture<Optional<Replica>>> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(reader.fetch(CHUNK.id()));
        }
        runCalls();
        assertThat(all).allMatch(CompletableFuture::isDone);
        assertThat(called).hasSize(1);

        reader.fetch(CHUNK.id());
        runCalls();
        assertThat(called).hasSize(2);
    }

    @Test
    void reports_not_found_only_if_all_candidates_answered() {
        CompletableFuture<Optional<Replica>> nowhere = reader.fetch(CHUNK.id());
        runCalls();
        assertThat(nowhere).isCompletedWithValue(Optional.empty());

        broken.add(ranking.get(4));
        assertNotReady(reader.fetch(CHUNK.id()));
        broken.clear();
        network.unreachable.add(ranking.get(0));
        assertNotReady(reader.fetch(CHUNK.id()));
    }

    @Test
    void never_reports_not_found_without_a_reachable_majority() {
        network.size = 11;  // this one, five that answer, and five unreachable ones outside the placement
        CompletableFuture<Optional<Replica>> nowhere = reader.fetch(CHUNK.id());
        runCalls();
        assertThat(nowhere).isCompletedWithValue(Optional.empty());

        network.size = 12;
        assertNotReady(reader.fetch(CHUNK.id()));
    }

    @Test
    void skips_a_node_that_fails() {
        nodesWithChunk.add(ranking.get(2));
        broken.addAll(ranking.subList(0, 2));
        CompletableFuture<Optional<Replica>> found = reader.fetch(CHUNK.id());
        runCalls();

        assertThat(found).isCompletedWithValueMatching(Optional::isPresent);
    }

    @Test
    void chunks_with_the_same_first_candidate_share_a_call() {
        nodesWithChunk.addAll(ranking);
        Chunk other = Chunk.of(new byte[] {9});
        Map<ChunkId, CompletableFuture<Optional<Replica>>> found = reader.fetch(List.of(CHUNK.id(), other.id()));
        runCalls();

        assertThat(found.get(CHUNK.id())).isCompletedWithValueMatching(Optional::isPresent);
        assertThat(found.get(other.id())).as("no node has this one").isCompletedWithValue(Optional.empty());
    }

    private void assertNotReady(CompletableFuture<Optional<Replica>> fetch) {
        runCalls();
        assertThat(fetch).isCompletedExceptionally();
        try {
            fetch.get();
        } catch (ExecutionException e) {
            ProblemException failure = (ProblemException) e.getCause();
            assertThat(failure.problem()).isEqualTo(Problem.CHUNK_UNAVAILABLE);
            assertThat(failure.retryAfter()).contains(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void runCalls() {
        while (!calls.isEmpty()) {
            calls.remove().run();
        }
    }

    private ReplicaStore replicaStore(NodeId node) {
        return (ReplicaStore) Proxy.newProxyInstance(ReplicaStore.class.getClassLoader(),
                new Class<?>[] {ReplicaStore.class}, (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            called.add(node);
            if (broken.contains(node)) {
                throw Problem.PEER_FAILED.because("broken");
            }
            return nodesWithChunk.contains(node) && ((Collection<?>) arguments[0]).contains(CHUNK.id())
                    ? Map.of(CHUNK.id(), Replica.ofStored(CHUNK, 3, Duration.ofDays(1))) : Map.of();
        });
    }
}
