package apidrive.piece.large;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.cluster.release.DeletionPause;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.directory.features.store.Piece;
import apidrive.drive.Pictures;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import com.google.common.primitives.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;

/** A drive whose large files are in a bucket of another drive. */
class ObjectStoreIT {
    private static final int MIB = 1 << 20;
    private static final byte[] LARGE = random(2 * LargePieceWriter.PART_BYTES + MIB + 77);
    private static final byte[] MEDIUM = random(MIB + 1);
    private static final String STORE = "/api/drive/storage/object-store";

    private static TestNode host;
    private static TestNode node;
    private static TestBucket bucket;

    private final String space = "p" + UUID.randomUUID().toString().substring(0, 8);
    private final TestS3 s3 = TestS3.on(node, space);
    private final TestClient files = s3.person().under(FILES + space + "/");

    @BeforeAll
    static void start() {
        host = TestNode.start();
        node = TestNode.start(Map.of("restore-window", "P2D"));
        bucket = new TestBucket(host);
        bucket.useAsObjectStore(node);
    }

    @AfterEach
    void checkSums() {
        node.directory().assertExactLedger();
        s3.close();
    }

    @AfterAll
    static void stop() {
        bucket.close();
        node.close();
        host.close();
    }

    @Test
    void a_large_file_is_one_encrypted_object_and_no_chunk() {
        files.put("large", LARGE).is(201);

        assertThat(keys()).hasSize(1);
        assertThat(object(keys().get(0))).hasSameSizeAs(LARGE).isNotEqualTo(LARGE);
        assertThat(chunks()).isZero();
        assertThat(files.get("large").bytes()).isEqualTo(LARGE);
        for (int from : new int[] {0, 65_535, MIB - 1, MIB, LargePieceWriter.PART_BYTES - 3, LARGE.length - 5}) {
            assertThat(files.get("large", "Range", "bytes=" + from + "-" + (from + 4)).bytes())
                    .isEqualTo(Arrays.copyOfRange(LARGE, from, from + 5));
        }
    }

    @Test
    void a_range_crosses_the_end_of_a_piece() {
        int copies = Piece.MAX_LARGE_BYTES / LARGE.length + 1;
        files.timeout(Duration.ofMinutes(5)).stream("PUT", "huge", new SequenceInputStream(Collections.enumeration(
                Stream.generate(() -> new ByteArrayInputStream(LARGE)).limit(copies).toList()))).is(201);

        int from = Piece.MAX_LARGE_BYTES - 10;
        assertThat(keys()).hasSize(2);
        assertThat(files.get("huge", "Range", "bytes=" + from + "-").bytes())
                .isEqualTo(Arrays.copyOfRange(LARGE, from % LARGE.length, LARGE.length));
    }

    @Test
    void small_and_public_files_stay_on_the_servers() {
        byte[] small = Arrays.copyOf(LARGE, MIB - 1);
        files.put("small", small).is(201);
        files.stream("PUT", "streamed", new ByteArrayInputStream(small)).is(201);
        List<String> before = bucket.objects();
        s3.person().put(FILES + "public/" + space, MEDIUM).is(201);

        assertThat(keys()).isEmpty();
        assertThat(before).containsAll(bucket.objects());
        assertThat(files.get("streamed").bytes()).isEqualTo(small);
    }

    @Test
    void a_compressed_file_of_unknown_length_goes_there_too() {
        s3.person().ok("PUT", "/api/drive/account/spaces/" + space, "IsCompressed", true);
        byte[] zeros = new byte[3 * MIB];
        files.stream("PUT", "zeros", new ByteArrayInputStream(zeros)).is(201);

        assertThat(object(keys().get(0))).hasSizeLessThan(MIB / 10);
        assertThat(chunks()).isZero();
        assertThat(files.get("zeros").bytes()).isEqualTo(zeros);
        assertThat(files.get("zeros", "Range", "bytes=2000000-2000009").bytes()).isEqualTo(new byte[10]);
    }

