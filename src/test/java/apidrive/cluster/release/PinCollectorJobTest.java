package apidrive.cluster.release;

import static apidrive.common.problem.Problem.PEER_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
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
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.replication.Buffers;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.cluster.replication.rpc.RemoteReplicaStore;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node asks another one, which serves the directory of its pins, which of them are released. */
class PinCollectorJobTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final NodeId OWNER = SmallNetwork.node(1);
    private static final DirectorySigner DIRECTORY = new DirectorySigner(NodeKey.generate(new SecureRandom()), 1);
    private static final UUID KEPT = pin(1);
    private static final UUID DELETED = pin(2);
    private static final Chunk CHUNK = Chunk.of(new byte[] {1});

    private final SmallNetwork network = new SmallNetwork();
    private final MemoryChunkStore here = new MemoryChunkStore(10);
    private final MemoryDirectory there = new MemoryDirectory();
    private final Map<NodeId, Optional<DirectorySigner>> signers =
            new HashMap<>(Map.of(OWNER, Optional.of(DIRECTORY)));
    private MemoryEpochs epochs = new MemoryEpochs(SmallNetwork.SELF);
    private PinCollectorJob collector = collector();
    private int calls;
    private int failures;
    private boolean hasMissedRelease;

    @BeforeEach
    void store() {
        here.put(List.of(Put.pinned(CHUNK, 3, List.of(), KEPT, Optional.empty())),
                new Lease(Duration.ofDays(30)).from(NOON));
        here.pin(Map.of(CHUNK.id(), Set.of(DELETED)));
        network.directories.put(OWNER, DIRECTORY.key().id());
        there.objects().add(KEPT);
        release(List.of(DELETED));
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
        release(many);
        failures = 2;
        round(0);
        round(1);

        assertThat(released()).hasSize(many.size() + 1).containsAll(many);
        assertThat(calls).isEqualTo(4);
    }

    @Test
    void reaches_the_last_pin_although_the_node_restarts_after_each_page() {
        List<UUID> many = IntStream.range(3, 2 * ReplicaStore.MAX_IDS + 1).mapToObj(PinCollectorJobTest::pin).toList();
        here.pin(Map.of(CHUNK.id(), Set.copyOf(many)));
        release(many);

        collector().step(NOON);
        collector().step(NOON);

        assertThat(released()).hasSize(many.size() + 1);
    }

    @Test
    void checks_all_pins_again_after_it_has_finished_an_interrupted_pass() {
        here.owners().saveLastChecked(KEPT);
        network.unreachable.add(OWNER);
        round(0);
        network.unreachable.clear();
        round(0);
        round(0);
        round(0);

        assertThat(calls).isEqualTo(2);
        assertThat(here.owners().lastChecked()).isEqualTo(PinId.LOWEST);
    }

    @Test
    void starts_over_if_no_pin_follows_the_last_checked_one() {
        here.owners().saveLastChecked(DELETED);
        round(0);
        round(0);

        assertThat(released()).containsExactly(DELETED);
    }

    @Test
    void a_full_node_asks_its_own_directory_itself() {
        signers.put(SmallNetwork.SELF, Optional.of(DIRECTORY));
        round(0);

        assertThat(released()).containsExactly(DELETED);
        assertThat(calls).isZero();
    }

    @Test
    void keeps_all_pins_while_the_directory_is_away() {
        signers.remove(OWNER);
        round(0);
        assertThat(released()).isEmpty();

        signers.put(OWNER, Optional.of(DIRECTORY));
        round(0);
        assertThat(released()).containsExactly(DELETED);
    }

    @Test
    void a_full_node_releases_nothing_while_its_directory_is_away() {
        network.directories.put(SmallNetwork.SELF, DIRECTORY.key().id());
        round(0);

        assertThat(released()).isEmpty();
        assertThat(here.owners().unreachable()).hasSize(1);
    }

    @Test
    void accepts_a_release_while_its_own_directory_is_away() {
        releases(SmallNetwork.SELF).accept(Release.sign(DIRECTORY, List.of(DELETED)));
        new PinDeletionJob(here.releases(), _ -> { }).step(NOON);

        assertThat(here.owners().after(PinId.LOWEST, 10)).containsExactly(KEPT);
    }

    @Test
    void never_abandons_the_pins_of_its_own_drive() {
        network.isClosed = false;
        network.unreachable.add(OWNER);
        epochs = new MemoryEpochs(DIRECTORY.key().id());
        collector = collector();
        round(0);
        round(1_000);

        assertThat(released()).isEmpty();
    }

    @Test
    void asks_the_next_node_if_one_answers_for_another_directory() {
        NodeId honest = SmallNetwork.node(2);
        network.directories.put(honest, DIRECTORY.key().id());
        signers.put(honest, Optional.of(DIRECTORY));
        signers.put(OWNER, Optional.of(new DirectorySigner(NodeKey.generate(new SecureRandom()), 1)));
        round(0);

        assertThat(released()).containsExactly(DELETED);
    }

    @Test
    void ignores_the_answer_of_an_old_epoch() {
        epochs.raise(DIRECTORY.key().id(), 2);
        round(0);

        assertThat(released()).isEmpty();
    }

    private void release(List<UUID> pins) {
        pins.forEach(pin -> there.delete(pin, NOON));
        there.releaseDue(NOON, pins.size());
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
            ReplicaStore server = new LocalReplicaStore(null, null, null, releases(node), null, () -> NOON);
            return Buffers.join(route.answer(server, Buffers.join(body)));
        });
        return new PinCollectorJob(network, peers, here.owners(), releases(SmallNetwork.SELF), () -> hasMissedRelease);
    }

    private NodeReleases releases(NodeId node) {
        return new NodeReleases(here.releases(), epochs,
                new NodeReleases.Served(there, () -> signers.getOrDefault(node, Optional.empty())), () -> NOON);
    }

    private static UUID pin(int number) {
        return new UUID(DIRECTORY.key().id().high(), number);
    }
}
