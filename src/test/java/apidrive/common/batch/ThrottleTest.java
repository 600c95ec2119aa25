package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

class ThrottleTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final double RATE = 1_000_000;
    private static final double GIBIBYTE = 1 << 30;

    private double latency = Double.NaN;
    private final Throttle throttle = new Throttle(RATE, () -> latency);

    @Test
    void waits_in_proportion_to_the_bytes_transferred() {
        assertThat(throttle.delay(NOON)).isZero();
        throttle.consume(3_000_000, NOON);

        assertThat(throttle.delay(NOON).toMillis()).isCloseTo(3_000, within(10L));
        assertThat(throttle.delay(NOON.plusMillis(1_500)).toMillis()).isCloseTo(1_500, within(10L));
        assertThat(throttle.delay(NOON.plusMillis(3_010))).isZero();
    }

    @Test
    void holds_the_rate_over_an_hour() {
        long moved = 0;
        Instant now = NOON;
        while (now.isBefore(NOON.plusSeconds(3_600))) {
            Duration wait = throttle.delay(now);
            if (wait.isZero()) {
                throttle.consume(65_536, now);
                moved += 65_536;
            } else {
                now = now.plus(wait);
            }
        }

        assertThat(moved / RATE).isBetween(3_590.0, 3_602.0);
    }

    @Test
    void saves_at_most_one_second_of_idle_time() {
        throttle.delay(NOON);
        throttle.consume(2_000_000, NOON.plusSeconds(86_400));

        assertThat(throttle.delay(NOON.plusSeconds(86_400)).toMillis()).isCloseTo(1_000, within(10L));
    }

    @Test
    void slows_down_under_high_latency_and_recovers_gradually() {
        latency = 10;
        seconds(0, 20);
        assertThat(throttle.rate()).isEqualTo(RATE);
        latency = 100;
        seconds(20, 30);
        assertThat(throttle.rate()).isEqualTo(RATE / 32);
        latency = 10;
        seconds(30, 35);
        assertThat(throttle.rate()).isBetween(RATE / 5, RATE / 2);
        seconds(35, 60);
        assertThat(throttle.rate()).isEqualTo(RATE);
    }

    @Test
    void ignores_a_rise_while_latency_stays_low() {
        latency = 0.2;
        seconds(0, 20);
        latency = 4;
        seconds(20, 30);

        assertThat(throttle.rate()).isEqualTo(RATE);
    }

    @Test
    void continues_after_the_clock_goes_back_by_days() {
        throttle.consume(65_536, NOON);
        assertThat(throttle.delay(NOON.minus(Duration.ofDays(3))).compareTo(Duration.ofSeconds(1))).isNegative();
        assertThat(throttle.delay(NOON.minus(Duration.ofDays(3)).plusSeconds(1))).isZero();
    }

    @Test
    void without_clients_reaches_the_limit_within_seconds() {
        Throttle fast = new Throttle(GIBIBYTE, () -> latency);

        useFully(fast, 0, 7);

        assertThat(fast.rate()).isEqualTo(GIBIBYTE);
    }

    @Test
    void rises_while_clients_stay_fast_and_falls_when_they_slow_down() {
        Throttle fast = new Throttle(GIBIBYTE, () -> latency);
        latency = 10;
        useFully(fast, 0, 60);
        assertThat(fast.rate()).isBetween(4 * Throttle.FIRST_RATE, 5 * Throttle.FIRST_RATE);

        latency = 100;
        useFully(fast, 60, 63);

        assertThat(fast.rate()).isLessThan(Throttle.FIRST_RATE);
    }

    @Test
    void returns_to_the_first_rate_while_jobs_move_nothing() {
        Throttle fast = new Throttle(GIBIBYTE, () -> latency);
        useFully(fast, 0, 7);

        for (int second = 7; second < 14; second++) {
            fast.delay(NOON.plusSeconds(second));
        }

        assertThat(fast.rate()).isEqualTo(Throttle.FIRST_RATE);
    }

    private static void useFully(Throttle throttle, int from, int to) {
        for (int second = from; second < to; second++) {
            throttle.delay(NOON.plusSeconds(second));
            throttle.consume((long) throttle.rate(), NOON.plusSeconds(second));
        }
    }

    private void seconds(int from, int to) {
        for (int second = from; second < to; second++) {
            throttle.delay(NOON.plusSeconds(second));
        }
    }
}
