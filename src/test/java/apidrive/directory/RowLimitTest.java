package apidrive.directory;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.batch.FixedClient;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Audit;
import apidrive.directory.dav.DavCopyOrMove;
import apidrive.directory.dav.DeadProperties;
import apidrive.directory.dav.Locks;
import apidrive.directory.legacy.Annotations;
import apidrive.directory.log.FoldJob;
import apidrive.directory.log.VisibleLog;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyAttributes;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.Multiparts;
import apidrive.directory.s3.ObjectKey;
import apidrive.directory.secret.MasterKey;
import apidrive.directory.share.Shares;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit on the rows of a space with a quota of 1,000 bytes. Runs without a node. */
class RowLimitTest {
    private static final long LIMIT = 16_000_000;
    private static final long STEP = 65_536;
    private static final Audit.Actor ADMIN = new Audit.Actor("test", null);
    private static final Caller ROOT =
            new Caller("root", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final ObjectKey KEY = new ObjectKey("ada", "bucket", "key");
    private static final KeyAttributes NO_TAGS = new KeyAttributes(Map.of(), Map.of());
    private static final String BYTES = "SELECT counted + added FROM directory.row_usage";
    private static final String LOG_ROWS = "SELECT count(*) FROM directory.change";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Random random = new Random(1);
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final Directory directory = newNode();
    private final Trash trash = new Trash(directory, runner);
    private final Spaces spaces = new Spaces(runner);
    private final Keys keys = new Keys(directory, runner);
    private final Buckets buckets = new Buckets(directory, runner);
    private final DeadProperties properties = new DeadProperties(directory);
    private final Annotations annotations = new Annotations(directory, runner);
    private long diskRoom = Long.MAX_VALUE;
    private Caller ada;

    @BeforeEach
    void createSpace() {
        UUID account = new Accounts(runner)
                .create(Accounts.Draft.person("ada", Optional.empty(), Optional.empty()), ADMIN).id();
        ada = new Caller("ada", "127.0.0.1/32", false, Optional.of(account), Optional.empty(), List.of());
        spaces.setQuota("ada", Optional.of(1_000L), ADMIN);
        buckets.create("ada", "bucket", ada);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Thorough
    @Test
    void refuses_a_copy_that_does_not_fit_before_it_writes() {
        long before = database.number("SELECT pg_database_size(current_database())");
        directory.put(path("0/" + noise(1_000)), ada, Precondition.NONE, draft(Map.of("a", noise(4_000))));

        int doublings = repeatUntilRefused(i -> {
            directory.copy(path(i + "/"), Optional.empty(), path((i + 1) + "/a/"), ada, Precondition.NONE, false);
            directory.move(path(i + "/"), path((i + 1) + "/b/"), ada, Precondition.NONE, false);
        });

        assertThat(doublings).isEqualTo(10);
        assertThat(database.number("SELECT last_value - (SELECT max(entry) FROM directory.entry) "
                + "FROM directory.entry_entry_seq")).as("entries that were rolled back").isLessThan(2);
        assertThat(database.number("SELECT pg_database_size(current_database())") - before).isLessThan(LIMIT);
    }

    @Thorough
    @Test
    void metadata_counts_by_its_text_even_if_postgresql_compresses_it() {
        directory.put(path("0/file"), ada, Precondition.NONE, draft(Map.of("a", "\1".repeat(4_000))));

        repeatUntilRefused(i -> {
            directory.copy(path(i + "/"), Optional.empty(), path((i + 1) + "/a/"), ada, Precondition.NONE, false);
            directory.move(path(i + "/"), path((i + 1) + "/b/"), ada, Precondition.NONE, false);
        });
        new RowCountJob(runner, Set::of).step(now);

        assertThat(database.number(BYTES))
                .isBetween(database.number("SELECT sum(length(metadata::text)) FROM directory.version"), LIMIT);
    }

    @Test
    void a_report_that_is_rolled_back_loses_no_earlier_change() {
        database.execute("""
                CREATE FUNCTION directory.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
                CREATE CONSTRAINT TRIGGER refuse AFTER UPDATE ON directory.row_usage INITIALLY DEFERRED
                    FOR EACH ROW EXECUTE FUNCTION directory.refuse()""");
        int written = 0;
        for (int i = 0; i < 40; i++) {
            written += catchThrowable(() -> put(noise(1_000))) == null ? 1 : 0;
        }
        database.execute("DROP FUNCTION directory.refuse CASCADE");

        put(noise(1_000));

        assertThat(database.number(BYTES)).isGreaterThan(written * 1_000L * RowUsage.NAME_COPIES);
    }

    @Test
    void rows_that_were_rolled_back_slow_down_only_their_writer() {
        Caller guest = guest(Right.values());
        FixedClient client = new FixedClient("127.0.0.1/32", "");
        assertRefused(() -> client.serve(() -> directory.change(Action.COPY, path("bucket/"), guest, change -> {
            change.rows().add(10_000_000);
            return null;
        })));

        assertThatThrownBy(() -> client.serve(() -> directory.createFolder(path("bucket/a/"), guest)))
                .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.problem()).isEqualTo(Problem.BUSY));
        client.serve(() -> put("bucket/b"));
    }

