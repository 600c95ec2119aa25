package apidrive.directory.protocols.multipart;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.testing.TestClient.concurrently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.cluster.release.PostgresDirectoryPins;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.Directories;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.content.Contents;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.people.account.SpaceDeletion;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which pins multipart uploads release, and which bytes they count. Runs without a node. */
public class MultipartsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant TOMORROW = NOON.plus(Duration.ofDays(1));
    private static final Duration RESTORE_WINDOW = Duration.ofDays(2);
    private static final Caller CALLER =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final ObjectKey KEY = new ObjectKey("ada", "bucket", "file");
    private static final int QUOTA = 1_000;
    private static final int ROUNDS = 10;

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private Instant now = NOON;
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, () -> now, RESTORE_WINDOW, () -> { });
    private final Multiparts uploads = new Multiparts(directory, runner);
    private final MultipartCleanupJob cleanup = new MultipartCleanupJob(runner, RESTORE_WINDOW);
    private final Spaces spaces = new Spaces(runner);

    @BeforeEach
    void createBucket() {
        UUID account = UUID.randomUUID();
        database.execute("""
                INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
                VALUES ('%s', 'ada', 'Ada', false, false)""".formatted(account));
        runner.inTransaction(connection -> {
            Spaces.create(connection, "ada", account);
            return null;
        });
        setQuota();
        directory.createFolder(KEY.path().parent(), CALLER);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void releases_only_the_replaced_and_the_unlisted_parts() {
        Multipart upload = start();
        Multipart.Part replaced = put(upload, 1, 1);
        Multipart.Part first = put(upload, 1, 10);
        Multipart.Part unlisted = put(upload, 2, 100);

        complete(upload, first, put(upload, 3, 20));
        cleanup.step(TOMORROW);

        assertThat(released()).containsOnly(replaced.pin(), unlisted.pin());
        assertThat(used()).isEqualTo(30);
    }

    @Test
    void an_expired_upload_stays_while_the_disk_is_exhausted() {
        Multipart.Part part = put(start(), 1, 10);
        database.reportDiskRoom(Disk.EXHAUSTED);

        assertThatThrownBy(() -> cleanup.step(TOMORROW)).matches(NO_FREE_SLOT::matches);
        assertThat(released()).isEmpty();

        database.reportDiskRoom(0);
        cleanup.step(TOMORROW);
        assertThat(released()).containsOnly(part.pin());
    }

    @Test
    void keeps_the_parts_until_the_last_copy_is_deleted() {
        Multipart upload = start();
        Multipart.Part part = put(upload, 1, 10);
        complete(upload, part);
        FilePath copy = FilePath.parse("ada", "copy");
        directory.copy(KEY.path(), Optional.empty(), copy, CALLER, Precondition.NONE, false);

        delete(KEY.path());
        assertThat(released()).isEmpty();
        delete(copy);

        assertThat(released()).hasSize(2).contains(part.pin());
        assertThat(used()).isZero();
    }

    @Test
    void does_not_complete_with_a_part_that_was_replaced() {
        Multipart upload = start();
        Multipart.Part replaced = put(upload, 1, 10);
        Multipart.Part current = put(upload, 1, 10);

        assertThat(complete(upload, replaced)).isEmpty();

        assertThat(released()).hasSize(2).doesNotContain(current.pin());
        assertThat(complete(upload, current)).isPresent();
    }

    @Test
    void a_part_is_either_in_the_file_or_released_after_a_race() {
        List<Consumer<Multipart>> rivals = List.of(upload -> uploads.abort("ada", upload.id(), CALLER),
                _ -> cleanup.step(TOMORROW), upload -> put(upload, 1, 0));
        for (int round = 0; round < ROUNDS * rivals.size(); round++) {
            Multipart upload = start();
            Multipart.Part part = put(upload, 1, 10);
            Consumer<Multipart> rival = rivals.get(round % rivals.size());

            race(() -> complete(upload, part), () -> complete(upload, part), () -> rival.accept(upload));

            long files = database.number("SELECT count(*) FROM directory.version");
            assertThat(files).isEqualTo(released().contains(part.pin()) ? 0 : 1);
            assertThat(used()).isEqualTo(10 * files);
            cleanup.step(TOMORROW);
            if (files == 1) {
                delete(KEY.path());
            }
        }
    }

    @Test
    void a_complete_upload_cannot_be_changed_or_aborted() {
        Multipart upload = start();
        complete(upload, put(upload, 1, 10));

        assertThatThrownBy(() -> put(upload, 1, 5)).hasMessageContaining("complete");
        assertThatThrownBy(() -> uploads.abort("ada", upload.id(), CALLER)).hasMessageContaining("complete");
        assertThat(released()).isEmpty();
    }

    @Test
    void an_upload_ends_a_day_after_its_last_part() {
        Multipart upload = start();
        now = NOON.plusSeconds(1);
        Multipart.Part part = put(upload, 1, 10);

        cleanup.step(TOMORROW);
        assertThat(released()).isEmpty();
        cleanup.step(TOMORROW.plusSeconds(1));

        assertThat(released()).containsOnly(part.pin());
        assertThat(used()).isZero();
    }

    @Test
    void parts_count_against_the_quota_exactly_once() {
        Multipart upload = start();
        Multipart.Part part = put(upload, 1, QUOTA);
        setQuota();  // counts all bytes again

        assertThatThrownBy(() -> put(upload, 2, 1)).hasMessageContaining("quota");
        assertThat(List.of(uploads.room(upload, CALLER, 1), uploads.room(upload, CALLER, 2)))
                .containsExactly((long) QUOTA, 0L);
        complete(upload, part);
        setQuota();
        assertThat(used()).isEqualTo(QUOTA);
    }

    @Test
    void an_upload_can_replace_a_file_that_fills_the_quota() {
        for (int size : List.of(QUOTA, QUOTA - 1)) {
            Multipart upload = start();
            assertThat(uploads.room(upload, CALLER, 1)).isEqualTo(QUOTA);
            complete(upload, put(upload, 1, size));
        }

        assertThat(spaces.usage("ada").uploads()).isZero();
    }

    @Test
    void the_pin_collector_and_fsck_know_all_parts() {
        Multipart upload = start();
        Multipart.Part ofFile = put(upload, 1, 10);
        complete(upload, ofFile);
        UUID unknown = directory.newPin();
        List<UUID> pins = List.of(ofFile.pin(), put(start(), 1, 10).pin(), unknown);

        new PostgresDirectoryPins(runner).released(pins);

        assertThat(database.texts("SELECT pin::text FROM directory.unknown_pin")).containsOnly(unknown.toString());
        Contents contents = new Contents(runner);
        assertThat(contents.after(new UUID(0, 0), 10)).map(object -> contents.name(object.pin()))
                .containsExactlyInAnyOrder("ada/bucket/file", "ada/bucket/file",
                        "ada/bucket/file (an unfinished upload)");
    }

    @Test
    void deleting_the_bucket_ends_its_uploads() {
        Multipart.Part part = put(start(), 1, 10);

        new Buckets(directory, runner).delete("ada", "bucket", CALLER);
        cleanup.step(NOON);

        assertThat(released()).containsOnly(part.pin());
    }

    @Test
    void deleting_a_bucket_again_rewrites_no_expired_upload() {
        start();
        Buckets buckets = new Buckets(directory, runner);
        buckets.delete("ada", "bucket", CALLER);
        List<String> written = database.texts("SELECT xmin::text FROM directory.multipart_upload");

        buckets.create("ada", "bucket", CALLER);
        buckets.delete("ada", "bucket", CALLER);

        assertThat(database.texts("SELECT xmin::text FROM directory.multipart_upload")).isEqualTo(written);
    }

    @Test
    void spaces_take_turns_when_their_uploads_expire() {
        Stream.generate(this::start).limit(4).toList();
        database.execute("""
                UPDATE directory.multipart_upload SET ends_at = ends_at + interval '1 s',
                       space = (SELECT space FROM directory.space WHERE name = 'sos')
                 WHERE upload = '%s'""".formatted(start().id()));

        cleanup.step(TOMORROW.plusSeconds(1));
        cleanup.step(TOMORROW.plusSeconds(1));

        assertThat(database.texts("SELECT name FROM directory.multipart_upload JOIN directory.space USING (space)"))
                .containsExactly("ada", "ada", "ada");
    }

    @Test
    void deleting_the_space_releases_its_unfinished_uploads() {
        Multipart.Part part = put(start(), 1, 10);
        delete(KEY.path().parent());

        runner.inTransaction(connection -> {
            SpaceDeletion.delete(connection, "ada");
            return null;
        });

        assertThat(released()).containsOnly(part.pin());
    }

    private static void race(Runnable... changes) {
        concurrently(changes.length, index -> {
            try {
                changes[index].run();
            } catch (ProblemException e) {
                assertThat(e.problem()).isEqualTo(Problem.UPLOAD_NOT_FOUND);
            }
            return index;
        });
    }

    private Multipart start() {
        return uploads.start(KEY, CALLER,
                new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false));
    }

    private Multipart.Part put(Multipart upload, int number, long size) {
        return uploads.putPart(upload, CALLER, number, draft(directory, size, Optional.empty()), Map.of());
    }

    private Optional<Multipart.Result> complete(Multipart upload, Multipart.Part... parts) {
        VersionDraft list =
                draft(directory, Stream.of(parts).mapToLong(Multipart.Part::size).sum(), Optional.of("tag-1"));
        return uploads.complete(new Multiparts.WithParts(upload, List.of(parts)), CALLER, list, Map.of(),
                Precondition.NONE);
    }

    public static VersionDraft draft(Directory directory, long size, Optional<String> tag) {
        ObjectDigests digests = new ObjectDigests("0".repeat(40), "0".repeat(64), "0".repeat(128));
        return new VersionDraft(directory.newPin(),
                new StoredObject(Digest.of(new byte[1]), size, digests, Label.NONE),
                Optional.of(new PrivateContent(new ContentEncoding(ContentKey.random(), false),
                        tag.orElse("0".repeat(32)))),
                Map.of());
    }

    private void delete(FilePath path) {
        directory.delete(path, CALLER, Precondition.NONE, false);
    }

    private void setQuota() {
        spaces.setQuota("ada", Optional.of((long) QUOTA), new Audit.Actor(CALLER.name(), CALLER.client()));
    }

    /** Returns the counter of the quota, after comparing it with the sum of all rows. */
    private long used() {
        database.assertExactLedger();
        return spaces.usage("ada").used() + spaces.usage("ada").uploads();
    }

    private List<UUID> released() {
        return database.texts("SELECT pin::text FROM directory.pending_release").stream().map(UUID::fromString)
                .toList();
    }
}
