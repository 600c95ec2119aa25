package apidrive.cluster.replication.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class PeerBatcherTest {
    private static final NodeId NEAR = new NodeId(new UUID(1, 1));
    private static final NodeId FAR = new NodeId(new UUID(2, 2));
    private static final int MAX_IN_FLIGHT = 2;
    private static final int WAITING = 1_024;

    private final Deque<Runnable> workers = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final List<Integer> batchSizes = new ArrayList<>();
    private boolean isBroken;
    private Runnable whileCalled = () -> { };
    private final PeerBatcher batcher = new PeerBatcher(this::replicaStore, workers::add, timers::add);

    @Test
    void sends_an_urgent_chunk_at_once_and_returns_the_result() {
        CompletableFuture<Optional<Problem>> result = batcher.send(NEAR, replica(0), true);
        CompletableFuture<Optional<Problem>> refused = batcher.send(FAR, replica(1), true);
        runCalls();

        assertThat(result).isCompletedWithValue(Optional.empty());
        assertThat(refused).as("an odd one").isCompletedWithValue(Optional.of(Problem.NO_FREE_SLOT));
    }

    @Test
    void batches_chunks_while_two_calls_are_in_flight() {
        List<CompletableFuture<Optional<Problem>>> results = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            results.add(batcher.send(NEAR, replica(i), true));
        }
        assertThat(workers).as("one travels while the other is committed").hasSize(MAX_IN_FLIGHT);
        assertThat(batcher.waiting()).isEqualTo(200);
        runCalls();

        assertThat(batchSizes).containsExactly(64, 64, 64, 8);
        assertThat(results).allMatch(CompletableFuture::isDone);
        assertThat(batcher.waiting()).isZero();
    }

    @Test
    void sends_background_copies_along_with_urgent_ones() {
        CompletableFuture<Optional<Problem>> background = batcher.send(NEAR, replica(0), false);
        batcher.send(FAR, replica(0), true);
        runCalls();
        assertThat(background).isNotDone();
        assertThat(batcher.waiting()).isEqualTo(1);

        batcher.send(NEAR, replica(2), true);
        runCalls();
        assertThat(background).isCompletedWithValue(Optional.empty());
        assertThat(batchSizes).containsExactly(1, 2);
    }

    @Test
    void sends_background_copies_alone_after_a_delay() {
        CompletableFuture<Optional<Problem>> first = batcher.send(NEAR, replica(0), false);
        batcher.send(NEAR, replica(2), false);
        assertThat(timers).as("one for both").hasSize(1);
        timers.remove().run();
        runCalls();
        assertThat(first).isCompletedWithValue(Optional.empty());
        assertThat(batchSizes).containsExactly(2);

        batcher.send(NEAR, replica(4), false);
        assertThat(timers).as("one for those that come after").hasSize(1);
    }

    @Test
    void sends_background_copies_once_four_are_waiting() {
        for (int i = 0; i < 4; i++) {
            batcher.send(NEAR, replica(i), false);
        }
        runCalls();

        assertThat(batchSizes).containsExactly(4);
    }

    @Test
    void a_finished_call_does_not_flush_background_copies() {
        batcher.send(NEAR, replica(0), true);
        Runnable call = workers.remove();
        whileCalled = () -> batcher.send(NEAR, replica(2), false);
        call.run();
        runCalls();
        assertThat(batchSizes).containsExactly(1);

        timers.remove().run();
        runCalls();
        assertThat(batchSizes).containsExactly(1, 1);
    }

    @Test
    void sends_a_background_copy_once_it_becomes_urgent() {
        CompletableFuture<Optional<Problem>> result = batcher.send(NEAR, replica(0), false);
        batcher.flush(FAR);
        runCalls();
        assertThat(result).isNotDone();

        batcher.flush(NEAR);
        runCalls();
        assertThat(result).isCompletedWithValue(Optional.empty());
    }

    @Test
    void a_full_queue_for_one_peer_does_not_affect_others() {
        for (int i = 0; i < WAITING; i++) {
            assertThat(batcher.send(NEAR, replica(i), true)).isNotDone();
        }

        assertThat(batcher.send(NEAR, replica(0), true)).isCompletedExceptionally();
        assertThat(batcher.send(FAR, replica(0), true)).isNotDone();
    }

    @Test
    void a_failed_call_fails_only_its_own_batch() {
        isBroken = true;
        CompletableFuture<Optional<Problem>> lost = batcher.send(NEAR, replica(0), true);
        runCalls();
        assertThat(lost).isCompletedExceptionally();

        isBroken = false;
        CompletableFuture<Optional<Problem>> next = batcher.send(NEAR, replica(2), true);
        runCalls();
        assertThat(next).isCompletedWithValue(Optional.empty());
    }

    private void runCalls() {
        while (!workers.isEmpty()) {
            workers.remove().run();
        }
    }

    private ReplicaStore replicaStore(NodeId node) {
        return (ReplicaStore) Proxy.newProxyInstance(ReplicaStore.class.getClassLoader(),
                new Class<?>[] {ReplicaStore.class}, (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            if (isBroken) {
                throw Problem.PEER_FAILED.because("broken");
            }
            List<?> replicas = (List<?>) arguments[0];
            batchSizes.add(replicas.size());
            whileCalled.run();
            whileCalled = () -> { };
            return replicas.stream()
                    .map(replica -> ((Replica) replica).chunk().data()[0] % 2 == 0 ? Optional.<Problem>empty()
                    : Optional.of(Problem.NO_FREE_SLOT)).collect(Collectors.toList());
        });
    }

    private static Replica replica(int number) {
        return Replica.ofStored(Chunk.of(new byte[] {(byte) number}), 3, Duration.ofDays(1));
    }
}
