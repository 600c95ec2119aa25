package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.SharedTransactions.Queued;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import org.junit.jupiter.api.Test;

/** Changes that share a transaction get the results that they would get alone. */
class SharedTransactionsTest extends RowsOnly {
    private static final String FILES = "SELECT key FROM directory.entry WHERE version IS NOT NULL";
    private static final Precondition IS_NEW = current -> current.ifPresent(_ -> {
        throw FILE_EXISTS.because("it exists");
    });

    private final SharedTransactions shared =
            new SharedTransactions(runner, InstantSource.system(), WINDOW);

    @Test
    void a_refused_change_leaves_nothing_and_does_not_touch_the_others() {
        put(ada, "ada/kept", 1);
        put(ada, "ada/replaced", 2);
        Queued<WrittenVersion> first = write(ada, "new/first", 10, IS_NEW);
        Queued<WrittenVersion> conditional = write(ada, "kept", 20, IS_NEW);
        Queued<WrittenVersion> foreign = write(bob, "foreign", 30, NONE);
        Queued<WrittenVersion> last = write(ada, "replaced", 40, NONE);

        commit(first, conditional, foreign, last);

        assertThat(result(first).isNew()).isTrue();
        assertThatThrownBy(() -> result(conditional)).matches(FILE_EXISTS::matches);
        assertThatThrownBy(() -> result(foreign)).matches(FORBIDDEN::matches);
        assertThat(result(last).version().number()).isEqualTo(2);
        assertThat(database.texts("SELECT size FROM directory.content")).containsOnly("1", "2", "10", "40");
        assertThat(database.number("SELECT count(DISTINCT xmin::text) FROM directory.content WHERE size >= 10"))
                .as("transactions").isOne();
        assertThat(database.number("SELECT count(*) FROM directory.change WHERE action = 'write'")).isEqualTo(4);
        database.assertExactLedger();
    }

    @Test
    void a_change_that_depends_on_an_earlier_one_runs_alone() {
        List<Queued<WrittenVersion>> changes = List.of(write(ada, "same", 1, IS_NEW), write(ada, "same", 2, IS_NEW),
                write(ada, "folder/a", 3, NONE), write(ada, "folder/b", 4, NONE));

        commit(changes.toArray(Queued[]::new));

        assertThat(changes).map(change -> change.outcome().isPresent()).containsExactly(true, false, true, false);
        assertThat(database.texts(FILES)).containsOnly("same", "a");
    }

    @Test
    void a_change_with_its_own_statements_sees_earlier_rows_and_ends_the_sharing() {
        Queued<WrittenVersion> before = write(ada, "before", 1, NONE);
        Queued<List<String>> reader = writeAnd("own", change -> files(change.connection()));
        Queued<WrittenVersion> after = write(ada, "after", 1, NONE);

        commit(before, reader, after);

        assertThat(result(before).isNew()).isTrue();
        assertThat(result(reader)).containsOnly("before", "own");
        assertThat(after.outcome()).isEmpty();
        assertThat(database.texts(FILES)).containsOnly("before", "own");
        database.assertExactLedger();
    }

    @Test
    void a_refusal_after_own_statements_rolls_back_and_all_run_alone() {
        Queued<WrittenVersion> before = write(ada, "before", 1, NONE);
        Queued<Void> refused = writeAnd("refused", change -> {
            throw FORBIDDEN.because("there are " + files(change.connection()));
        });

        commit(before, refused);

        assertThat(List.of(before, refused)).allMatch(change -> change.outcome().isEmpty());
        assertThat(database.texts(FILES)).isEmpty();
    }

    @Test
    void all_changes_run_alone_if_they_exceed_the_quota_together() {
        Queued<WrittenVersion> small = write(ada, "small", 1, NONE);
        Queued<WrittenVersion> large = write(ada, "large", 1_000, NONE);

        commit(small, large);

        assertThat(List.of(small, large)).allMatch(change -> change.outcome().isEmpty());
        assertThat(database.texts(FILES)).isEmpty();
    }

