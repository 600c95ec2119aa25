package apidrive.directory.base.connection;

import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.cluster.release.DeletionPause;
import apidrive.cluster.release.DirectoryPins;
import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PostgresDirectoryPins;
import apidrive.common.health.Result;
import apidrive.directory.RowsOnly;
import apidrive.directory.features.share.EndedSharesJob;
import apidrive.directory.files.history.HistoryJob;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.people.credential.SessionExpiry;
import apidrive.directory.people.signin.LoginThrottle;
import org.junit.jupiter.api.Test;

/** The database's clock is real here. For a jump, the drive begins in the past, and then arrives in the present. */
class GuardedClockTest extends RowsOnly {
    private final GuardedClock clock = new GuardedClock(runner, directory::now);
    private final DirectoryPins pins = new PostgresDirectoryPins(runner);

    @Test
    void shows_the_calendar_after_a_short_absence() {
        jumpAfter(Duration.ofMinutes(30), () -> { });

        assertThat(clock.check().result()).isEqualTo(Result.OK);
    }

    @Test
    void catches_up_by_a_day_each_hour_and_warns_meanwhile() {
        jumpAfter(Duration.ofDays(30), () -> { });
        Instant before = clock.instant();

        clock.advance(Duration.ofHours(2));
        assertThat(clock.instant()).isEqualTo(before.plus(Duration.ofDays(2)));
        assertThat(clock.check().result()).isEqualTo(Result.WARNING);

        clock.advance(Duration.ofHours(28));
        assertThat(clock.check().result()).isEqualTo(Result.OK);
    }

    @Test
    void a_jump_deletes_no_row_until_the_date_is_confirmed() {
        jumpAfter(Duration.ofDays(400), () -> {
            makeHistory();
            share(ada, "ada/report", bob);
        });
        database.execute("""
                UPDATE directory.right SET ends_at = now() - interval '390 days'
                 WHERE (space, entry, subject) IN (SELECT space, entry, subject FROM directory.share);
                INSERT INTO directory.credential (id, kind, name, hash, administers, ends_at)
                VALUES (gen_random_uuid(), 'token', 'camera', '', false, now() - interval '390 days');
                SET session_replication_role = replica;
                UPDATE directory.change SET position = number, at = now() - interval '400 days';
                UPDATE directory.audit SET at = now() - interval '400 days';
                RESET session_replication_role""");
        List<Long> before = rowCounts();

        runJobs();
        assertThat(rowCounts()).isEqualTo(before);

        clock.confirm(Instant.now());
        runJobs();
        assertThat(rowCounts()).zipSatisfy(before, (now, then) -> assertThat(now).isLessThan(then));
    }

    @Test
    void history_with_too_early_a_date_can_be_restored_after_the_correction() {
        clock.advance(Duration.ZERO);
        jumpAfter(Duration.ofDays(40), this::makeHistory);

        runJobs();
        trash.restore("ada", items(ada).get(0).number(), ada);

        assertThat(sizes(ada, "ada/report")).hasSize(3);
        assertThat(sizes(ada, "ada/gone")).hasSize(1);
    }

    @Test
    void a_node_whose_clock_is_ahead_deletes_nothing_and_warns() {
        makeHistory();
        passed = Duration.ofDays(40);
        clock.advance(Duration.ofDays(40));

        runJobs();

        assertThat(sizes(ada, "ada/report")).hasSize(3);
        assertThat(items(ada)).hasSize(1);
        assertThat(clock.check().result()).isEqualTo(Result.WARNING);
    }

    @Test
    void a_jump_does_not_shrink_the_budget_of_the_history() {
        jumpAfter(Duration.ofDays(40), () -> put(ada, "ada/report", 900, 901, 902));
        database.execute("UPDATE directory.space SET peak = 5000, peak_until = now() - interval '10 days'");

        runJobs();

        assertThat(sizes(ada, "ada/report")).hasSize(3);
    }

    @Test
    void deletions_that_people_ask_for_do_not_wait() {
        jumpAfter(Duration.ofDays(40), this::makeHistory);
        put(bob, "bob/folder/file", 5);

        directory.delete(path("bob/folder/"), bob, NONE, true);
        empty("ada");
        PendingReleases.expedite(runner, directory.now());
        pins.releaseDue(directory.now(), 100);

        assertThat(rows("version")).isZero();
        assertThat(rows("pending_release")).isZero();
    }

    @Test
    void a_jump_ends_no_pause_and_only_a_full_drive_skips_the_restore_window() {
        jumpAfter(Duration.ofDays(40), this::makeHistory);
        pins.releaseDue(directory.now(), 100);
        runner.run(connection -> DeletionPause.afterRestore(connection, Duration.ofDays(-38)));
        pins.releaseDue(DirectoryPins.ANY_TIME, 100);
        assertThat(pins.unsent(100)).isEmpty();

        new DeletionPause(runner).endAfterRestore();
        pins.releaseDue(DirectoryPins.ANY_TIME, 100);

        assertThat(pins.unsent(100)).hasSize(1);
    }

    @Test
    void reports_a_jump_back_for_a_day() {
        clock.advance(Duration.ZERO);
        database.execute("UPDATE directory.guarded_clock SET compared_at = now() + interval '40 days 1 hour'");

        clock.advance(Duration.ZERO);
        clock.advance(Duration.ZERO);
        assertThat(clock.check().reason()).contains("40 days");

        database.execute("UPDATE directory.guarded_clock SET set_back_at = set_back_at - interval '25 hours'");
        assertThat(clock.check().result()).isEqualTo(Result.OK);
    }

    @Test
    void a_restored_dump_continues_from_its_last_change() {
        database.execute("""
                SET session_replication_role = replica;
                UPDATE directory.audit SET at = now() - interval '40 days';
                RESET session_replication_role""");

        runner.run(GuardedClock::startRestored);

        assertThat(Duration.between(clock.instant(), Instant.now()).toDays()).isEqualTo(39);
    }

    /** Does some work, lets the calendar jump ahead, and lets the drive run for a minute. */
    private void jumpAfter(Duration jump, Runnable work) {
        passed = jump.negated();
        clock.advance(Duration.ZERO);
        work.run();
        passed = Duration.ZERO;
        clock.advance(Duration.ofMinutes(1));
    }

    private void makeHistory() {
        put(ada, "ada/report", 1, 2, 3);
        put(ada, "ada/draft", 4);
        move(ada, "ada/draft", "ada/gone");
        trash.add(path("ada/gone"), ada, NONE);
        PendingReleases.add(runner, new PendingReleases.Deleted(UUID.randomUUID(), null, 1),
                directory.now().plus(WINDOW));
    }

    private void runJobs() {
        runner.inTransaction(Ledger::fold);
        HistoryJob history = new HistoryJob(runner, WINDOW, Optional::empty);  // a step visits one of two spaces
        Stream.of(history, history, new LogCleanupJob(runner), new EndedSharesJob(runner),
                new SessionExpiry(runner, new LoginThrottle(runner, directory::now)))
                .forEach(job -> job.step(directory.now()));
        deleteExpiredTrash();
    }

    private List<Long> rowCounts() {
        return Stream.of("version", "trash", "place", "change", "audit", "share", "credential").map(this::rows)
                .toList();
    }

    private long rows(String table) {
        return database.number("SELECT count(*) FROM directory." + table);
    }
}
