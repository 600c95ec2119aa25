package apidrive.chunk;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
    private static final Duration YEAR = Duration.ofDays(365);

    private final Instant start = Instant.now();
    private final TestDatabase tenant = TestDatabase.migrated();
    private final Database database = new Database(tenant.runner());
    private final LeaseClock clock = new LeaseClock(database);

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void shows_real_time_initially_and_after_a_restart() {
        assertThat(clock.instant()).isBetween(start, start.plus(MAX_WAIT));
        moveBack(Duration.ofMinutes(1));
        assertThat(new LeaseClock(database).instant()).as("a short pause counts")
                .isBetween(start.plusSeconds(60), start.plusSeconds(60).plus(MAX_WAIT));
    }

    @Test
    void stands_still_while_the_node_is_off() {
        Instant before = clock.instant();
        moveBack(YEAR);
        LeaseClock after = new LeaseClock(database);

        assertThat(after.instant()).isCloseTo(before, within(MAX_WAIT));
        after.tick();
        assertThat(after.instant()).as("goes on from there").isCloseTo(before, within(MAX_WAIT));
        assertThat(after.toRealTime(after.instant())).isCloseTo(Instant.now(), within(MAX_WAIT));
    }

    @Test
    void ignores_a_jump_of_the_databases_clock_and_its_correction() {
        Instant before = clock.instant();
        for (Duration jump : List.of(YEAR, YEAR.negated())) {
            moveBack(jump);
            clock.tick();
            assertThat(clock.instant()).isCloseTo(before, within(MAX_WAIT));
            assertThat(clock.toRealTime(clock.instant())).isCloseTo(Instant.now(), within(MAX_WAIT));
        }
    }

    @Test
    void views_show_real_times_before_and_after_downtime() {
        tenant.execute("UPDATE apidrive.running_period SET starts_at = starts_at - interval '1 h', real_start = "
                + "real_start - interval '1 h'");
        Instant stored = clock.instant().minusSeconds(1_800);
        moveBack(YEAR);
        new LeaseClock(database);

        assertThat(real(stored)).isEqualTo(stored.minus(YEAR));
        assertThat(real(stored.plusSeconds(2_400)))
                .isCloseTo(Instant.now().plusSeconds(600), within(MAX_WAIT));
    }

    /** Moves the recorded real times back, to simulate downtime. */
    private void moveBack(Duration by) {
        tenant.execute("""
                UPDATE apidrive.running_period
                SET real_start = real_start - interval '%1$d s', seen_at = seen_at - interval '%1$d s'"""
                .formatted(by.toSeconds()));
    }

    private Instant real(Instant running) {
        return Instant.parse(tenant.texts("SELECT to_char(apidrive.real_time('" + running
                + "') AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"')").get(0));
    }
}
