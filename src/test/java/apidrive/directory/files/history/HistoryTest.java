package apidrive.directory.files.history;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.cluster.status.Capacity;
import apidrive.common.job.Background;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;
import apidrive.directory.Directories;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyAttributes;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.Rounds;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The history of a space with a quota of 1,000 bytes. Runs without a node, so contents are only rows. */
class HistoryTest {
    private static final Audit.Actor ADMIN = new Audit.Actor("test", null);
    private static final long QUOTA = 1_000;
    private static final long GB = 1_000_000_000;

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private Instant now = Instant.now().minus(Duration.ofDays(10));
    private Capacity drive = new Capacity(10_000, 10_000);
    private final Directory directory =
            Directories.unlimited(runner, () -> NodeId.LOWEST, () -> now, Duration.ofDays(2), () -> { });
    private final HistoryJob job = new HistoryJob(runner, Duration.ofDays(2), () -> Optional.of(drive));
    private final Trash trash = new Trash(directory, runner);
    private final Spaces spaces = new Spaces(runner);
    private final Buckets buckets = new Buckets(directory, runner);
    private final Keys keys = new Keys(directory, runner);
    private final Caller ada = person("ada");
    private final Caller app = appPassword();

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void keeps_any_number_of_versions_until_their_time_ends() {
        IntStream.rangeClosed(1, 20).forEach(size -> put("a", size));
        pass(Duration.ofDays(29));
        put("a", 21);
        assertThat(sizes("a")).hasSize(21);

        pass(Duration.ofDays(2));
        assertThat(sizes("a")).containsExactly(21L, 20L);
        pass(Duration.ofDays(400));
        assertThat(sizes("a")).containsExactly(21L);
    }

    @Test
    void expired_versions_stay_while_the_disk_is_exhausted() {
        put("a", 1);
        put("a", 2);
        runner.inTransaction(Ledger::fold);
        database.reportDiskRoom(Disk.EXHAUSTED);

        assertThatThrownBy(() -> job.step(now.plus(Duration.ofDays(31)))).matches(NO_FREE_SLOT::matches);
        assertThat(sizes("a")).hasSize(2);

        database.reportDiskRoom(0);
        pass(Duration.ofDays(31));
        assertThat(sizes("a")).containsExactly(2L);
    }

    @Test
    void saving_and_rotating_never_meet_the_quota_but_copies_and_restores_do() {
        for (int i = 0; i < 5; i++) {
            put("backup/a", 900 + i);
            assertThat(directory.requirePut(path("backup/a"), app, NONE)).isEqualTo(QUOTA);
            put("backup/a", 950 + i);
            trash.add(path("backup/"), app, NONE);
        }
        put("new/a", QUOTA);

        assertThatThrownBy(() -> put("b", 1)).matches(QUOTA_EXCEEDED::matches);
        assertThatThrownBy(this::restoreAll).matches(QUOTA_EXCEEDED::matches);
        assertThatThrownBy(() -> directory.copy(path("new/"), Optional.empty(), path("copy/"), app, NONE, false))
                .matches(QUOTA_EXCEEDED::matches);
    }

    @Test
    void ransomware_pushes_out_its_own_writes() {
        List<String> files = List.of("docs/a", "docs/b", "docs/c");
        files.forEach(file -> put(file, 300));
        pass(Duration.ofDays(1));
        files.forEach(file -> put(file, 300));  // equal bytes do not make a version young

        for (int round = 1; round <= 20; round++) {
            for (String file : files) {
                put(file, 300 + round);
            }
            pass(Duration.ofMinutes(3));
        }
        directory.move(path("docs/a"), path("docs/b"), app, NONE, true);
        assertThat(directory.delete(path("docs/"), app, NONE, true)).isFalse();
        pass(Duration.ofMinutes(3));

        assertThat(spaces.usage("ada").history().cutAt()).isPresent();
        restoreAll();
        assertThat(files).allSatisfy(file -> assertThat(sizes(file)).containsExactly(300L));
    }

