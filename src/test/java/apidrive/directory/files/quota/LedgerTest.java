package apidrive.directory.files.quota;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.Label;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.history.HistoryJob;
import apidrive.directory.files.log.FoldJob;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.MultipartCleanupJob;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.testing.Rounds;
import org.junit.jupiter.api.Test;

/** The ledger and its limits. Ada and Bob have a quota of 1,000 bytes. */
class LedgerTest extends RowsOnly {
    /** Needs a transaction: its warning about a session that has just ended would count as that of a commit. */
    private static final String KILL = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
             WHERE datname = current_database() AND usename = 'test_runner' AND backend_xid IS NOT NULL""";
    private static final String RELEASED_BUT_USED = """
            SELECT pin FROM directory.pending_release
             WHERE pin IN (SELECT content FROM directory.content UNION ALL SELECT pin FROM directory.part)""";
    private static final Multipart.Settings SETTINGS =
            new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false);

    private final Spaces spaces = new Spaces(runner);
    private final Buckets buckets = new Buckets(directory, runner);
    private final Multiparts uploads = new Multiparts(directory, runner);
    private final Rewinds rewinds = new Rewinds(directory, runner);

    @Test
    void equals_a_recount_after_random_changes_with_killed_connections() {
        spaces.setQuota("bob", Optional.empty(), ADMIN);
        share(bob, "bob/", ada);
        put(ada, "ada/kept", 1, 2, 3);
        put(bob, "bob/deleted", 4);
        trash.add(path("bob/deleted"), bob, NONE);
        Database superuser = new Database(database.superuser());
        AtomicInteger kills = new AtomicInteger();

        runAtOnce(4, client -> {
            Random random = new Random(client);
            List<Job> jobs = List.of(new FoldJob(runner), new TrashCleanupJob(runner, WINDOW),
                    new HistoryJob(runner, WINDOW, Optional::empty), new MultipartCleanupJob(runner, WINDOW));
            for (int step = 0; step < Rounds.of(150, 1_000); step++) {
                try {
                    changeAtRandom(random, jobs);
                } catch (ProblemException | SqlFailure refusedOrKilled) {
                    database.assertExactLedger();
                }
                if (step % 10 == 0) {
                    kills.addAndGet(superuser.inTransaction(same -> Sql.rows(same, KILL, _ -> true)).size());
                }
            }
        });

        assertThat(kills).as("killed transactions").hasPositiveValue();
        database.assertExactLedger();
        assertThat(database.texts(RELEASED_BUT_USED)).as("pins of stored files that are released").isEmpty();
        assertThat(database.number("SELECT count(*) FROM directory.version JOIN directory.entry USING (space, entry) "
                + "WHERE key = 'kept'")).as("history within its budget").isEqualTo(3);
        assertThat(items(bob)).extracting(Trash.Item::path).contains(path("bob/deleted"));
    }

    @Test
    void concurrent_writers_fill_the_quota_exactly() {
        AtomicInteger stored = new AtomicInteger();

        runAtOnce(16, client -> {
            Caller device = new Caller("ada", "192.0.2." + client + "/32", false, ada.account(), Optional.empty(),
                    List.of());
            for (int file = 0; file < 3; file++) {
                try {
                    put(device, "ada/" + client + "-" + file, 100);
                    stored.incrementAndGet();
                } catch (ProblemException e) {
                    assertThat(e).matches(QUOTA_EXCEEDED::matches);
                }
            }
        });

        assertThat(stored).hasValue(10);
        assertThat(used("ada")).isEqualTo(1_000);
    }

    @Test
    void a_new_quota_applies_at_once_and_waits_for_no_change() throws SQLException {
        spaces.setQuota("ada", Optional.empty(), ADMIN);
        put(ada, "ada/folder/a", 600);
        put(ada, "ada/deleted/b", 5_000);
        trash.add(path("ada/deleted/"), ada, NONE);

        try (Connection other = database.owner().getConnection()) {
            other.setAutoCommit(false);
            Spaces.stopChanges(other, "ada");
            Sql.run(other, "LOCK directory.entry, directory.version, directory.content");
            spaces.setQuota("ada", Optional.of(1_000L), ADMIN);
            other.rollback();
        }

        assertThatThrownBy(() -> put(ada, "ada/c", 401)).matches(QUOTA_EXCEEDED::matches);
        put(ada, "ada/c", 400);
    }

    @Test
    void writers_without_a_quota_do_not_wait_for_each_other() throws SQLException {
        spaces.setQuota("ada", Optional.empty(), ADMIN);
        put(ada, "ada/first", 1);
        runner.inTransaction(Ledger::fold);

        try (Connection other = database.owner().getConnection()) {
            other.setAutoCommit(false);
            Ledger.charge(other, "ada", List.of(1L));
            Ledger.fold(other);
            put(ada, "ada/second", 2);
            other.rollback();
        }

        assertThat(used("ada")).isEqualTo(3);
    }

    @Test
    void a_space_at_the_limit_on_files_can_rename_and_delete() {
        database.execute("UPDATE directory.policy SET max_files = 3");
        put(ada, "ada/folder/a", 1, 2);
        runner.inTransaction(Ledger::fold);

        assertThatThrownBy(() -> put(ada, "ada/b", 0)).matches(QUOTA_EXCEEDED::matches);
        assertThatThrownBy(() -> directory.createFolder(path("ada/c/"), ada)).matches(QUOTA_EXCEEDED::matches);
        put(bob, "bob/b", 1);
        assertThatThrownBy(() -> move(ADMINISTRATOR, "bob/b", "ada/b")).matches(QUOTA_EXCEEDED::matches);
        move(ada, "ada/folder/a", "ada/folder/renamed");
        directory.delete(path("ada/folder/renamed"), ada, NONE, false);
        runner.inTransaction(Ledger::fold);

        put(ada, "ada/b", 1);
    }

    @Test
    void an_emptied_space_has_room_whatever_it_has_done_before() {
        String name = "x".repeat(1_000);
        IntStream.range(0, 30).forEach(round -> put(ada, "ada/" + name + "/" + round, 33));

        empty("ada");
        database.execute("DELETE FROM directory.pending_release");
        runner.inTransaction(Ledger::fold);

        assertThat(database.texts("SELECT payer FROM directory.ledger")).isEmpty();
        put(ada, "ada/file", 1_000);
    }

    /** No step removes history early, except that of the files which it deletes for good. */
    private void changeAtRandom(Random random, List<Job> jobs) {
        FilePath file = randomFile(random);
        FilePath any = random.nextInt(3) == 0 ? file.parent() : file;
        FilePath target = randomFile(random).parent();
        ObjectKey key = new ObjectKey(file.space(), file.first(1).name(), file.parent().name() + "/" + file.name());
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> directory.put(file, ada, NONE, draft(10 * random.nextInt(4), Optional.empty()));
            case 4 -> buckets.setVersioning(key.space(), key.bucket(), ADMINISTRATOR, random.nextBoolean());
            case 5 -> new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(key,
                    Optional.of("null").filter(_ -> random.nextBoolean()), Optional.empty())), ADMINISTRATOR);
            case 6, 7 -> move(ada, any.space() + "/" + any, target.space() + "/" + target + any.key());
            case 8 -> directory.copy(any, Optional.empty(), FilePath.parse(any.space(), target.toString()), ada, NONE,
                    true);
            case 9 -> directory.delete(any, ada, NONE, true);
            case 10 -> trash.add(any, ada, NONE);
            case 11 -> items(ada).stream().limit(1).forEach(item -> trash.restore("ada", item.number(), ada));
            case 12 -> rewinds.start(file.first(1), directory.now().minusMillis(random.nextInt(500)), ADMINISTRATOR);
            case 13 -> uploadInParts(key, random.nextInt(3));
            default -> jobs.forEach(job -> job.step(directory.now()));
        }
    }

    /** Completes the upload, aborts it, or leaves it unfinished. */
    private void uploadInParts(ObjectKey key, int ending) {
        Multipart upload = uploads.start(key, ADMINISTRATOR, SETTINGS);
        Multipart.Part part = uploads.putPart(upload, ADMINISTRATOR, 1, draft(7, Optional.empty()), Map.of());
        uploads.putPart(upload, ADMINISTRATOR, 2, draft(8, Optional.empty()), Map.of());
        if (ending == 0) {
            uploads.complete(new Multiparts.WithParts(upload, List.of(part)), ADMINISTRATOR,
                    draft(7, Optional.of("tag-1")), Map.of(), NONE);
        } else if (ending == 1) {
            uploads.abort(key.space(), upload.id(), ADMINISTRATOR);
        }
    }

    private static FilePath randomFile(Random random) {
        return path("%s/b%d/%d/%d".formatted(random.nextBoolean() ? "ada" : "bob", random.nextInt(2),
                random.nextInt(2), random.nextInt(2)));
    }
}