    @Test
    void a_picture_there_has_a_preview() {
        files.put("picture.png", Bytes.concat(Pictures.of("png", 8, 8), MEDIUM)).is(201);

        assertThat(keys()).hasSize(1);
        assertThat(files.get("picture.png?thumbnail=96").is(200).header("Content-Type")).startsWith("image/");
    }

    @Test
    void copies_moves_and_rewinds_write_no_new_bytes() {
        TestAccounts.createGroup(administrator(node), space + "-team", space);
        files.put("file", MEDIUM).is(201);
        String key = keys().get(0);
        Instant before = node.now();
        files.write("file", "overwritten");
        List<String> objects = bucket.objects();

        files.post("?rewind=" + before).is(200);
        await().until(() -> files.get("?rewind").one("IsFinished").equals("true"));
        files.ok("POST", "file?copy=copy");
        files.ok("POST", "copy?move=moved&space=" + space + "-team");
        files.delete("file").is(204);
        endRestoreWindow();

        assertThat(objects).containsAll(bucket.objects()).contains(key);
        assertThat(s3.person().get(FILES + space + "-team/moved").bytes()).isEqualTo(MEDIUM);
    }

    @Test
    void the_parts_of_s3_go_there_and_unused_ones_are_deleted() {
        S3Client client = s3.client();
        String name = s3.newBucket();
        String upload = client.createMultipartUpload(request -> request.bucket(name).key("parts")).uploadId();
        putPart(name, upload, 1, MEDIUM);
        List<String> replaced = keys();
        List<CompletedPart> parts = List.of(putPart(name, upload, 1, LARGE), putPart(name, upload, 2, MEDIUM));
        assertThat(chunks()).isZero();
        assertThat(status().number("MovedBytes")).as("of an unfinished upload").hasValue(0);

        client.completeMultipartUpload(request -> request.bucket(name).key("parts").uploadId(upload)
                .multipartUpload(all -> all.parts(parts)));
        endRestoreWindow();

        await().until(() -> !bucket.objects().contains(replaced.get(0)));
        assertThat(files.get(name + "/parts").bytes()).isEqualTo(Bytes.concat(LARGE, MEDIUM));
        assertThat(status().number("MovedBytes")).hasValue(LARGE.length + MEDIUM.length);
    }

    @Test
    void a_sync_app_sends_parts_with_a_checksum_and_names_another_space_at_the_end() {
        SyncApp app = SyncApp.invite(administrator(node), "app");
        String team = app.name() + "-team";
        TestAccounts.createGroup(administrator(node), team, app.name());
        String upload = "/remote.php/dav/uploads/" + app.name() + "/1/";
        app.client().call("MKCOL", upload, null).is(201);
        app.client().put(upload + "1", MEDIUM).is(201);
        app.client().put(upload + "2", "end").is(201);
        byte[] all = Bytes.concat(MEDIUM, "end".getBytes(UTF_8));

        app.client().call("MOVE", upload + ".file", null, "Destination", app.base() + team + "/file",
                "OC-Checksum", "SHA1:" + HexFormat.of().formatHex(Digest.begin("SHA-1").digest(all))).is(201);

        assertThat(app.browser().get(FILES + team + "/file").bytes()).isEqualTo(all);
        assertThat(keys(team)).hasSize(1);
    }

    @Test
    void deletes_an_object_after_the_restore_window_and_never_during_a_pause() {
        files.put("file", MEDIUM).is(201);
        String key = keys().get(0);
        files.delete("file").is(204);
        runDeletions();
        assertThat(keys()).containsExactly(key);

        DeletionPause pauses = new DeletionPause(new Database(node.directory().runner()));
        UUID pause = pauses.beginBackup(Duration.ofHours(1));
        endRestoreWindow();
        assertThat(keys()).as("a long backup needs the rows").containsExactly(key);
        assertThat(bucket.objects()).contains(key);

        pauses.end(pause);
        await().until(() -> !bucket.objects().contains(key));
    }

