package apidrive.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import org.junit.jupiter.api.Test;

class RepairEstimateTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    private final RepairEstimate estimate = new RepairEstimate();

    @Test
    void estimates_from_the_fall_since_the_highest_count() {
        assertThat(update(500, 0)).isEmpty();
        assertThat(update(1_000, 5)).isEmpty();
        assertThat(update(1_000, 14)).as("the same count, seen again").isEmpty();

        assertThat(update(900, 15)).contains(Duration.ofMinutes(90));
        assertThat(update(900, 24)).contains(Duration.ofMinutes(90));
        assertThat(update(500, 55)).contains(Duration.ofMinutes(50));
        assertThat(update(0, 105)).isEmpty();
    }

    @Test
    void leaves_out_the_wait_before_repair_begins() {
        update(1_000, 0);
        estimate.restart();
        update(1_000, 600);

        assertThat(update(500, 610)).contains(Duration.ofMinutes(10));
    }

    @Test
    void gives_no_estimate_once_repair_has_stalled() {
        update(1_000, 0);
        assertThat(update(100, 9)).contains(Duration.ofMinutes(1));

        assertThat(update(100, 11)).isEmpty();
    }

    private Optional<Duration> update(long chunks, int minute) {
        return estimate.update(chunks, NOON.plus(Duration.ofMinutes(minute)));
    }
}