    @Thorough
    @Test
    void a_guest_gets_no_new_budget_from_each_new_address() {
        guest(Right.values());
        FixedClient client = new FixedClient("127.0.0.1/32", "");

        List<Throwable> refusals = IntStream.rangeClosed(1, 5)
                .mapToObj(host -> Caller.ofSubject("guest", "192.0.2." + host + "/32", "everybody"))
                .map(guest -> catchThrowable(() -> client.serve(() ->
                        directory.change(Action.COPY, path("bucket/"), guest, change -> {
                            change.rows().add(10_000_000);
                            return null;
                        })))).toList();

        assertThat(refusals).map(Problem.BUSY::matches).startsWith(false, false).contains(true);
        client.serve(() -> put("bucket/b"));
    }

    @Test
    void public_files_get_no_tags() {
        FilePath folder = FilePath.parse("public", "a/");
        directory.createFolder(folder, ROOT);

        assertThatThrownBy(() -> annotations.edit(folder, ROOT, (tags, attributes) -> tags.add("a")))
                .hasMessageContaining("public files have no tags");
    }

    @Test
    void an_edit_writes_no_row_for_a_tag_that_stays() {
        String versions = "SELECT xmin FROM directory.entry_tag";
        annotations.edit(path("bucket/"), ada, (tags, attributes) -> tags.addAll(List.of("stays", "goes")));
        List<String> before = database.texts(versions + " WHERE tag = 'stays'");

        annotations.edit(path("bucket/"), ada, (tags, attributes) -> tags.remove("goes"));

        assertThat(database.texts(versions)).isEqualTo(before);
    }

