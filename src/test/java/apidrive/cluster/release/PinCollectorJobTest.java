package apidrive.cluster.release;

import static apidrive.common.problem.Problem.PEER_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.chunk.Lease;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.Put;
import apidrive.cluster.replication.Buffers;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.cluster.replication.rpc.RemoteReplicaStore;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node asks another one, the owner of pins, which of them are released. */
class PinCollectorJobTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final NodeId OWNER = SmallNetwork.node(1);
    private static final UUID KEPT = pin(1);
    private static final UUID DELETED = pin(2);
    private static final Chunk CHUNK = Chunk.of(new byte[] {1});

    private final SmallNetwork network = new SmallNetwork();
    private final MemoryChunkStore here = new MemoryChunkStore(10);
    private final MemoryChunkStore there = new MemoryChunkStore(10);
    private final LocalReplicaStore owner = new LocalReplicaStore(null, null, null,
            releaseJob(there, new SmallNetwork(OWNER)), null, () -> NOON);
    private PinCollectorJob collector = collector();
    private int calls;
    private int failures;
    private boolean hasMissedRelease;

    @BeforeEach
    void store() {
        here.put(List.of(Put.pinned(CHUNK, 3, List.of(), KEPT, Optional.empty())),
                new Lease(Duration.ofDays(30)).from(NOON));
        here.pin(Map.of(CHUNK.id(), Set.of(DELETED)));
        there.releases().objects().add(KEPT);
        there.releases().add(List.of(DELETED), NOON);
    }

    @Test
    void releases_the_pins_that_their_owner_has_released() {
        round(0);

        assertThat(released()).containsExactly(DELETED);
    }

    @Test
    void asks_at_start_monthly_on_reconnect_and_after_missed_releases() {
        round(0);
        round(29);
        assertThat(calls).isEqualTo(1);
        round(30);
        assertThat(calls).isEqualTo(2);

        network.unreachable.add(OWNER);
        round(31);
        network.unreachable.clear();
        round(31);
        assertThat(calls).isEqualTo(3);

        collector = collector();
        round(31);
        assertThat(calls).isEqualTo(4);

        hasMissedRelease = true;
        round(31);
        round(31);
        assertThat(calls).isEqualTo(5);
    }

    @Test
    void only_open_networks_release_the_pins_of_unreachable_owners() {
        network.unreachable.add(OWNER);
        round(0);
        round(1_000);
        assertThat(released()).isEmpty();

        network.isClosed = false;
        round(1_000);
        assertThat(released()).containsExactlyInAnyOrder(KEPT, DELETED);
    }

    @Test
    void counts_only_the_last_absence_of_an_owner() {
        network.isClosed = false;
        network.unreachable.add(OWNER);
        round(0);
        network.unreachable.clear();
        failures = 100;
        round(59);
        assertThat(released()).as("the owner is up, but too busy to answer").isEmpty();

        network.unreachable.add(OWNER);
        round(61);
        round(120);
        assertThat(released()).isEmpty();
        round(121);
        assertThat(released()).contains(KEPT);
    }

    @Test
    void ignores_an_absence_while_the_owner_had_no_pins() {
        network.isClosed = false;
        network.unreachable.add(OWNER);
        round(0);
        here.release(here.find(List.of(CHUNK.id()), NOON));
        network.unreachable.clear();
        round(1);
        network.unreachable.add(OWNER);
        store();
        round(61);

        assertThat(released()).isEmpty();
    }

    @Test
    void asks_in_batches_and_retries_after_a_failure() {
        List<UUID> many = IntStream.range(3, 2 * ReplicaStore.MAX_IDS + 1).mapToObj(PinCollectorJobTest::pin).toList();
        here.pin(Map.of(CHUNK.id(), many.stream().collect(Collectors.toSet())));
        there.releases().add(many, NOON);
        failures = 2;
        round(0);
        round(1);

        assertThat(released()).hasSize(many.size() + 1).containsAll(many);
        assertThat(calls).isEqualTo(4);
    }

    private Collection<UUID> released() {
        return here.releases().known();
    }

    /** Runs the collector until it is idle, {@code days} after noon. */
    private void round(int days) {
        while (collector.step(NOON.plus(Duration.ofDays(days))).compareTo(PinCollectorJob.IDLE) < 0) {
            assertThat(calls).isLessThan(100);
        }
    }

    private PinCollectorJob collector() {
        ReplicaStores peers = node -> new RemoteReplicaStore((route, body, maxBytes) -> {
            calls++;
            if (failures-- > 0) {
                throw PEER_FAILED.because("simulated");
            }
            return Buffers.join(route.answer(owner, SmallNetwork.SELF, Buffers.join(body)));
        });
        return new PinCollectorJob(network, peers, here.owners(), releaseJob(here, network), () -> hasMissedRelease);
    }

    private static PinReleaseJob releaseJob(MemoryChunkStore store, ClusterView network) {
        return new PinReleaseJob(store.releases(), network, null, chunks -> { }, () -> false,
                () -> NOON, () -> NOON, Runnable::run);
    }

    private static UUID pin(int number) {
        return new UUID(OWNER.high(), number);
    }
}
