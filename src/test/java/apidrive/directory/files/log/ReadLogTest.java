package apidrive.directory.files.log;

import static apidrive.directory.files.log.LogFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

import apidrive.common.sql.PageLimit;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How reads get from a node's memory into the directory, and how they leave it. */
class ReadLogTest {
    private static final String BREAK = "ALTER TABLE directory.file_read ADD CONSTRAINT broken CHECK (false)";

    private final TestDatabase database = TestDatabase.migrated();
    private final LogFixture space = new LogFixture(database);
    private final ReadLog log = newLog();
    private Instant now = NOW;
    private boolean hasRoom = true;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @Test
    void two_nodes_write_one_row_for_each_file_reader_and_hour() {
        ReadLog other = newLog();
        for (int minutes : List.of(0, 59, 60)) {
            now = NOW.plus(Duration.ofMinutes(minutes));
            for (ReadLog node : List.of(log, other)) {
                read(node, 1, space.owner);
                read(node, 2, space.owner);
                read(node, 1, space.guest);
                node.step(now);
            }
        }

        assertThat(rows()).isEqualTo(3 * 2);
    }

    @Test
    void a_read_stays_in_memory_until_a_write_succeeds() {
        database.execute(BREAK);
        read(log, 1, space.owner);
        assertThatThrownBy(() -> log.step(now)).isInstanceOf(SqlFailure.class);

        database.execute("ALTER TABLE directory.file_read DROP CONSTRAINT broken");
        log.step(now);

        assertThat(rows()).isOne();
    }

    @Test
    void reads_beyond_the_queue_go_to_the_log_of_the_node() {
        int count = ReadLog.MAX_BYTES / 350;
        hasRoom = false;
        try (LogRecorder recorder = new LogRecorder()) {
            LongStream.range(0, count).forEach(file -> read(log, file, space.owner));
            log.step(now);
            assertThat(rows()).isZero();

            hasRoom = true;
            log.step(now);

            assertThat(notStored(recorder)).isNotEmpty().hasSize(count - (int) rows());
        }
    }

    @Test
    void a_node_that_stops_without_its_directory_logs_the_queue() {
        database.execute(BREAK);
        read(log, 77, space.owner);
        try (LogRecorder recorder = new LogRecorder()) {
            log.close();

            assertThat(notStored(recorder)).singleElement().asString()
                    .contains("file_id=77", space.owner.account().orElseThrow().toString());
        }
    }

    @Test
    void rows_are_deleted_after_the_days_of_the_policy() {
        for (int days : List.of(91, 89, 1)) {
            now = NOW.minus(Duration.ofDays(days));
            read(log, 1, space.owner);
        }
        log.step(now);

        assertThat(List.of(rowsAfterCleanup("DEFAULT"), rowsAfterCleanup("7"), rowsAfterCleanup("0")))
                .containsExactly(2L, 1L, 0L);
    }

    @Test
    void pages_have_each_row_of_one_moment_once() {
        LongStream.range(0, 7).forEach(file -> read(log, file, space.owner));
        ReadSearch.Filter all = new ReadSearch.Filter(Optional.of(space.owner.name()), Optional.empty(),
                Optional.empty(), Optional.empty(), "", Optional.empty(), Optional.empty(), Optional.empty());

        List<Long> files = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            Slice<ReadSearch.Read> page = new ReadSearch(space.runner, log).find(all, after, PageLimit.ofAnswer(3));
            page.items().forEach(read -> files.add(read.file()));
            after = page.next();
        } while (after.isPresent());

        assertThat(files).containsExactly(6L, 5L, 4L, 3L, 2L, 1L, 0L);
    }

    private ReadLog newLog() {
        return new ReadLog(space.runner, () -> now, () -> true, () -> hasRoom);
    }

    private void read(ReadLog node, long file, Caller caller) {
        node.add(space.path("a"), new EntryId(1, file), caller);
    }

    private long rows() {
        return database.number("SELECT count(*) FROM directory.file_read");
    }

    private long rowsAfterCleanup(String days) {
        database.execute("UPDATE directory.policy SET read_log_days = " + days);
        new LogCleanupJob(space.runner).step(NOW);
        return rows();
    }

    private static List<String> notStored(LogRecorder recorder) {
        return recorder.lines().stream().filter(line -> line.contains("read not stored")).toList();
    }
}
