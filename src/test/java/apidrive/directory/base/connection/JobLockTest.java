package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.job.Activity;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobLockTest {
    private static final String WRITE = "UPDATE directory.space SET max_versions = max_versions + 1";
    private static final String WRITTEN = "SELECT max_versions FROM directory.space WHERE name = 'dtfc'";

    private final TestDatabase database = TestDatabase.migrated();
    private final NodeId firstNode = newId();
    private final AtomicLong nanos = new AtomicLong();
    private final Activity activity = new Activity(nanos::get);
    private DirectoryConnection directory;
    private JobLock first;
    private JobLock second;

    @BeforeEach
    void connect() {
        directory = new SameDatabase(database, database.runner(), new ConnectionQueue(8)).connect(firstNode);
        first = new JobLock(directory, firstNode, activity);
        second = new JobLock(directory, newId(), activity);
        first.step(Instant.now());
        second.step(Instant.now());
    }

    @AfterEach
    void close() {
        directory.close();
        database.close();
    }

    @Test
    void only_the_holder_can_write() {
        first.database().update(WRITE);

        assertThat(second.isHeld()).isFalse();
        assertThatThrownBy(() -> second.database().update(WRITE)).isInstanceOf(ProblemException.class);
        assertThat(database.number(WRITTEN)).isEqualTo(2);
    }

    @Test
    void a_holder_that_was_frozen_changes_nothing_when_it_wakes_up() {
        database.execute("UPDATE directory.job_lock SET ends_at = now() - interval '1 s'");
        second.step(Instant.now());

        assertThat(first.isHeld()).as("what the frozen node believes").isTrue();
        assertThatThrownBy(() -> first.database().update(WRITE)).isInstanceOf(ProblemException.class);
        assertThatThrownBy(first::confirm).isInstanceOf(ProblemException.class);
        assertThat(database.number(WRITTEN)).isOne();
        second.confirm();
    }

    @Test
    void another_node_takes_over_at_once_after_a_clean_stop() {
        first.close();

        second.step(Instant.now());

        assertThat(second.isHeld()).isTrue();
    }

    @Test
    void a_node_that_was_killed_takes_its_lock_back_when_it_starts() {
        JobLock restarted = new JobLock(directory, firstNode, activity);

        restarted.step(Instant.now());
        first.step(Instant.now());

        assertThat(restarted.isHeld()).isTrue();
        assertThat(first.isHeld()).isFalse();
    }

    @Test
    void an_idle_holder_sleeps_only_with_a_lock_that_outlasts_the_sleep() {
        nanos.set(Activity.IDLE_AFTER.toNanos());
        activity.recordNoChange();
        assertThat(first.maySleep()).isFalse();
        long before = database.number("SELECT extract(epoch FROM now())::bigint");

        first.step(Instant.now());
        second.step(Instant.now());

        assertThat(first.maySleep()).isTrue();
        assertThat(second.isHeld()).isFalse();
        assertThat(database.number("SELECT extract(epoch FROM ends_at)::bigint FROM directory.job_lock"))
                .isGreaterThan(before + Activity.SLEEP.toSeconds());
    }

    private static NodeId newId() {
        return NodeKey.generate(new SecureRandom()).id();
    }
}
