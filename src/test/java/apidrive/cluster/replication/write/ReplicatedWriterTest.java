package apidrive.cluster.replication.write;

import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import apidrive.chunk.Lease;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class ReplicatedWriterTest {
    private static final Chunk CHUNK = Chunk.of(new byte[] {1, 2, 3});
    private static final Lease MONTH = new Lease(Duration.ofDays(30));
    private static final Duration CALL = Duration.ofSeconds(3);
    private static final UUID PIN = new UUID(7, 7);
    private static final WriteConcern TWO_OF_THREE = new WriteConcern(3, 2);

    private final SmallNetwork network = new SmallNetwork();
    private final NodeId first = network.ranking().get(0);
    private final NodeId second = network.ranking().get(1);
    private final NodeId third = network.ranking().get(2);
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private final Deque<Runnable> delayed = new ArrayDeque<>();
    private final Map<NodeId, List<Replica>> sent = new HashMap<>();
    private final Set<NodeId> broken = new TreeSet<>();
    private final Set<NodeId> failingAfterOneCall = new TreeSet<>();
    private final Map<NodeId, List<HintAck>> hintAcks = new HashMap<>();
    private final Set<NodeId> refusing = new TreeSet<>();
    private Instant now = Instant.parse("2030-01-01T12:00:00Z");
    private final ReplicatedWriter writer = new ReplicatedWriter(network, null, this::replicaStore,
            new MemoryHealQueue(), MONTH, () -> now, calls::add,
            delayed::add, _ -> { });

    @Test
    void sends_each_copy_once_and_hints_to_the_first_replica() {
        CompletableFuture<WriteResult> stored = store();
        sendDelayed();

        assertThat(stored).isCompletedWithValueMatching(done -> done.replicas().size() == 2);
        assertThat(sent).containsOnlyKeys(first, second, third)
                .allSatisfy((node, replicas) -> assertThat(replicas).hasSize(1));
        assertThat(sent.get(first).get(0).hints()).containsExactly(second, third);
        assertThat(sent.get(second).get(0).hints()).isEmpty();
    }

    @Test
    void delays_copies_beyond_the_quorum() {
        store();
        assertThat(sent).containsOnlyKeys(first, second);

        sendDelayed();
        assertThat(sent.get(third)).hasSize(1);
    }

    @Test
    void sends_a_delayed_copy_at_once_if_another_fails() {
        broken.add(second);

        assertThat(store()).isCompletedWithValueMatching(done -> done.replicas().equals(List.of(first, third)));
    }

    @Test
    void moves_hints_to_the_second_replica_if_the_first_fails() {
        broken.add(first);
        assertThat(store()).isCompletedWithValueMatching(done -> done.replicas().equals(List.of(second, third)));

        assertThat(sent.get(second)).hasSize(2);
        assertThat(sent.get(second).get(1).hints()).contains(first).doesNotContain(second);
        assertThat(sent.get(third)).hasSize(1);
    }

    @Test
    void moves_hints_to_the_third_replica_if_two_fail() {
        broken.add(first);
        failingAfterOneCall.add(second);
        store();

        assertThat(sent.get(second)).hasSize(2);
        assertThat(sent.get(third)).hasSize(2);
        assertThat(sent.get(third).get(1).hints()).containsExactly(first);
    }

    @Test
    void refuses_a_chunk_whose_pin_was_released() {
        refusing.addAll(network.ranking());

        assertThat(store(Optional.of(PIN))).failsWithin(Duration.ZERO).withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(ProblemException.class).satisfies(failure ->
                        assertThat(((ProblemException) failure.getCause()).problem()).isEqualTo(OBJECT_DELETED));
    }

    @Test
    void removes_the_hints_of_confirmed_copies() {
        store();
        sendDelayed();
        writer.hintAckJob().step(now);

        assertThat(hintAcks).containsOnlyKeys(first);
        assertThat(hintAcks.get(first))
                .containsExactly(new HintAck(CHUNK.id(), second), new HintAck(CHUNK.id(), third));
    }

    private CompletableFuture<WriteResult> store() {
        return store(Optional.empty());
    }

    private CompletableFuture<WriteResult> store(Optional<UUID> pin) {
        CompletableFuture<WriteResult> stored = writer.store(CHUNK, TWO_OF_THREE, pin, Optional.empty());
        runCalls();
        return stored;
    }

    /** Sends the delayed copies. */
    private void sendDelayed() {
        while (!delayed.isEmpty()) {
            delayed.remove().run();
        }
        runCalls();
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
            if (method.getName().equals("acknowledgeHints")) {
                ((List<?>) arguments[0])
                        .forEach(made -> hintAcks.computeIfAbsent(node, _ -> new ArrayList<>()).add((HintAck) made));
                return null;
            }
            Replica replica = (Replica) ((List<?>) arguments[0]).get(0);
            sent.computeIfAbsent(node, _ -> new ArrayList<>()).add(replica);
            now = now.plus(CALL);
            if (broken.contains(node) || failingAfterOneCall.contains(node) && sent.get(node).size() > 1) {
                throw Problem.PEER_FAILED.because("broken");
            }
            return List.of(refusing.contains(node) ? Optional.of(OBJECT_DELETED) : Optional.empty());
        });
    }
}
