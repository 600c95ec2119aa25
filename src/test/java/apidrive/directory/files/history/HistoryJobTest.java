package apidrive.directory.files.history;

import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.app.growth.DriveFill;
import apidrive.directory.RowsOnly;
import apidrive.directory.files.log.FoldJob;
import apidrive.directory.files.space.Spaces;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A space of five pages. It begins with 2 MB of versions and 0.4 MB of trash, each current for ten days. */
class HistoryJobTest extends RowsOnly {
    private static final long MB = 1_000_000;
    private static final int MAX_STEPS = 20;

    private final Spaces spaces = new Spaces(runner);
    private final HistoryJob job = new HistoryJob(runner, WINDOW, Optional::empty);

    @BeforeEach
    void fill() {
        spaces.setQuota("ada", Optional.of(100 * MB), ADMIN);
        runUntilIdle();
        database.execute("INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), '')");
        new DriveFill(database.superuser()).addFiles("ada", "work", 0, 1_000, 100);
        passed = Duration.ofHours(1);
    }

    @Test
    void removes_the_shortest_lived_versions_only_after_the_last_page() {
        saveTwentyVersions();

        fold();
        IntStream.range(0, 4).forEach(_ -> assertThat(job.step(directory.now())).isZero());
        assertThat(history().cutAt()).isEmpty();
        runUntilIdle();

        assertThat(sizes(ada, "ada/draft")).hasSize(1 + 9);
        assertThat(history().versions() + history().trash()).isBetween(90 * MB, 100 * MB);
        assertThat(sizes(ada, "ada/work/0/report-3.pdf")).hasSize(2);
        database.assertExactLedger();
    }

    @Test
    void removes_nothing_if_the_owner_makes_room_during_the_count() {
        saveTwentyVersions();
        fold();
        IntStream.range(0, 4).forEach(_ -> job.step(directory.now()));

        IntStream.rangeClosed(1, 10).forEach(number -> directory.deleteVersion(path("ada/draft"), number, ada, NONE));
        runUntilIdle();

        assertThat(history().cutAt()).isEmpty();
    }

    @Test
    void a_count_leaves_out_what_becomes_history_meanwhile() {
        HistoryCount count = new HistoryCount(
                (int) database.number("SELECT space FROM directory.space WHERE name = 'ada'"), directory.now());

        trash.add(path("ada/work/"), ada, NONE);
        while (!count.isComplete()) {
            runner.run(connection -> count.readPage(connection, directory.now()));
        }

        assertThat(count.bytes()).isEqualTo(2_400_000);
    }

    @Test
    void the_figures_follow_a_deletion_at_once_and_copies_after_a_count() {
        directory.copy(path("ada/work/1/"), Optional.empty(), path("ada/copy/"), ada, NONE, false);
        runUntilIdle();
        assertThat(history().versions()).isEqualTo(2 * MB);
        assertThat(history().trash()).isEqualTo(400_000);

        trash.add(path("ada/work/2/"), ada, NONE);
        fold();

        assertThat(history().versions()).isEqualTo(2 * MB);
        assertThat(history().trash()).isEqualTo(400_000 + 98 * 20_000);
    }

    @Test
    void a_space_that_does_not_change_is_not_counted_again_but_its_versions_expire() {
        runUntilIdle();
        passed = passed.plusDays(1);
        assertThat(job.step(directory.now())).isEqualTo(Duration.ofSeconds(1));

        passed = passed.plusDays(20);
        job.step(directory.now());

        assertThat(sizes(ada, "ada/work/0/report-3.pdf")).hasSize(1);
    }

    @Test
    void a_space_that_does_not_change_is_cut_when_its_peak_ends() {
        saveTwentyVersions();
        database.execute("UPDATE directory.space SET peak = 1e9, peak_until = now() + interval '1 day'");
        runUntilIdle();
        assertThat(history().cutAt()).isEmpty();

        database.execute("UPDATE directory.space SET peak_until = now()");
        passed = passed.plusDays(1);
        runUntilIdle();

        assertThat(history().cutAt()).isPresent();
    }

    @Test
    void a_peak_that_ends_during_the_visit_still_counts() {
        spaces.setQuota("ada", Optional.empty(), ADMIN);
        put(ada, "ada/film", 9_000 * MB, 1);
        put(ada, "ada/plan", 2_000 * MB, 2_001 * MB);
        database.execute("""
                UPDATE directory.space SET peak = NULL, peak_until = NULL;
                UPDATE directory.version SET stored_at = now() - interval '100 days', first_at = NULL,
                       retired_at = now() - CASE key WHEN 'film' THEN interval '720:05' ELSE interval '1 day' END
                  FROM directory.entry
                 WHERE entry.entry = version.entry AND key IN ('film', 'plan') AND version.version = 1""");
        passed = Duration.ofMinutes(-10);  // the steps begin before the film's version expires, and end after it

        runUntilIdle();

        assertThat(database.number("SELECT peak FROM directory.space WHERE name = 'ada'")).isGreaterThan(9_000 * MB);
        assertThat(sizes(ada, "ada/plan")).hasSize(2);
    }

    /** Adds 190 MB of history. */
    private void saveTwentyVersions() {
        IntStream.range(0, 20).forEach(version -> put(ada, "ada/draft", 10 * MB + version));
    }

    private Spaces.HistoryUsage history() {
        return spaces.usage("ada").history();
    }

    private void fold() {
        FoldJob fold = new FoldJob(runner);
        IntStream.range(0, 5).forEach(_ -> fold.step(directory.now()));
    }

    private void runUntilIdle() {
        fold();
        IntStream.range(0, MAX_STEPS).forEach(_ -> job.step(directory.now()));
    }
}