    @Test
    void a_deleted_file_that_loses_its_last_version_reveals_no_draft_and_does_not_return_empty() {
        put("draft", 10);
        pass(Duration.ofDays(1));
        put("draft", 500);
        List.of(0, 400).forEach(size -> put("new", size));
        Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        shares.create(new Shares.Grant(path(""), Rights.ALL, Optional.empty()), "everybody", ada);
        shares.create(new Shares.Grant(path("draft"), new Rights(Set.of(Right.SEE)), Optional.empty()), "everybody",
                ada);
        List.of("draft", "new").forEach(file -> trash.add(path(file), app, NONE));
        put("large", 900);
        pass(Duration.ofHours(1));
        put("large", 1);

        pass(Duration.ofHours(1));

        assertThat(items()).hasSize(1);
        assertThat(database.number("SELECT count(*) FROM directory.share")).isOne();
        Caller guest = Caller.ofSubject("guest", ada.client(), "everybody");
        assertThatThrownBy(() -> trash.restore("ada", items().get(0), guest)).matches(FORBIDDEN::matches);
    }

    @Test
    void only_the_signed_in_owner_removes_history() {
        List.of(1, 2, 3).forEach(size -> put("a", size));
        put("b", 4);
        trash.add(path("b"), app, NONE);

        assertThatThrownBy(() -> directory.deleteVersion(path("a"), 1, app, NONE)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> trash.delete("ada", items().get(0), app)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> directory.deleteVersion(path("a"), 3, ada, NONE)).matches(MALFORMED::matches);
        directory.deleteVersion(path("a"), 2, ada, NONE);

        assertThat(sizes("a")).containsExactly(3L, 1L);
    }

    @Test
    void a_file_that_is_restored_after_it_was_chosen_stays() {
        put("folder/a", 5);
        trash.add(path("folder/"), app, NONE);
        int space = (int) database.number("SELECT space FROM directory.space WHERE name = 'ada'");
        HistoryCount count = new HistoryCount(space, now);
        runner.run(connection -> count.readPage(connection, now));
        List<History.Version> chosen = runner.inSnapshot(same -> count.versions(same, count.take(5), now, 9));
        restoreAll();

        runner.run(connection -> new HistoryRemoval(Duration.ZERO).cut(connection, space, chosen, now));

        assertThat(chosen).hasSize(1);
        assertThat(sizes("folder/a")).containsExactly(5L);
    }

    @Test
    void without_a_quota_the_budget_is_twice_the_largest_size() {
        spaces.setQuota("ada", Optional.empty(), ADMIN);
        for (int hours = 4; hours > 0; hours--) {
            put("a", hours * GB);
            now = now.plus(Duration.ofHours(hours));
        }
        put("a", 0);

        pass(Duration.ofHours(1));

        assertThat(spaces.usage("ada").history().budget()).isEqualTo(8 * GB);
        assertThat(sizes("a")).containsExactly(0L, 3 * GB, 4 * GB);
    }

    @Test
    void a_lower_quota_removes_no_history() {
        List.of(800, 700).forEach(size -> put("a", size));

        spaces.setQuota("ada", Optional.of(0L), ADMIN);
        pass(Duration.ofHours(1));

        assertThat(sizes("a")).containsExactly(700L, 800L);
    }

    @Test
    void a_full_drive_takes_from_the_space_with_the_most_history() {
        Caller bob = person("bob");
        List.of(250, 1).forEach(size -> directory.put(FilePath.parse("bob", "a"), bob, NONE, draft(size)));
        put("a", 400);
        pass(Duration.ofHours(1));
        List.of(300, 1).forEach(size -> put("a", size));
        drive = new Capacity(10_000, 0);
        pass(Duration.ofHours(1));
        assertThat(sizes("a")).as("the shortage has just begun").hasSize(3);

        pass(Duration.ofMinutes(5));
        pass(Duration.ofMinutes(5));

        assertThat(sizes("a")).containsExactly(1L, 400L);
        assertThat(spaces.usage("bob").history().versions()).isEqualTo(250);
    }

