package apidrive.directory.files.trash;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

import apidrive.common.sql.Disk;
import apidrive.directory.RowsOnly;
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
}
