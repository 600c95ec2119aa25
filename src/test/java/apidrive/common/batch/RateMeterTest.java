package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import org.junit.jupiter.api.Test;

class RateMeterTest {
    private final RateMeter meter = new RateMeter(Duration.ofSeconds(2));

    @Test
    void events_within_one_millisecond_give_their_rate() {
        for (int event = 1; event <= 100_000; event++) {
            meter.add(1, InstantSource.fixed(Instant.EPOCH.plusNanos(event * 200_000L)));
        }

        assertThat(meter.perSecond(Instant.ofEpochSecond(20))).isBetween(4_990.0, 5_010.0);
    }

    @Test
    void the_rate_falls_after_the_last_event_and_does_not_grow_if_the_clock_goes_back() {
        meter.add(200, () -> Instant.ofEpochSecond(10));

        assertThat(meter.perSecond(Instant.ofEpochSecond(12))).isBetween(36.0, 37.0);
        assertThat(meter.perSecond(Instant.EPOCH)).isEqualTo(100);
    }
}
