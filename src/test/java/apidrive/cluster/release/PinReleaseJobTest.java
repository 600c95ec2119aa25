package apidrive.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.MemoryReleases;
import apidrive.cluster.replication.SmallNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a node releases the pin of a file that was deleted before the node started. */
class PinReleaseJobTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Duration WINDOW = Duration.ofDays(2);
    private static final UUID PIN = PinId.create(SmallNetwork.SELF);

    private final SmallNetwork network = new SmallNetwork();
    private final MemoryReleases releases = new MemoryChunkStore(10).releases();
    private boolean isFull;
    private final PinReleaseJob job = new PinReleaseJob(releases, network, null, chunks -> { }, () -> isFull,
            () -> NOON, () -> NOON, Runnable::run);

    @BeforeEach
    void delete() {
        network.unreachable.addAll(network.ranking());
        releases.schedule(List.of(PIN), NOON.plus(WINDOW));
    }

    @Test
    void releases_the_pin_when_the_restore_window_ends() {
        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        assertThat(releasedAfter(WINDOW.minusSeconds(1))).isEmpty();
        assertThat(releasedAfter(WINDOW)).containsExactly(PIN);
    }

    @Test
    void a_full_node_releases_early_but_not_in_its_first_minute() {
        isFull = true;

        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        assertThat(releasedAfter(Duration.ofSeconds(50))).isEmpty();
        assertThat(releasedAfter(Duration.ofSeconds(60))).containsExactly(PIN);
    }

    @Test
    void a_node_that_another_has_replaced_releases_nothing() {
        assertThat(releasedAfter(Duration.ZERO)).isEmpty();
        network.isReplaced = true;

        assertThat(releasedAfter(WINDOW)).isEmpty();
    }

    private Set<UUID> releasedAfter(Duration time) {
        job.step(NOON.plus(time));
        return releases.known();
    }
}