    @Test
    void no_change_gets_the_error_of_rows_that_another_one_cannot_write() {
        Queued<WrittenVersion> sound = write(ada, "sound", 1, NONE);
        Queued<WrittenVersion> faulty = write(ada, "faulty", NONE, new VersionDraft(directory.newPin(),
                draft(1, Optional.empty()).object(),
                Optional.of(new PrivateContent(new ContentEncoding(ContentKey.random(), false), "no MD5")), Map.of()));

        commit(sound, faulty);

        assertThat(List.of(sound, faulty)).allMatch(change -> change.outcome().isEmpty());
    }

    @Test
    void no_change_waits_long_for_a_file_that_only_another_one_needs() throws SQLException {
        put(ada, "ada/locked", 1);
        Queued<WrittenVersion> free = write(ada, "free", 1, NONE);
        try (Connection lock = database.owner().getConnection()) {
            lock.setAutoCommit(false);
            Sql.rows(lock, "SELECT FROM directory.entry WHERE key = 'locked' FOR UPDATE", row -> row);

            commit(write(ada, "locked", 2, NONE), free);

            assertThat(free.outcome()).isEmpty();
            lock.rollback();
        }
    }

    @Test
    void the_changes_of_a_cancelled_transaction_run_alone() {
        database.execute("""
                CREATE FUNCTION directory.cancel() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM pg_cancel_backend(pg_backend_pid()), pg_sleep(5); END';
                CREATE TRIGGER cancel BEFORE INSERT ON directory.content EXECUTE FUNCTION directory.cancel()""");
        Queued<WrittenVersion> change = write(ada, "file", 1, NONE);

        commit(change);

        database.execute("DROP FUNCTION directory.cancel CASCADE");
        assertThat(change.outcome()).isEmpty();
    }

    @Test
    void concurrent_writers_fill_the_quota_exactly() {
        long written = countSuccesses(16, QUOTA_EXCEEDED, writer -> put(ada, "ada/new/" + writer, 100));

        assertThat(written).isEqualTo(10);
        assertThat(database.texts(FILES)).hasSize(10);
        database.assertExactLedger();
    }

    @Test
    void one_of_the_writers_that_want_a_new_file_wins() {
        for (int round = 0; round < 5; round++) {
            FilePath file = path("ada/a" + round + "/b/file");

            long written = countSuccesses(16, FILE_EXISTS,
                    writer -> directory.put(file, ada, IS_NEW, draft(writer, Optional.empty())));

            assertThat(written).isOne();
        }
        database.assertExactLedger();
    }

    private static long countSuccesses(int writers, Problem refusal, IntConsumer writer) {
        AtomicLong successes = new AtomicLong();
        runAtOnce(writers, number -> {
            try {
                writer.accept(number);
                successes.incrementAndGet();
            } catch (ProblemException e) {
                assertThat(e).matches(refusal::matches);
            }
        });
        return successes.get();
    }

    private Queued<WrittenVersion> write(Caller caller, String name, long size, Precondition condition) {
        return write(caller, name, condition, draft(size, Optional.empty()));
    }

    private Queued<WrittenVersion> write(Caller caller, String name, Precondition condition, VersionDraft draft) {
        FilePath file = path("ada/" + name);
        return new Queued<>(Action.WRITE, List.of(new PathLookup.Request(file, caller)),
                change -> Directory.put(change, file, condition, draft));
    }

    private <T> Queued<T> writeAnd(String name, Change.Work<T> next) {
        FilePath file = path("ada/" + name);
        return new Queued<>(Action.WRITE, List.of(new PathLookup.Request(file, ada)), change -> {
            Directory.put(change, file, NONE, draft(1, Optional.empty()));
            return next.on(change);
        });
    }

    private static List<String> files(Connection connection) throws SQLException {
        return Sql.rows(connection, FILES, row -> row.getString(1));
    }

    private void commit(Queued<?>... changes) {
        shared.commit("ada", () -> List.of(changes));
    }

    private static <T> T result(Queued<T> change) {
        return change.outcome().orElseThrow().get();
    }
}