    @Test
    void s3_leaves_no_history_only_of_its_own_versions_in_its_own_buckets() {
        buckets.create("ada", "own", app);
        for (String bucket : List.of("own", "folder")) {
            put(bucket + "/a", 1);
            buckets.create("ada", bucket, app);
            List.of(1, 2, 3).forEach(size -> putKey(bucket + "/a", size));
            deleteKey(bucket + "/a", Optional.empty());
        }
        putKey("folder/moved/a", 4);
        directory.move(path("folder/moved/"), path("own/moved/"), app, NONE, false);
        putKey("own/moved/a", 5);
        restoreAll();
        spaces.configure("ada", new SpaceSettings(30, Optional.empty(), false, true, true), ada);
        List.of(1, 2).forEach(size -> putKey("own/b", size));

        assertThat(sizes("own/a")).containsExactly(1L);
        assertThat(sizes("folder/a")).containsExactly(3L, 2L, 1L);
        assertThat(sizes("own/moved/a")).containsExactly(5L, 4L);
        assertThat(sizes("own/b")).containsExactly(2L, 1L);
    }

    @Test
    void an_s3_writer_without_the_right_to_delete_always_leaves_history() {
        buckets.create("ada", "own", app);
        putKey("own/a", 1);
        new Shares(directory, runner, new MasterKey(new byte[32])).create(new Shares.Grant(path("own/"),
                new Rights(Set.of(Right.SEE, Right.CHANGE)), Optional.empty()), "everybody", ada);

        keys.put(key("own/a"), Caller.ofSubject("guest", ada.client(), "everybody"), draft(2),
                new KeyAttributes(Map.of(), Map.of()), NONE);

        assertThat(sizes("own/a")).containsExactly(2L, 1L);
    }

    @Test
    void versions_of_a_bucket_use_the_quota_until_they_are_deleted_into_the_history() {
        buckets.create("ada", "own", app);
        buckets.setVersioning("ada", "own", app, true);
        List<String> ids = Stream.of(100, 100, 300).map(size -> putKey("own/a", size)).toList();
        pass(Duration.ofDays(400));
        assertThat(spaces.usage("ada").used()).isEqualTo(500);

        deleteKey("own/a", Optional.of(ids.get(2)));

        assertThat(spaces.usage("ada").used()).isEqualTo(200);
        assertThat(keys.find(key("own/a"), Optional.empty(), app).map(KeyVersion::id)).contains(ids.get(1));
        assertThat(keys.find(key("own/a"), Optional.of(ids.get(2)), app)).isEmpty();
        assertThat(sizes("own/a")).containsExactly(100L, 300L, 100L);
    }

    @Test
    void the_ledger_equals_a_recount_after_any_operation() {
        Random random = new Random(1);
        for (int step = 0; step < Rounds.of(200, 400); step++) {
            try {
                changeAtRandom(random);
            } catch (ProblemException e) {
                assertThat(e.problem().status()).isIn(400, 404, 409, 507);
            }
            database.assertExactLedger();
        }
    }

    @Test
    void a_version_is_not_deleted_from_a_file_that_went_to_the_trash_meanwhile() {
        buckets.create("ada", "own", app);
        buckets.setVersioning("ada", "own", app, true);
        List.of("own/a", "own/a", "own/b").forEach(file -> put(file, 100));

        CompletableFuture<Void> deletion = directory.change(Action.TRASH, path("own/a"), ada, change -> {
            Trash.add(change, path("own/a"), NONE);
            CompletableFuture<Void> waiting =
                    Background.run(() -> directory.deleteVersion(path("own/a"), 1, ada, NONE));
            await().until(() -> database.lockWaiters() > 0);
            return waiting;
        });

        assertThatThrownBy(deletion::join).cause().matches(FILE_NOT_FOUND::matches);
        assertThat(database.usedBytes("ada")).isEqualTo(100);
        database.assertExactLedger();
    }

