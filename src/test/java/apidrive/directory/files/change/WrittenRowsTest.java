package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.log.VisibleLog;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyAttributes;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes write rows: those that change nothing, shares, and those on a full disk. Runs without a node. */
class WrittenRowsTest {
    private static final Audit.Actor ADMIN = new Audit.Actor("test", null);
    private static final Caller ROOT =
            new Caller("root", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final ObjectKey KEY = new ObjectKey("ada", "bucket", "key");
    private static final KeyAttributes NO_TAGS = new KeyAttributes(Map.of(), Map.of());
    private static final String LOG_ROWS = "SELECT count(*) FROM directory.change";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Instant now = Instant.parse("2026-01-01T12:00:00Z");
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

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"account 00000000-0000-0000-0000-000000000001", "everybody", "address 192.0.2.1/32"})
    void a_space_gives_one_recipient_at_most_5000_shares(String subject) {
        addShares(5_000, subject);
        Shares shares = new Shares(directory, runner, new MasterKey(new byte[32]));
        Rights see = new Rights(Set.of(Right.SEE));

        assertRefused(() -> shares.create(new Shares.Grant(path("bucket/"), see, Optional.empty()), subject, ada));
        shares.create(new Shares.Grant(path("bucket/1/"), see, Optional.empty()), subject, ada);
    }

    @Test
    void hifadhi_may_have_more_public_files_and_they_open_no_log() {
        addShares(5_001, "everybody");
        database.execute("UPDATE directory.space SET name = 'hifadhi' WHERE name = 'ada'");
        int space = (int) database.number("SELECT space FROM directory.space WHERE name = 'hifadhi'");
        Caller guest = new Caller("everybody", "192.0.2.1/32", false, Optional.empty(), Optional.empty(), List.of());

        runner.run(connection -> {
            Shares.requireFewEnough(connection, space, List.of("everybody"));
            assertThat(VisibleLog.of(connection, "hifadhi", guest)).isEmpty();
        });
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

    @Test
    void on_a_full_disk_only_deleting_and_administration_work() {
        FilePath file = put("bucket/file");
        put("bucket/key");
        Multiparts uploads = new Multiparts(directory, runner);
        Multipart.Settings settings = new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false);
        Multipart upload = uploads.start(KEY, ada, settings);
        diskRoom = 0;

        assertThat(List.<ThrowingCallable>of(() -> put("new"),
                () -> directory.requirePut(file, ada, Precondition.NONE),
                () -> directory.createFolder(path("folder/"), ada), () -> uploads.start(KEY, ada, settings),
                () -> directory.copy(file, Optional.empty(), path("copy"), ada, Precondition.NONE, false)))
                .allSatisfy(change -> assertThatThrownBy(change).matches(NO_FREE_SLOT::matches));
        uploads.abort("ada", upload.id(), ada);
        deleteKey(KEY, Optional.empty());
        trash.add(file, ada, Precondition.NONE);
        trash.delete("ada", database.number("SELECT max(entry) FROM directory.trash"), ada);
        directory.createFolder(path("of the administrator/"), ROOT);

        diskRoom = 1;
        put("later");
    }

    @Test
    void on_an_exhausted_disk_only_administrators_change_files() {
        FilePath file = put("file");
        diskRoom = Disk.EXHAUSTED;

        assertThatThrownBy(() -> trash.add(file, ada, Precondition.NONE)).matches(NO_FREE_SLOT::matches);
        trash.add(file, ROOT, Precondition.NONE);
    }

    private Directory newNode() {
        return new Directory(runner, () -> SmallNetwork.SELF, () -> now, Duration.ZERO, () -> { },
                (connection, owner) -> { }, () -> diskRoom);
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
