package apidrive.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.job.Activity;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeWatchJobTest {
    private final TestDatabase database = TestDatabase.migrated();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean isAlone = new AtomicBoolean(true);
    private final Activity activity = new Activity(nanos::get);
    private final Database unpooled = new Database(database.superuser());  // statistics are sent on disconnecting
    private final ChangeWatchJob job = new ChangeWatchJob(activity, unpooled, unpooled, isAlone::get);

    @BeforeEach
    void becomeIdle() {
        assertThat(isIdleAfterStep()).isFalse();
        assertThat(isIdleAfterStep()).as("before a minute has passed").isFalse();
        nanos.addAndGet(Activity.IDLE_AFTER.toNanos());
        assertThat(isIdleAfterStep()).isTrue();
    }

    @AfterEach
    void close() {
        database.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE directory.space SET name = name", "UPDATE apidrive.slot_shard SET room = room"})
    void a_change_by_another_process_wakes_the_node(String change) {
        unpooled.update(change);

        await().until(() -> !isIdleAfterStep());
    }

    @Test
    void a_clock_does_not_wake_the_node() {
        unpooled.update("UPDATE directory.job_lock SET ends_at = now()");
        await().until(() -> database.number("SELECT pg_stat_get_tuples_updated('directory.job_lock'::regclass)") > 0);

        assertThat(isIdleAfterStep()).isTrue();
    }

    @Test
    void a_node_that_gets_a_peer_wakes_up() {
        isAlone.set(false);

        assertThat(isIdleAfterStep()).isFalse();
    }

    @Test
    void a_node_that_cannot_check_for_changes_wakes_up() {
        database.withoutDirectory();

        assertThatThrownBy(this::isIdleAfterStep).isInstanceOf(SqlFailure.class);
        assertThat(activity.isIdle()).isFalse();
    }

    private boolean isIdleAfterStep() {
        job.step(Instant.now());
        return activity.isIdle();
    }
}