    private void changeAtRandom(Random random) {
        String bucket = "b" + random.nextInt(2);
        String file = bucket + "/" + random.nextInt(2) + "/" + random.nextInt(2);
        FilePath any = random.nextInt(3) == 0 ? path(file).parent() : path(file);
        FilePath target = path("b" + random.nextInt(2) + "/" + random.nextInt(2) + "/");
        buckets.create("ada", bucket, app);
        switch (random.nextInt(17)) {
            case 0, 1, 2 -> put(file, 30 * random.nextInt(4));
            case 3, 4, 5 -> putKey(file, 30 * random.nextInt(4));
            case 6 -> deleteKey(file, Optional.empty());
            case 7 -> deleteKey(file, keys.find(key(file), Optional.empty(), app).map(KeyVersion::id));
            case 8 -> deleteKey(file, Optional.of("null"));
            case 9 -> buckets.setVersioning("ada", "b0", app, random.nextBoolean());
            case 10 -> directory.move(any, target, app, NONE, true);
            case 11 -> directory.copy(any, Optional.empty(), target, app, NONE, true);
            case 12 -> directory.delete(any, random.nextBoolean() ? ada : app, NONE, true);
            case 13 -> directory.deleteVersion(path(file), 1, ada, NONE);
            case 14 -> restoreAll();
            case 15 -> items().stream().limit(1).forEach(item -> trash.delete("ada", item, ada));
            default -> pass(Duration.ofDays(3));
        }
    }

    /** Lets time pass, and the jobs run. */
    private void pass(Duration time) {
        now = now.plus(time);
        new TrashCleanupJob(runner, Duration.ofDays(2)).step(now);
        runner.inTransaction(Ledger::fold);
        job.step(now);
        job.step(now);
    }

    private List<Long> items() {
        return trash.items("ada", ada, 0, PageLimit.ofAnswer(100)).items().stream().map(Trash.Item::number).toList();
    }

    private void restoreAll() {
        items().forEach(item -> trash.restore("ada", item, app));
    }

    /** The sizes of a file's versions, the current one first. */
    private List<Long> sizes(String file) {
        return new Listing(runner).versions(path(file), ada, Integer.MAX_VALUE, PageLimit.ofAnswer(100)).items()
                .stream().map(one -> one.version().object().size()).toList();
    }

    private void put(String file, long size) {
        directory.put(path(file), app, NONE, draft(size));
    }

    private String putKey(String file, long size) {
        return keys.put(key(file), app, draft(size), new KeyAttributes(Map.of(), Map.of()), NONE).id();
    }

    private void deleteKey(String file, Optional<String> id) {
        new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(key(file), id, Optional.empty())), app);
    }

    /** Drafts of equal size have equal bytes. */
    private VersionDraft draft(long size) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "%064x".formatted(size), "0".repeat(128));
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), false);
        StoredObject object = new StoredObject(Digest.of(new byte[0]), size, digests, Label.NONE);
        return new VersionDraft(directory.newPin(), object,
                Optional.of(new PrivateContent(encoding, "0".repeat(32))), Map.of());
    }

    private Caller person(String name) {
        UUID account = new Accounts(runner)
                .create(Accounts.Draft.person(name, Optional.empty(), Optional.empty()), ADMIN).id();
        spaces.setQuota(name, Optional.of(QUOTA), ADMIN);
        return new Caller(name, "127.0.0.1/32", false, Optional.of(account), Optional.empty(), List.of());
    }

    private Caller appPassword() {
        UUID id = runner.inTransaction(connection -> Credentials.insert(connection, TokenText.random(),
                Credential.Draft.nodeToken("app", false))).id();
        database.execute("UPDATE directory.credential SET account = '%s'".formatted(ada.account().orElseThrow()));
        return new Caller("ada", ada.client(), false, ada.account(), Optional.empty(), List.of(), Set.of(),
                Optional.of(id), CredentialLimit.NONE, ada.owner(), Optional.empty(), Optional.empty());
    }

    private static ObjectKey key(String file) {
        return new ObjectKey("ada", file.split("/")[0], file.split("/", 2)[1]);
    }

    private static FilePath path(String path) {
        return FilePath.parse("ada", path);
    }
}