    @Test
    void an_upload_that_fails_leaves_neither_an_object_nor_parts() {
        removeUnfinishedUploads();
        InputStream broken = new SequenceInputStream(new ByteArrayInputStream(LARGE), new BulkInput() {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                await().until(() -> unfinishedUploads(bucket) == 1);
                throw new IOException("the laptop was closed");
            }
        });
        assertThatThrownBy(() -> files.stream("PUT", "broken", broken));

        await().until(() -> node.directory().number("""
                SELECT count(*) FROM directory.piece_deletion
                 WHERE due_at BETWEEN now() AND now() + interval '10 minutes'""") > 0);
        endRestoreWindow();

        await().until(() -> unfinishedUploads(bucket) == 0);
        assertThat(files.status("GET", "broken")).isEqualTo(404);
    }

    @Test
    void an_upload_whose_deletion_has_begun_is_not_committed() {
        removeUnfinishedUploads();
        InputStream late = new SequenceInputStream(new ByteArrayInputStream(LARGE), new BulkInput() {
            @Override
            protected int readSome(byte[] into, int offset, int length) {
                await().until(() -> unfinishedUploads(bucket) == 1);
                node.directory().execute("UPDATE directory.piece_deletion SET is_started = true");
                return -1;
            }
        });

        files.stream("PUT", "late", late).is(503);

        assertThat(files.status("GET", "late")).isEqualTo(404);
    }

    @Test
    void an_outage_gives_503_for_large_files_only() {
        files.put("large", MEDIUM).is(201);
        bucket.setDisabled(true);
        try {
            assertThat(files.get("large").is(503).text()).doesNotContain("127.0.0.1", "localhost");
            assertThat(files.put("other", MEDIUM).is(503).header("Retry-After")).isNotEmpty();
            files.head("large").is(200);
            files.put("small", random(100_000)).is(201);
            files.get("small").is(200);
        } finally {
            bucket.setDisabled(false);
        }

        await().until(() -> files.status("GET", "large") == 200);
        assertThat(damaged()).isZero();
    }

    @Test
    void a_changed_block_is_never_served_and_the_others_still_are() {
        files.put("file", LARGE).is(201);
        String key = keys().get(0);
        byte[] intact = object(key);
        byte[] changed = intact.clone();
        changed[3 * MIB + 5] ^= 1;
        putObject(key, changed);

        files.get("file", "Range", "bytes=" + 3 * MIB + "-" + 3 * MIB).is(503);
        files.get("file", "Range", "bytes=0-9").is(206);
        assertThat(damaged()).isOne();

        putObject(key, intact);
        awaitScrub(() -> damaged() == 0);
    }

    @Test
    void the_listing_finds_missing_objects_and_unknown_ones() {
        files.put("lost", MEDIUM).is(201);
        String lost = keys().get(0);
        files.put("kept", MEDIUM).is(201);
        bucket.s3().client().deleteObject(request -> request.bucket(bucket.name()).key(lost));
        UUID unknown = UUID.randomUUID();
        putObject(lost.substring(0, lost.indexOf('/') + 1) + unknown, MEDIUM);

        awaitScrub(() -> damaged() == 1);

        assertThat(node.directory().number("""
                SELECT count(*) FROM directory.piece_deletion
                 WHERE key = ? AND due_at > now() + interval '29 days'""", unknown)).isOne();
        assertThat(administrator(node).ok("GET", STORE).get("LacksPieces", Boolean.class)).contains(true);
        assertThat(administrator(node).json("POST", "/api/admin/fsck", "Part", "pieces").text())
                .contains(space + "/lost").doesNotContain("/kept");
        files.delete("lost").is(204);
    }

    @Test
    void existing_and_locked_files_move_there_and_back() {
        try (TestNode other = TestNode.start(); TestS3 ada = TestS3.on(other, "ada");
                TestBucket own = new TestBucket(host)) {
            TestClient admin = administrator(other);
            ada.client().createBucket(request -> request.bucket("vault").objectLockEnabledForBucket(true));
            ada.client().putObject(request -> request.bucket("vault").key("locked")
                    .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON), RequestBody.fromBytes(MEDIUM));
            ada.person().put(FILES + "ada/file", MEDIUM).is(201);
            ada.person().put(FILES + "ada/small", random(100_000)).is(201);
            Runnable read = () -> Stream.of("file", "vault/locked")
                    .forEach(name -> assertThat(ada.person().get(FILES + "ada/" + name).bytes()).isEqualTo(MEDIUM));

            own.useAsObjectStore(other);
            await().until(() -> admin.ok("GET", STORE).number("StoredBytes").orElseThrow() == 2L * MEDIUM.length);
            assertThat(admin.ok("GET", STORE).number("IncomingBytes")).hasValue(0);
            assertThat(own.objects()).hasSize(2);
            read.run();

            admin.delete(STORE).is(204);
            await().until(() -> admin.ok("GET", STORE).get("Store").isEmpty());
            assertThat(own.objects()).isEmpty();
            read.run();
            other.directory().assertExactLedger();
        }
    }

    @Test
    void a_space_may_keep_its_files_on_the_servers_and_change_its_mind() {
        String policy = "/api/drive/storage/spaces/" + space + "/policy";
        s3.person().ok("PUT", policy, "Location", "servers", "Copies", 1);
        files.put("file", MEDIUM).is(201);
        assertThat(keys()).isEmpty();

        s3.person().ok("PUT", policy, "Location", "object_store");
        await().until(() -> status().number("MovedBytes").orElseThrow() == MEDIUM.length);

        s3.person().ok("PUT", policy, "Location", "servers", "Copies", 1);
        await().until(() -> status().number("MovedBytes").orElseThrow() == 0);
        assertThat(keys()).as("its chunks were still there, so the servers get no pieces").hasSize(1);
        assertThat(files.get("file").bytes()).isEqualTo(MEDIUM);
    }

    @Test
    void refuses_another_bucket_that_lacks_the_files() {
        files.put("file", MEDIUM).is(201);
        try (TestBucket empty = new TestBucket(host)) {
            assertThatThrownBy(() -> empty.useAsObjectStore(node)).hasMessageContaining("not in this bucket");
            assertThat(empty.objects()).isEmpty();
        }
        files.get("file").is(200);
    }

    @Test
    void refuses_an_unfinished_copy_of_the_bucket_and_an_upload_to_the_former_one() throws Exception {
        try (TestNode drive = TestNode.start(); TestS3 ada = TestS3.on(drive, "ada");
                TestBucket former = new TestBucket(host); TestBucket next = new TestBucket(host)) {
            former.useAsObjectStore(drive);
            TestClient own = ada.person().under(FILES + "ada/");
            own.put("one", MEDIUM).is(201);
            own.put("two", MEDIUM).is(201);
            List<String> objects = former.objects();
            copyObject(objects.get(0), former, next);
            assertThatThrownBy(() -> next.useAsObjectStore(drive)).hasMessageContaining("not in this bucket");

            copyObject(objects.get(1), former, next);
            PipedOutputStream body = new PipedOutputStream();
            InputStream sent = new PipedInputStream(body, MIB);
            Future<Integer> late = Background.supply(() -> own.stream("PUT", "late", sent).status());
            body.write(LARGE);
            await().until(() -> unfinishedUploads(former) > 0);
            next.useAsObjectStore(drive);
            body.close();

            assertThat(late.get()).isEqualTo(503);
            assertThat(own.get("two").bytes()).isEqualTo(MEDIUM);
        }
    }

    @Test
    void a_part_with_a_wrong_digest_is_refused() {
        String digest = "sha-256=:" + Base64.getEncoder().encodeToString(Digest.of(MEDIUM).bytes()) + ":";

        files.call("PATCH", "file?upload=1", LARGE, "Upload-Offset", "0", "Content-Digest", digest).is(422);
        files.call("PATCH", "file?upload=1", MEDIUM, "Upload-Offset", "0", "Upload-Checksum", "sha1 AAAA").is(400);
        files.call("PATCH", "file?upload=1", MEDIUM, "Upload-Offset", "0", "Content-Digest", digest).is(204);
        files.delete("file?upload=1").is(204);
    }

    private CompletedPart putPart(String name, String upload, int number, byte[] data) {
        return CompletedPart.builder().partNumber(number).eTag(s3.client().uploadPart(request -> request.bucket(name)
                .key("parts").uploadId(upload).partNumber(number), RequestBody.fromBytes(data)).eTag()).build();
    }

    private Document status() {
        return s3.person().ok("GET", "/api/drive/storage/spaces/" + space);
    }

    private static void endRestoreWindow() {
        node.directory().execute("""
                UPDATE directory.piece_set SET due_at = now() - interval '1 hour' WHERE state = 'retired';
                UPDATE directory.piece_deletion SET due_at = now() - interval '1 hour'""");
        runDeletions();
    }

    /** Removes the uploads that other tests have left in the bucket. The node would take minutes for that. */
    private static void removeUnfinishedUploads() {
        await().until(() -> {
            endRestoreWindow();
            return unfinishedUploads(bucket) == 0;
        });
    }

    /** Waits for a whole step that began after the call. */
    private static void runDeletions() {
        LongSupplier steps = () -> node.jobs().statuses().stream().filter(job -> job.name().equals("piece-deletion"))
                .findFirst().orElseThrow().steps();
        long before = steps.getAsLong();
        await().until(() -> node.jobs().runNow("piece-deletion") && steps.getAsLong() > before + 1);
    }

    private static void awaitScrub(Callable<Boolean> condition) {
        await().until(() -> {
            node.directory().execute("UPDATE directory.store SET recheck = 'due' WHERE kind = 'object_store'");
            return node.jobs().runNow("object-store-scrub") && condition.call();
        });
    }

    private static int unfinishedUploads(TestBucket in) {
        return in.s3().client().listMultipartUploads(request -> request.bucket(in.name())).uploads().size();
    }

    private static byte[] object(String key) {
        return bucket.s3().client().getObjectAsBytes(request -> request.bucket(bucket.name()).key(key)).asByteArray();
    }

    private static void copyObject(String key, TestBucket from, TestBucket to) {
        to.s3().client().putObject(request -> request.bucket(to.name()).key(key), RequestBody.fromBytes(
                from.s3().client().getObjectAsBytes(request -> request.bucket(from.name()).key(key)).asByteArray()));
    }

    private static void putObject(String key, byte[] data) {
        bucket.s3().client().putObject(request -> request.bucket(bucket.name()).key(key), RequestBody.fromBytes(data));
    }

    private long damaged() {
        return node.directory().number("""
                SELECT count(*) FROM directory.piece JOIN directory.space USING (space)
                 WHERE name = ? AND is_damaged""", space);
    }

    private List<String> keys() {
        return keys(space);
    }

    private static List<String> keys(String name) {
        return node.directory().texts("""
                SELECT 'apidrive-' || store || '/' || key FROM directory.piece JOIN directory.space USING (space)
                 WHERE name = '%s' ORDER BY stripe""".formatted(name));
    }

    private long chunks() {
        return node.database().number("""
                SELECT count(*) FROM apidrive.pin WHERE pin IN (
                       SELECT content FROM directory.content JOIN directory.space USING (space) WHERE name = '%1$s'
                        UNION ALL
                       SELECT pin FROM directory.part JOIN directory.space USING (space) WHERE name = '%1$s')"""
                .formatted(space));
    }
}
