package apidrive.directory.files.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.job.Background;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.Directories;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.Accounts;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The totals of folders, and the positions in the log. Runs without a node. */
class FoldTest {
    private static final Audit.Actor ADMIN = new Audit.Actor("test", null);
    /** The rows of {@code total} that differ from the sums over the tree, or that one of the two lacks. */
    private static final String WRONG_TOTALS = """
            WITH RECURSIVE below (space, top, entry) AS (
                SELECT space, entry, entry FROM directory.entry
                 UNION ALL
                SELECT child.space, top, child.entry
                  FROM below JOIN directory.entry AS child
                    ON (child.space, child.parent) = (below.space, below.entry)),
            sums AS (
                SELECT space, top AS entry, COALESCE(sum(size), 0) AS bytes, count(size) AS files,
                       count(*) - 1 AS entries
                  FROM below JOIN directory.entry USING (space, entry)
                  LEFT JOIN directory.version USING (space, entry, version)
                  LEFT JOIN directory.content USING (space, content)
                 GROUP BY space, top)
            SELECT concat(sums, total) FROM sums FULL JOIN directory.total USING (space, entry)
             WHERE (sums.bytes, sums.files, sums.entries) IS DISTINCT FROM (total.bytes, total.files, total.entries)
               AND (sums.entries > 0 OR sums.files > 0 OR total.entries IS NOT NULL)""";
    /** Puts a random half of the notes aside, as if they were in a later batch. */
    private static final String HOLD_BACK = "UPDATE directory.changed_entry SET space = -space WHERE random() < 0.5";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Random random = new Random(1);
    private final Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> now, Duration.ZERO, () -> { });
    private final Trash trash = new Trash(directory, runner);
    private final Caller ada = new Caller("ada", "127.0.0.1/32", false, Optional.of(new Accounts(runner)
            .create(Accounts.Draft.person("ada", Optional.empty(), Optional.empty()), ADMIN).id()), Optional.empty(),
            List.of());
    private final int space = (int) database.number("SELECT space FROM directory.space WHERE name = 'ada'");

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void a_reader_that_waits_for_another_fold_returns_its_connection_meanwhile() {
        database.update("INSERT INTO directory.changed_entry (space, entry) VALUES (?, 1)", space);
        AtomicInteger returned = new AtomicInteger();
        Database counting = runner.withListener(_ -> returned.incrementAndGet());

        runner.run(connection -> {
            Fold.lock(connection, space);
            assertThat(Fold.catchUp(counting, "ada")).isFalse();
        });

        assertThat(returned).hasValueGreaterThan(2);
        assertThat(Fold.catchUp(runner, "ada")).isTrue();
    }

    @Test
    void a_recipient_begins_no_further_batch_after_a_slow_one() {
        database.update("INSERT INTO directory.changed_entry (space, entry) SELECT space, 1 FROM directory.space");
        delayBatches(1);

        assertThat(Fold.catchUpBriefly(runner, List.of("ada", "public"))).isFalse();
        assertThat(Fold.catchUpBriefly(runner, List.of("ada"))).isTrue();
    }

    @Test
    void a_reader_leaves_a_slow_batch_to_the_job() {
        database.update("INSERT INTO directory.changed_entry (space, entry) VALUES (?, 1)", space);
        delayBatches(20);

        assertThat(Fold.catchUp(runner, "ada")).isFalse();
    }

    @Test
    void on_a_full_disk_many_new_names_wait_and_a_few_do_not() {
        database.reportDiskRoom(0);
        for (int branch = 0; branch < 20; branch++) {
            directory.createFolder(FilePath.parse("ada", branch + "/" + ("x".repeat(250) + "/").repeat(15)), ada);
        }
        directory.createFolder(FilePath.parse("public", "small/"),
                new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of()));

        FoldJob job = new FoldJob(runner);
        assertThat(List.of(job.step(now), job.step(now), job.step(now))).endsWith(Duration.ofSeconds(1));
        assertThat(Fold.catchUp(runner, "ada")).isFalse();
        assertThat(database.texts("SELECT name FROM directory.search_name")).containsExactly("small");

        database.reportDiskRoom(10_000_000);
        assertThat(Fold.catchUp(runner, "ada")).isTrue();

        database.reportDiskRoom(0);
        database.execute("UPDATE directory.entry SET key = key");
        assertThat(Fold.catchUp(runner, "ada")).as("with known names").isTrue();
    }

    private void delayBatches(int seconds) {
        database.execute("""
                CREATE FUNCTION directory.slow() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM pg_sleep(%d); RETURN NULL; END';
                CREATE TRIGGER slow BEFORE DELETE ON directory.changed_entry EXECUTE FUNCTION directory.slow()"""
                .formatted(seconds));
    }

    @Test
    void totals_equal_the_sums_after_random_changes_in_any_batches() {
        TrashCleanupJob cleanup = new TrashCleanupJob(runner, Duration.ZERO);
        for (int round = 1; round <= 30; round++) {
            for (int i = 0; i < 10; i++) {
                changeAtRandom();
            }
            cleanup.step(now);
            database.execute(HOLD_BACK);
            fold();
            database.execute("UPDATE directory.changed_entry SET space = abs(space)");
            if (round % 3 == 0) {
                fold();
                assertThat(database.texts(WRONG_TOTALS)).as("round %d", round).isEmpty();
            }
        }
        assertThat(database.number("SELECT count(DISTINCT action) FROM directory.change")).isGreaterThan(5);
        assertThat(database.number("SELECT max(position) - count(*) FROM directory.change")).isZero();
    }

    @Test
    void a_change_that_commits_late_gets_a_later_position() {
        directory.run(Action.CREATE, path("slow/"), ada, change -> {
            Directory.createFolder(change, path("slow/"));
            Background.run(() -> {
                put("fast", 1);
                fold();
            }).join();
        });
        fold();

        assertThat(database.texts("SELECT position || path FROM directory.change ORDER BY number"))
                .containsExactly("2slow/", "1fast");
    }

    @Test
    void a_row_counts_the_files_of_its_folder_even_after_a_large_change() {
        put("a/b/file", 1);
        database.execute("""
                INSERT INTO directory.entry (space, parent, key, version, stored_at)
                SELECT space, parent, generate_series(1, 6000), 1, now() FROM directory.entry WHERE key = 'file'""");
        trash.add(path("a/"), ada, Precondition.NONE);

        FoldJob job = new FoldJob(runner);
        IntStream.range(0, 3).forEach(_ -> job.step(now));

        assertThat(database.texts("SELECT action || files FROM directory.change WHERE position > 0 ORDER BY position"))
                .containsExactly("write1", "trash6001");
    }

    @Test
    void a_batch_is_small_if_its_entries_have_many_folders_above_them() {
        put("file", 1);
        database.execute("""
                WITH top AS (SELECT space, parent FROM directory.entry WHERE key = 'file')
                INSERT INTO directory.entry (space, entry, parent, key, stored_at)
                SELECT space, 1000 * chain + depth, CASE depth WHEN 1 THEN parent ELSE 1000 * chain + depth - 1 END,
                       chain || '/', now()
                  FROM top, generate_series(1, 220) AS chain, generate_series(1, 99) AS depth;
                DELETE FROM directory.changed_entry WHERE entry > 1000 AND entry % 1000 < 99""");

        fold();
        assertThat(database.number("SELECT count(*) FROM directory.total")).isBetween(1L, 10_000L);

        IntStream.range(0, 4).forEach(_ -> fold());
        assertThat(database.texts("SELECT entries FROM directory.total WHERE parent IS NULL AND files = 1"))
                .containsExactly("21781");
    }

    private void changeAtRandom() {
        FilePath from = randomPath(random.nextBoolean());
        FilePath to = randomPath(from.isFolder());
        try {
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> directory.move(from, to, ada, Precondition.NONE, true);
                case 3 -> directory.copy(from, Optional.empty(), to, ada, Precondition.NONE, true);
                case 4 -> trash.add(from, ada, Precondition.NONE);
                case 5 -> directory.delete(from, ada, Precondition.NONE, true);
                case 6 -> trash.items("ada", ada, 0, PageLimit.ofAnswer(1)).items()
                        .forEach(item -> trash.restore("ada", item.number(), ada));
                default -> put(randomPath(false).toString(), random.nextInt(1_000));
            }
        } catch (ProblemException e) {
            assertThat(e.problem()).isIn(Problem.FILE_NOT_FOUND, Problem.FILE_EXISTS, Problem.MALFORMED);
        }
    }

    private FilePath randomPath(boolean isFolder) {
        return path(random.ints(1 + random.nextInt(3), 0, 2).mapToObj(Integer::toString)
                .collect(Collectors.joining("/", "", isFolder ? "/" : "")));
    }

    private void fold() {
        runner.inTransactionByIndex(connection -> Fold.run(connection, space));
    }

    private void put(String path, long size) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "%064x".formatted(size), "0".repeat(128));
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), false);
        directory.put(path(path), ada, Precondition.NONE, new VersionDraft(directory.newPin(),
                new StoredObject(Digest.of(new byte[0]), size, digests, Label.NONE),
                Optional.of(new PrivateContent(encoding, "0".repeat(32))), Map.of()));
    }

    private static FilePath path(String path) {
        return FilePath.parse("ada", path);
    }
}
