package apidrive.directory.files.history;

import static apidrive.directory.files.history.LogCleanupJob.BATCH;
import static apidrive.directory.files.history.LogCleanupJob.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import apidrive.app.growth.DriveFill;
import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;

class LogCleanupJobTest extends RowsOnly {
    private static final int KEPT = 5;

    private final LogCleanupJob job = new LogCleanupJob(runner);

    @Test
    void deletes_changes_after_a_year_in_batches() {
        runner.update("""
                INSERT INTO directory.change (space, position, at, actor, client, action, path)
                SELECT space, n, now() - make_interval(days => CASE WHEN n <= ? THEN 366 ELSE 364 END),
                       name, '::1', 'write', 'a'
                  FROM directory.space, generate_series(1, ?) AS n WHERE name = 'ada'""", BATCH + 1, BATCH + 1 + KEPT);

        assertTwoBatches("SELECT count(*) FROM directory.change");
    }

    @Test
    void deletes_places_in_batches_when_their_history_ends() {
        database.execute("UPDATE directory.space SET history_since = '2000-01-01'");
        runner.update("""
                INSERT INTO directory.place (space, entry, parent, key, since, until)
                SELECT space, n, 0, 'a', '2000-01-01',
                       now() - make_interval(days => CASE WHEN n <= ? THEN 31 ELSE 29 END)
                  FROM directory.space, generate_series(1, ?) AS n WHERE name = 'ada'""", BATCH + 1, BATCH + 1 + KEPT);

        assertTwoBatches("SELECT count(*) FROM directory.place");
        assertThat(database.texts("SELECT name FROM directory.space WHERE history_since > now() - interval '32 days'"))
                .containsExactly("ada");
    }

    @Test
    void deletes_the_places_of_all_spaces_page_by_page() {
        new DriveFill(database.superuser()).addAccounts("person-", 0, LogCleanupJob.SPACES);
        database.execute("""
                INSERT INTO directory.place (space, entry, parent, key, since, until)
                SELECT space, 1, 0, 'a', '2000-01-01', '2000-01-02' FROM directory.space""");

        assertThat(job.step(directory.now())).isLessThan(INTERVAL);
        assertThat(database.number("SELECT count(*) FROM directory.place")).isPositive();
        assertThat(job.step(directory.now())).isEqualTo(INTERVAL);
        assertThat(database.number("SELECT count(*) FROM directory.place")).isZero();
    }

    @Test
    void the_name_of_a_bucket_outlasts_encryption_and_a_shortened_history() {
        put(ada, "ada/bucket/file", 1);
        move(ada, "ada/bucket/file", "ada/file");
        move(ada, "ada/bucket/", "ada/renamed/");
        int space = (int) database.number("SELECT space FROM directory.space WHERE name = 'ada'");
        String keys = "SELECT key FROM directory.place";

        runner.run(connection -> Places.forget(connection, space));
        database.execute("UPDATE directory.space SET history_days = 1 WHERE name = 'ada'");
        job.step(directory.now().plus(Duration.ofDays(29)));

        assertThat(database.texts(keys)).containsExactly("bucket/");
        job.step(directory.now().plus(Duration.ofDays(31)));
        assertThat(database.texts(keys)).isEmpty();
    }

    private void assertTwoBatches(String count) {
        assertThat(job.step(directory.now())).isLessThan(INTERVAL);
        assertThat(database.number(count)).isEqualTo(KEPT + 1);
        assertThat(job.step(directory.now())).isEqualTo(INTERVAL);
        assertThat(database.number(count)).isEqualTo(KEPT);
    }
}
