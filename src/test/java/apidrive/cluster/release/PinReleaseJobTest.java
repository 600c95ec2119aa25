package apidrive.cluster.release;

import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.PEER_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.MemoryReleases;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.replication.Buffers;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.rpc.RemoteReplicaStore;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the directory releases the pin of a deleted file, and what its peers get. */
class PinReleaseJobTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Duration WINDOW = Duration.ofDays(2);
    private static final NodeKey KEY = NodeKey.generate(new SecureRandom());
    private static final UUID PIN = PinId.create(KEY.id());

    private final SmallNetwork network = new SmallNetwork();
    private final MemoryDirectory directory = new MemoryDirectory();
    private final MemoryReleases here = new MemoryChunkStore(10).releases();
    private final MemoryReleases there = new MemoryChunkStore(10).releases();
    private final MemoryEpochs epochsThere = new MemoryEpochs(KEY.id());
    private Instant runningTime = NOON;
    private long epoch = 1;
    private boolean isFull;
    private boolean isBehind;
    private boolean hasLostLock;
    private boolean isPeerFailing;
    private final PinReleaseJob job = job();

    @BeforeEach
    void delete() {
        directory.delete(PIN, NOON.plus(WINDOW));
    }

    @Test
    void releases_the_pin_everywhere_when_the_restore_window_ends() {
        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        assertThat(releasedAfter(WINDOW.minusSeconds(1))).isEmpty();
        assertThat(releasedAfter(WINDOW)).containsExactly(PIN);
        assertThat(here.known()).containsExactly(PIN);
        assertThat(directory.unsent(1)).isEmpty();
    }

    @Test
    void keeps_pins_in_the_directory_while_the_deletion_is_behind() {
        isBehind = true;
        assertThat(releasedAfter(WINDOW)).isEmpty();

        isBehind = false;
        assertThat(releasedAfter(WINDOW)).containsExactly(PIN);
    }

    @Test
    void releases_early_when_slots_run_short() {
        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        isFull = true;

        assertThat(releasedAfter(Duration.ofSeconds(10))).containsExactly(PIN);
    }

    @Test
    void a_node_that_another_has_replaced_releases_nothing() {
        network.isReplaced = true;

        assertThat(releasedAfter(WINDOW)).isEmpty();
    }

    @Test
    void the_next_holder_of_the_lock_sends_what_was_not_confirmed() {
        hasLostLock = true;
        assertThatThrownBy(() -> releasedAfter(WINDOW)).isInstanceOf(ProblemException.class);
        assertThat(there.known()).isEmpty();
        assertThat(here.known()).isEmpty();

        hasLostLock = false;
        job().step(NOON);
        assertThat(there.known()).containsExactly(PIN);
    }

    @Test
    void sends_again_after_a_peer_has_failed() {
        isPeerFailing = true;
        assertThat(releasedAfter(WINDOW)).isEmpty();

        isPeerFailing = false;
        assertThat(releasedAfter(WINDOW.plusSeconds(10))).containsExactly(PIN);
    }

    @Test
    void sends_a_new_epoch_without_waiting_for_a_release() {
        epoch = 2;

        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        assertThat(epochsThere.raise(KEY.id(), 1)).isEqualTo(2);
    }

    @Test
    void only_running_time_releases_an_unknown_pin() {
        UUID unknown = PinId.create(KEY.id());
        directory.released(List.of(unknown));

        job.step(NOON.plus(Duration.ofDays(1_000)));
        assertThat(there.known()).doesNotContain(unknown);
        assertThat(releasedAfter(DirectoryPins.UNKNOWN_PIN_RETENTION)).contains(unknown);
    }

    private Set<UUID> releasedAfter(Duration time) {
        runningTime = NOON.plus(time);
        job.step(runningTime);
        return there.known();
    }

    private PinReleaseJob job() {
        ReplicaStore peer = new LocalReplicaStore(null, null, null, releases(there, epochsThere), null, () -> NOON);
        ReleaseSender sender = new ReleaseSender(network, _ -> new RemoteReplicaStore((route, body, maxBytes) -> {
            if (isPeerFailing) {
                throw PEER_FAILED.because("simulated");
            }
            return Buffers.join(route.answer(peer, Buffers.join(body)));
        }), releases(here, new MemoryEpochs(KEY.id())), Runnable::run);
        return new PinReleaseJob(new PinReleaseJob.Locked(directory, () -> new DirectorySigner(KEY, epoch), () -> {
            if (hasLostLock) {
                throw NOT_READY.because("simulated");
            }
        }), sender, () -> isFull, _ -> isBehind, () -> runningTime);
    }

    private NodeReleases releases(MemoryReleases rows, MemoryEpochs epochs) {
        return new NodeReleases(rows, epochs, new NodeReleases.Served(directory, Optional::empty), () -> NOON);
    }
}
