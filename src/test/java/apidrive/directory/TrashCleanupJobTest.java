package apidrive.directory;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.directory.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;

import apidrive.common.sql.Disk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A purge saves the names of its files in the history, so it needs room on the directory's disk. */
class TrashCleanupJobTest extends RowsOnly {
    private static final String VERSIONS = "SELECT count(*) FROM directory.version";

    private final TrashCleanupJob job = new TrashCleanupJob(runner, WINDOW);

    @BeforeEach
    void deleteFolderForGood() {
        put(ada, "ada/folder/file", 1);
        trash.add(path("ada/folder/"), ada, NONE);
        trash.delete("ada", items(ada).get(0).number(), ada);
    }

    @Test
    void waits_while_the_disk_is_exhausted() {
        database.reportDiskRoom(Disk.EXHAUSTED);

        assertThatThrownBy(() -> job.step(directory.now())).matches(NO_FREE_SLOT::matches);
        assertThat(database.number(VERSIONS)).isOne();

        database.reportDiskRoom(1 << 30);

        assertThat(job.step(directory.now())).isLessThan(Duration.ofSeconds(1));
        assertThat(database.number(VERSIONS)).isZero();
    }

    @Test
    void goes_on_slowly_while_the_disk_is_full() {
        database.reportDiskRoom(0);

        assertThat(job.step(directory.now())).isEqualTo(Duration.ofSeconds(1));
        assertThat(database.number(VERSIONS)).isZero();
    }

    @Test
    void a_large_purge_stops_on_a_full_disk_and_holds_up_no_other_space() {
        String folders = "SELECT count(*) FROM directory.entry WHERE key LIKE 'many-%'";
        database.execute("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, parent, 'many-' || i || '/', now() FROM directory.entry, generate_series(1, 2500) AS i
                 WHERE key = 'file'""");
        put(bob, "bob/other", 1);
        database.reportDiskRoom(0);
        job.step(directory.now());
        long left = database.number(folders);
        trash.add(path("bob/other"), bob, NONE);
        trash.delete("bob", items(bob).get(0).number(), bob);

        IntStream.range(0, 4).forEach(step -> job.step(directory.now()));

        assertThat(database.number(folders)).isPositive().isEqualTo(left);
        assertThat(database.number(VERSIONS)).isZero();

        database.reportDiskRoom(1 << 30);
        IntStream.range(0, 4).forEach(step -> job.step(directory.now()));

        assertThat(database.number(folders)).isZero();
    }
}
