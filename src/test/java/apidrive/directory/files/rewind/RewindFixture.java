package apidrive.directory.files.rewind;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.directory.RowsOnly;
import apidrive.directory.files.history.HistoryJob;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.TrashCleanupJob;

/** Looks back at the space of Ada. A file is described by its size, because files of equal size have equal bytes. */
abstract class RewindFixture extends RowsOnly {
    final Rewinds rewinds = new Rewinds(directory, runner);

    /** The paths in Ada's space with the sizes of the files; -1 for a folder. */
    Map<String, Long> tree() {
        return sizes(listing.all(path("ada/"), ada, "", true).toList());
    }

    /** The {@link #tree} of an earlier moment, read in small pages. */
    Map<String, Long> treeAt(Instant moment) {
        return sizes(Page.<Entry>stream(last -> rewinds.list(path("ada/"), moment, ada,
                new Listing.Query("", last.map(Entry::path).orElse(""), PageLimit.ofAnswer(5), true))).toList());
    }

    /** Rewinds a folder to the end. */
    Rewind rewind(String folder, Instant moment) {
        rewinds.start(path(folder), moment, ada);
        return finish();
    }

    Rewind finish() {
        RewindJob job = new RewindJob(directory, runner);
        while (!rewinds.last("ada", ada).isFinished()) {
            job.step(directory.now());
        }
        return rewinds.last("ada", ada);
    }

    /** The lines of a preview, such as "move a.txt". */
    List<String> preview(String folder, Instant moment) {
        return rewinds.preview(path(folder), moment, ada, new Preview.Query(Optional.empty(), "", 100)).items()
                .stream().map(item -> item.effect().text() + " " + item.path()).sorted().toList();
    }

    /** Lets time pass, and the jobs that remove history run. */
    void pass(Duration time) {
        passed = passed.plus(time);
        new LogCleanupJob(runner).step(directory.now());
        new TrashCleanupJob(runner, WINDOW).step(directory.now());
        runner.inTransaction(Ledger::fold);
        HistoryJob job = new HistoryJob(runner, WINDOW, Optional::empty);
        IntStream.range(0, 3).forEach(_ -> job.step(directory.now()));
    }

    /** Checks the counter of the quota against a new count. */
    void assertQuotaIsExact(long quota) {
        long counter = used("ada");
        new Spaces(runner).setQuota("ada", Optional.of(quota), ADMIN);
        assertThat(counter).as("bytes that count against the quota").isEqualTo(used("ada"));
    }

    private static Map<String, Long> sizes(List<Entry> entries) {
        return entries.stream().collect(Collectors.toMap(Entry::path,
                entry -> entry.version().map(version -> version.object().size()).orElse(-1L), (one, twin) -> {
                    throw new AssertionError("a path is listed twice");
                }, TreeMap::new));
    }
}
