package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;

import com.google.common.util.concurrent.Uninterruptibles;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final double RATE = 1_000_000;
    private static final Duration WORK = Duration.ofMillis(20);

    private long served;
    private final Throttle throttle = new Throttle(RATE, () -> served);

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
    void continues_after_the_clock_goes_back_by_days() {
        throttle.consume(65_536, NOON);
        assertThat(throttle.delay(NOON.minus(Duration.ofDays(3))).compareTo(Duration.ofSeconds(1))).isNegative();
        assertThat(throttle.delay(NOON.minus(Duration.ofDays(3)).plusSeconds(1))).isZero();
    }

    @Test
    void runs_no_step_while_the_limit_is_exceeded() {
        throttle.consume(3_000_000, NOON);

        assertThat(throttle.run(NOON, () -> fail("the step has run"))).isGreaterThan(Duration.ofSeconds(2));
    }

    @Test
    void a_job_does_not_rest_without_clients() {
        assertThat(step(WORK, Duration.ZERO)).isZero();
    }

    @Test
    void a_job_rests_twice_as_long_as_it_has_worked_after_a_client_was_served() {
        served++;
        long begin = System.nanoTime();

        Duration rest = step(WORK, Duration.ZERO);

        assertThat(rest).isBetween(WORK.multipliedBy(2), Duration.ofNanos(2 * (System.nanoTime() - begin)));
        assertThat(step(WORK, Duration.ZERO)).isZero();
    }

    @Test
    void a_step_that_has_waited_for_a_peer_does_not_lead_to_a_long_rest() {
        served++;

        assertThat(step(Throttle.MAX_REST.dividedBy(2).plus(WORK), Duration.ZERO)).isEqualTo(Throttle.MAX_REST);
    }

    @Test
    void a_longer_pause_of_the_job_stays() {
        served++;

        assertThat(step(WORK, Duration.ofMinutes(1))).hasMinutes(1);
    }

    private Duration step(Duration work, Duration pause) {
        return throttle.run(NOON, () -> {
            Uninterruptibles.sleepUninterruptibly(work);
            return pause;
        });
    }
}