    @Test
    void renaming_a_tag_counts_the_rows_of_its_entries_as_written() {
        AtomicLong written = new AtomicLong();
        Directory watched = new Directory(runner, () -> null, () -> now, Duration.ZERO, () -> { },
                (change, action) -> written.set(change.rows().writtenBytes()),  // runs only in public spaces
                () -> Long.MAX_VALUE);
        IntStream.range(0, 10).forEach(i -> directory.createFolder(FilePath.parse("public", i + "/"), ROOT));
        annotations.createTag("public", "old", ROOT);
        database.execute("INSERT INTO directory.entry_tag (space, entry, tag) "
                + "SELECT space, entry, tag FROM directory.entry JOIN directory.tag USING (space)");

        new Annotations(watched, runner).renameTag("public", "old", "new", ROOT);

        assertThat(written.get()).isGreaterThan(10 * RowUsage.ROW_BYTES);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"account 00000000-0000-0000-0000-000000000001", "everybody", "address 192.0.2.1/32"})
    void a_space_gives_one_recipient_at_most_a_thousand_shares(String subject) {
        addShares(1_000, subject);
        Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        Rights see = new Rights(Set.of(Right.SEE));

        assertRefused(() -> shares.create(new Shares.Grant(path("bucket/"), see, Optional.empty()), subject, ada));
        shares.create(new Shares.Grant(path("bucket/1/"), see, Optional.empty()), subject, ada);
    }

    @Test
    void hifadhi_may_have_more_public_files_and_they_open_no_log() {
        addShares(1_001, "everybody");
        database.execute("UPDATE directory.space SET name = 'hifadhi' WHERE name = 'ada'");
        int space = (int) database.number("SELECT space FROM directory.space WHERE name = 'hifadhi'");
        Caller guest = new Caller("everybody", "192.0.2.1/32", false, Optional.empty(), Optional.empty(), List.of());

        runner.run(connection -> {
            Shares.requireFewEnough(connection, space, List.of("everybody"));
            assertThat(VisibleLog.of(connection, "hifadhi", guest)).isEmpty();
        });
    }

    @Test
    void refuses_a_copy_whose_properties_do_not_fit() {
        put("folder/file");
        properties.patch(path("folder/file"), ada, Precondition.NONE, Set.of(), Map.of("a", noise(15_000)),
                FileStat.NONE);
        setCounted(LIMIT - 10_000);

        assertRefused(new DavCopyOrMove(directory, ada, path("folder/"), path("copy/"), Optional.empty(),
                Precondition.NONE, Precondition.NONE)::copy);
    }

    @Thorough
    @Test
    void charges_each_kind_of_row_about_what_the_count_finds() {
        Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        Multiparts uploads = new Multiparts(directory, runner);
        Multipart.Settings settings =
                new Multipart.Settings(Label.NONE, Map.of("a", noise(1_000)), Map.of(), Optional.empty(), false);
        Multipart upload = uploads.start(KEY, ada, settings);
        buckets.setVersioning("ada", "bucket", ada, true);
        Map<String, IntConsumer> kinds = Map.of(
                "folders", i -> directory.createFolder(path(noise(200) + "/"), ada),
                "trash", i -> trash.add(put(noise(200)), ada, Precondition.NONE),
                "versions", i -> keys.put(KEY, ada, draft(Map.of("a", noise(500))),
                        new KeyAttributes(Map.of("b", noise(200)), Map.of()), Precondition.NONE),
                "markers", i -> deleteKey(new ObjectKey("ada", "bucket", noise(500)), Optional.empty()),
                "links", i -> shares.createLink(new Shares.Grant(path("bucket/"), new Rights(Set.of(Right.READ)),
                        Optional.empty()), Optional.empty(), Optional.empty(), ada),
                "properties", i -> properties.patch(put("p" + i), ada, Precondition.NONE, Set.of(),
                        Map.of("a", noise(2_000)), FileStat.NONE),
                "tags", i -> annotations.edit(put("t" + i), ada, (tags, attributes) -> {
                    tags.addAll(List.of(noise(9), noise(9)));
                    attributes.put("a", noise(1_000));
                }),
                "uploads", i -> uploads.start(KEY, ada, settings),
                "parts", i -> uploads.putPart(upload, ada, i + 1, draft(Map.of()), Map.of()));

        kinds.forEach((kind, add) -> {
            report();
            long before = count();
            IntStream.range(0, 5).forEach(add);
            report();
            long charged = database.number(BYTES) - before;

            assertThat((double) charged / (count() - before)).as(kind).isBetween(0.9, 1.5);
        });
    }

    @Thorough
    @Test
    void concurrent_writers_on_three_nodes_stop_near_the_limit() {
        List<Directory> nodes = List.of(newNode(), newNode(), newNode());
        long room = 500_000;
        setCounted(LIMIT - room);

        TestClient.concurrently(9, writer -> repeatUntilRefused(i ->
                nodes.get(writer % 3).createFolder(path(noise(1_000) + "/"), ada)));

        assertThat(count()).isBetween(room - STEP, room + 3 * 3 * STEP);
    }

    @Test
    void a_full_space_can_be_emptied_and_is_then_writable() {
        List.of("trashed", "deleted", "folder/file", "bucket/key").forEach(this::put);
        setCounted(LIMIT);
        assertRefused(() -> directory.requirePut(path("new"), ada, Precondition.NONE));

        Directory node = newNode();
        Trash itsTrash = new Trash(node, runner);
        itsTrash.add(path("trashed"), ada, Precondition.NONE);
        itsTrash.restore("ada", trash.items("ada", ada, 0, PageLimit.STREAMED).items().get(0).number(), ada);
        itsTrash.add(path("trashed"), ada, Precondition.NONE);
        itsTrash.delete("ada", trash.items("ada", ada, 0, PageLimit.STREAMED).items().get(0).number(), ada);
        node.delete(path("deleted"), ada, Precondition.NONE, false);
        node.delete(path("folder/"), ada, Precondition.NONE, true);
        new KeyDeletions(node).delete(List.of(new KeyDeletions.Deletion(KEY, Optional.empty(), Optional.empty())),
                ada);
        assertRefused(() -> node.createFolder(path("new/"), ada));

        count();
        assertThat(node.createFolder(path("new/"), ada)).isTrue();
    }

    @Thorough
    @Test
    void deletions_that_add_more_than_they_free_stop_at_twice_the_limit() {
        String folder = noise(1_000) + "/";
        put(folder + "file");
        buckets.setVersioning("ada", "bucket", ada, true);
        keys.put(KEY, ada, draft(Map.of()), NO_TAGS, Precondition.NONE);
        setCounted(2 * LIMIT);

        repeatUntilRefused(i -> deleteKey(KEY, Optional.empty()));
        assertRefused(() -> trash.add(path(folder + "file"), ada, Precondition.NONE));

        trash.add(path(folder), ada, Precondition.NONE);
        deleteKey(KEY, Optional.of(keys.find(KEY, Optional.empty(), ada).orElseThrow().id()));
    }

    @Test
    void a_recipient_that_floods_the_log_leaves_room_for_the_owner() {
        Caller guest = guest(Right.values());
        FilePath file = put("bucket/" + noise(1_000));
        FilePath renamed = path("bucket/" + noise(1_000));
        FilePath deleted = put("bucket/deleted");
        setCounted(LIMIT * 9 / 10 - 2 * STEP);

        repeatUntilRefused(i -> directory.move(i % 2 == 0 ? file : renamed, i % 2 == 0 ? renamed : file, guest,
                Precondition.NONE, false));

        assertThat(database.number(BYTES)).isLessThan(LIMIT * 9 / 10 + STEP);
        assertRefused(() -> directory.requirePut(path("bucket/new"), guest, Precondition.NONE));
        trash.add(deleted, guest, Precondition.NONE);
        setCounted(LIMIT * 95 / 100);
        directory.requirePut(path("bucket/own"), ada, Precondition.NONE);
        FilePath own = put("bucket/own");
        assertRefused(() -> trash.add(own, guest, Precondition.NONE));
    }

    @Test
    void one_link_that_floods_the_log_leaves_room_for_the_others() {
        Caller flooder = guest(Right.values());
        Caller other = Caller.ofSubject("link other", "127.0.0.1/32", "everybody");
        database.execute("""
                INSERT INTO directory.change (space, at, actor, client, action, path)
                SELECT space, at, name, client, 'move', repeat('x', 8000)
                  FROM (SELECT * FROM directory.change LIMIT 1) AS any_row,
                       (VALUES ('guest', 700), ('ada', 701)) AS actors (name, rows), generate_series(1, rows)""");
        count();
        report();

        assertRefused(() -> directory.createFolder(path("bucket/a/"), flooder));
        assertRefused(() -> directory.requirePut(path("bucket/b"), flooder, Precondition.NONE));
        directory.createFolder(path("bucket/c/"), other);
        put("bucket/d");
        spaces.setQuota("ada", Optional.of(2 * LIMIT), ADMIN);
        directory.createFolder(path("bucket/a/"), flooder);
    }

    @Test
    void ending_a_share_logs_no_long_path() {
        Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        shares.delete(shares.create(new Shares.Grant(put(noise(1_000)), new Rights(Set.of(Right.READ)),
                Optional.empty()), "everybody", ada).id(), ada);

        assertThat(database.number("SELECT length(path) FROM directory.change WHERE action = 'unshare'"))
                .isLessThan(400);
    }

    @Test
    void only_the_owner_may_copy_into_the_last_tenth() {
        Caller guest = guest(Right.values());
        FilePath folder = put("bucket/folder/file").parent();
        setCounted(LIMIT * 9 / 10 - 500);

        assertRefused(() -> directory.copy(folder, Optional.empty(), path("bucket/copy/"), guest, Precondition.NONE,
                false));
        directory.copy(folder, Optional.empty(), path("bucket/copy/"), ada, Precondition.NONE, false);
    }

    @Test
    void a_count_that_fails_does_not_hold_up_other_spaces() {
        database.execute("""
                INSERT INTO directory.row_usage (space, added) SELECT space, 0 FROM directory.space WHERE name = 'sos';
                UPDATE directory.row_usage SET added = 2000000;
                ALTER TABLE directory.row_usage ADD CONSTRAINT fails CHECK (added > 0)""");
        RowCountJob job = new RowCountJob(runner, Set::of);
        assertThatThrownBy(() -> job.step(now)).isInstanceOf(SqlFailure.class);
        assertThatThrownBy(() -> job.step(now)).isInstanceOf(SqlFailure.class);

        assertThat(job.step(now)).as("both spaces have had their turn").isPositive();
    }

    @Test
    void a_larger_quota_lifts_the_limit_at_once() {
        setCounted(LIMIT);
        repeatUntilRefused(i -> put(noise(1_000)));

        spaces.setQuota("ada", Optional.of(2_000_000_000L), ADMIN);

        put("fits");
        assertThat(spaces.usage("ada").rows().limit()).isEqualTo(2_000_000_000L);
    }

    @Test
    void a_million_small_files_fit_into_a_quota_of_two_gigabytes() {
        long before = count();
        IntStream.range(0, 100).forEach(i -> put("pictures/2026/holidays/IMG_" + (1_000 + i) + ".jpeg"));

        assertThat((count() - before) * 10_000).isLessThan(1_300_000_000L);
    }

    @Test
    void a_tight_space_loses_only_log_rows_older_than_thirty_days() {
        now = now.plusSeconds(1);
        put("younger");
        now = now.plus(Duration.ofDays(30));
        new FoldJob(runner).step(now);

        setCounted(LIMIT / 2);
        new RowCountJob(runner, Set::of).step(now);
        assertThat(database.number(LOG_ROWS)).isEqualTo(2);

        setCounted(LIMIT * 3 / 4);
        database.execute("UPDATE directory.space SET history_days = 31");
        new RowCountJob(runner, Set::of).step(now);
        assertThat(database.number(LOG_ROWS)).as("within the time of the history").isEqualTo(2);

        setCounted(LIMIT * 3 / 4);
        database.execute("UPDATE directory.space SET history_days = 7");
        new RowCountJob(runner, Set::of).step(now);
        assertThat(database.texts("SELECT path FROM directory.change")).containsExactly("younger");
    }

    @Test
    void a_change_that_changes_nothing_is_not_logged() {
        keys.put(KEY, ada, draft(Map.of()), NO_TAGS, Precondition.NONE);
        Runnable changes = () -> {
            directory.move(KEY.path(), KEY.path(), ada, Precondition.NONE, true);
            buckets.setVersioning("ada", "bucket", ada, true);
            keys.setTags(KEY, "null", ada, Map.of("a", "b"));
            properties.patch(KEY.path(), ada, Precondition.NONE, Set.of("c"), Map.of("a", "b"), FileStat.NONE);
            annotations.edit(KEY.path(), ada, (tags, attributes) -> attributes.put("a", "b"));
            annotations.createTag("ada", "b", ada);
            annotations.renameTag("ada", "b", "b", ada);
            annotations.deleteTag("ada", "c", ada);
        };
        changes.run();
        long rows = database.number(LOG_ROWS);

        changes.run();

        assertThat(database.number(LOG_ROWS)).isEqualTo(rows);
    }

    @Thorough
    @Test
    void on_a_full_disk_each_owner_writes_a_few_rows_and_can_still_delete() {
        diskRoom = 0;
        FilePath file = put("bucket/key");
        buckets.setVersioning("ada", "bucket", ada, true);
        Multiparts uploads = new Multiparts(directory, runner);
        Multipart.Settings settings = new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false);
        Multipart upload = uploads.start(KEY, ada, settings);

        assertThatThrownBy(() -> IntStream.range(0, 300).forEach(i -> directory.put(path("large" + i), ada,
                Precondition.NONE, draft(Map.of("a", noise(4_000)))))).matches(NO_FREE_SLOT::matches);

        assertThatThrownBy(() -> directory.requirePut(file, ada, Precondition.NONE)).matches(NO_FREE_SLOT::matches);
        assertThatThrownBy(() -> buckets.createWithObjectLock("ada", "locked", ada)).matches(NO_FREE_SLOT::matches);
        assertThatThrownBy(() -> uploads.start(KEY, ada, settings)).matches(NO_FREE_SLOT::matches);
        assertThatThrownBy(() -> deleteKey(KEY, Optional.empty())).matches(NO_FREE_SLOT::matches);
        uploads.abort("ada", upload.id(), ada);
        trash.addMoved(file, ada, Precondition.NONE);
        directory.createFolder(path("of another owner/"), ROOT);
        diskRoom = Long.MAX_VALUE;
        put("later");
    }

    @Test
    void on_a_full_disk_a_large_copy_to_another_space_does_not_begin() {
        directory.createFolder(path("large/" + ("x".repeat(40) + "/").repeat(90)), ada);
        directory.createFolder(path("large/" + ("y".repeat(40) + "/").repeat(90)), ada);
        put("small/file");
        FilePath copy = FilePath.parse("public", "copy/");
        diskRoom = 0;

        assertThatThrownBy(() -> directory.requireSource(path("large/"), copy, ada, Precondition.NONE, false))
                .matches(NO_FREE_SLOT::matches);
        directory.requireSource(path("small/"), copy, ada, Precondition.NONE, false);
    }

    @Test
    void on_a_full_disk_locks_that_are_released_again_use_the_allowance() {
        put("file");
        diskRoom = 0;
        Locks locks = new Locks(directory);
        Lock lock = new Lock(UUID.randomUUID(), path("file"), false, true, Lock.creator(ada),
                Optional.of("x".repeat(100_000)), Lock.MAX_TIMEOUT);

        assertThatThrownBy(() -> {
            for (int i = 0; i < 20; i++) {
                locks.create(lock, ada, Precondition.NONE);
                locks.release(lock.path(), ada, lock.token());
            }
        }).matches(NO_FREE_SLOT::matches);
    }

    @Test
    void on_a_full_disk_changes_that_fail_use_the_allowance() {
        diskRoom = 0;

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> directory.run(Action.COPY, path("a/"), ada, change -> {
                change.rows().addRewritten(2 << 20);
                throw new IllegalStateException("too deep");
            })).hasMessage("too deep");
        }

        assertThatThrownBy(() -> put("next")).matches(NO_FREE_SLOT::matches);
    }

    @Test
    void on_a_full_disk_changes_that_the_database_refuses_use_the_allowance() {
        diskRoom = 0;

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> directory.run(Action.COPY, path("a/"), ada, change -> {
                change.rows().addRewritten(2 << 20);
                Sql.run(change.connection(), "SELECT 1 / 0");
            })).isInstanceOf(SqlFailure.class);
        }

        assertThatThrownBy(() -> put("next")).matches(NO_FREE_SLOT::matches);
    }

    @Test
    void on_a_full_disk_a_refused_change_counts_once() {
        put("first");
        setCounted(LIMIT);
        diskRoom = 0;

        assertThatThrownBy(() -> directory.run(Action.COPY, path("a/"), ada, change -> change.rows().addText(900_000)))
                .matches(QUOTA_EXCEEDED::matches);

        setCounted(0);
        put("next");
    }

    @Test
    void on_a_full_disk_deletions_have_an_allowance_of_their_own() {
        diskRoom = 0;
        directory.run(Action.TRASH, path("a/"), ada, change -> change.rows().addRewritten(5 << 20));

        FilePath file = put("next");

        assertThatThrownBy(() -> trash.add(file, ada, Precondition.NONE)).matches(NO_FREE_SLOT::matches);
    }

    @Test
    void on_an_exhausted_disk_only_administrators_change_files() {
        FilePath file = put("file");
        diskRoom = Disk.EXHAUSTED;

        assertThatThrownBy(() -> trash.add(file, ada, Precondition.NONE)).matches(NO_FREE_SLOT::matches);
        assertThatThrownBy(() -> directory.admitWrite(ada, 1)).matches(NO_FREE_SLOT::matches);
        trash.add(file, ROOT, Precondition.NONE);
    }

    /** Shares the bucket with everybody, and returns a caller without an account. */
    private Caller guest(Right... rights) {
        new Shares(directory, runner, new MasterKey(new byte[32])).create(
                new Shares.Grant(path("bucket/"), new Rights(Set.of(rights)), Optional.empty()), "everybody", ada);
        return Caller.ofSubject("guest", "127.0.0.1/32", "everybody");
    }

    private Directory newNode() {
        return new Directory(runner, () -> SmallNetwork.SELF, () -> now, Duration.ZERO, () -> { },
                (change, action) -> { }, () -> diskRoom);
    }

    /** Stands for rows that would take long to write. */
    private void setCounted(long bytes) {
        database.execute("UPDATE directory.row_usage SET added = 0, counted = " + bytes);
    }

    /** Makes the node report what it has added up. */
    private void report() {
        directory.run(Action.WRITE, path(""), ada, change -> change.rows().add(0, "x".repeat((int) STEP)));
        database.execute("UPDATE directory.row_usage SET added = added - " + STEP);
    }

    private long count() {
        setCounted(LIMIT / 2);
        new RowCountJob(runner, Set::of).step(now);
        return database.number(BYTES);
    }

    /** Returns how often the change succeeded. */
    private static int repeatUntilRefused(IntConsumer change) {
        for (int i = 0; i < 500; i++) {
            try {
                change.accept(i);
            } catch (ProblemException e) {
                assertThat(e.problem()).as(e.detail()).isEqualTo(QUOTA_EXCEEDED);
                return i;
            }
        }
        throw new AssertionError("no change was refused");
    }

    private static void assertRefused(Runnable change) {
        assertThatThrownBy(change::run).matches(QUOTA_EXCEEDED::matches);
    }

    private void deleteKey(ObjectKey key, Optional<String> version) {
        new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(key, version, Optional.empty())), ada);
    }

    private FilePath put(String path) {
        directory.put(path(path), ada, Precondition.NONE, draft(Map.of()));
        return path(path);
    }

    private VersionDraft draft(Map<String, String> metadata) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "0".repeat(64), "0".repeat(128));
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), false);
        return new VersionDraft(directory.newPin(), new StoredObject(Digest.of(new byte[0]), 0, digests, Label.NONE),
                Optional.of(new PrivateContent(encoding, "0".repeat(32))), metadata);
    }

    /** Returns text that PostgreSQL cannot compress. */
    private String noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes).substring(0, length);
    }

    private static FilePath path(String path) {
        return FilePath.parse("ada", path);
    }

    private void addShares(int count, String subject) {
        database.execute("""
                WITH folders AS (
                    INSERT INTO directory.entry (space, parent, key, stored_at, created_at)
                    SELECT space, entry, number || '/', now(), now()
                      FROM directory.entry, generate_series(1, %d) AS number WHERE key = 'bucket/'
                    RETURNING space, entry),
                rights AS (
                    INSERT INTO directory.right
                           (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
                    SELECT space, entry, '%s', true, true, true, false, false, false FROM folders
                    RETURNING space, entry, subject)
                INSERT INTO directory.share (space, entry, subject, id, created_at)
                SELECT *, gen_random_uuid(), now() FROM rights""".formatted(count, subject));
    }
}
