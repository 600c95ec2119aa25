package apidrive.backup.restore;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.backup.Console;
import apidrive.backup.TestBackups;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.NodeConfig;
import apidrive.directory.features.store.Piece;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import com.google.common.primitives.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Each test backs up a drive whose large files are in a bucket, and gets them back in another way. */
class ObjectStoreBackupIT {
    private static final int MIB = 1 << 20;
    private static final byte[] WHOLE = random(9 * MIB + 77);
    private static final byte[] PART = random(5 * MIB);
    private static final byte[] LAST_PART = random(MIB + 1);
    private static final Map<String, byte[]> CURRENT = Map.of("whole", WHOLE, "small", random(100_000),
            "bucket/joined", Bytes.concat(PART, LAST_PART));
    private static final Map<String, String> FEW_SLOTS = Map.of("slots", "100");

    private static TestNode host;

    private final StringWriter output = new StringWriter();
    private final Console console = new Console(new PrintWriter(output), new PrintWriter(output), true);
    private final TestDatabase original = TestDatabase.withPartitions();
    private final TestDatabase restored = TestDatabase.empty();
    private final TestBucket bucket = new TestBucket(host);

    @TempDir
    private Path folder;
    private Path backup;
    private TestNode node;
    private TestS3 ada;
    private String password;

    @BeforeAll
    static void startHost() {
        host = TestNode.start();
    }

    @BeforeEach
    void fillDrive() throws IOException {
        backup = Files.createDirectory(folder.resolve("backup"));
        node = TestNode.start(original, Map.of("backup-folders", backup.toString()));
        bucket.useAsObjectStore(node);
        ada = TestS3.on(node, "ada");
        password = TestAccounts.appPassword(ada.person());
        Stream.of("whole", "small").forEach(name -> ada.person().put(FILES + "ada/" + name, CURRENT.get(name)).ok());
        ada.client().createBucket(request -> request.bucket("bucket"));
        String upload = beginUpload("joined");
        List<CompletedPart> parts =
                List.of(putPart("joined", upload, 1, PART), putPart("joined", upload, 2, LAST_PART));
        ada.client().completeMultipartUpload(request -> request.bucket("bucket").key("joined").uploadId(upload)
                .multipartUpload(all -> all.parts(parts)));
        putPart("unfinished", beginUpload("unfinished"), 1, LAST_PART);
        assertThat(bucket.objects()).hasSize(4);
    }

    @AfterEach
    void removeDrives() {
        stop();
        ada.close();
        bucket.close();
        original.close();
        restored.close();
    }

    @AfterAll
    static void stopHost() {
        host.close();
    }

    @Test
    void exports_from_the_databases_and_the_bucket_despite_a_recorded_outage() throws IOException {
        stop();
        original.execute("UPDATE directory.store SET failing_since = now(), error = 'down'");

        assertThat(export(Map.of()).fromDatabases(List.of())).as("%s", output).isTrue();

        assertExported();
    }

    @Test
    void an_export_names_what_it_cannot_read_and_changes_no_row() throws IOException {
        stop();
        deleteObject(keyOf(WHOLE));

        assertThat(export(Map.of("master-key-file", "missing")).fromDatabases(List.of())).isFalse();
        assertThat(output.toString()).contains("not exported: bucket/joined", "--master-key-file");
        assertThat(export(Map.of()).fromDatabases(List.of())).isFalse();

        assertThat(folder.resolve("export/bucket/joined")).hasBinaryContent(CURRENT.get("bucket/joined"));
        assertThat(folder.resolve("export/whole")).doesNotExist();
        assertThat(original.number("SELECT count(*) FROM directory.piece WHERE is_damaged")).isZero();
    }

    @Test
    void exports_and_brings_back_files_that_only_the_backup_has() throws IOException {
        backUp();
        bucket.objects().forEach(this::deleteObject);
        TestClient admin = adminSession(node);

        admin.ok("POST", "restore-points/1/restores", "Path", "ada/");
        await().until(() -> !admin.ok("GET", "restore-points/restores").documents("Restores").get(0)
                .get("IsRunning", Boolean.class).orElseThrow());
        CURRENT.forEach((name, bytes) ->
                assertThat(ada.person().get(FILES + "ada/ada/" + name).bytes()).as(name).isEqualTo(bytes));

        bucket.setDisabled(true);
        assertThat(export(Map.of()).fromBackup(BackupLocation.of(backup), Optional.empty())).isTrue();
        assertExported();
    }

    @Test
    void keeps_what_the_bucket_has_and_writes_the_rest_without_slots() throws Exception {
        backUp();
        ada.person().put(FILES + "ada/later", random(MIB + 2)).is(201);
        stop();
        List<String> objects = bucket.objects();
        String kept = keyOf(PART);
        Instant keptAt = modifiedAt(kept);
        deleteObject(keyOf(WHOLE));
        original.texts("SELECT 'apidrive-' || store || '/' || key FROM directory.piece WHERE size = ?",
                LAST_PART.length).forEach(this::deleteObject);

        try (LogRecorder log = new LogRecorder()) {
            assertThat(restore(FEW_SLOTS, Mode.NORMAL)).as("%s", output).isEqualTo(ExitCode.DONE);
            assertThat(log.lines()).noneMatch(line -> line.contains("has lost or changed"));
        }

        assertThat(output.toString()).containsPattern("Stored [\\d.]+ MB");
        assertThat(bucket.objects()).isEqualTo(objects);
        assertThat(modifiedAt(kept)).isEqualTo(keptAt);
        assertThat(restored.number("SELECT count(*) FROM directory.piece WHERE NOT is_damaged")).isEqualTo(4);
        assertThat(restored.number("SELECT count(*) FROM apidrive.chunk")).isLessThan(10);
        assertHasEverything(_ -> await().until(() -> restored.number(
                "SELECT count(*) FROM directory.piece_deletion WHERE due_at > now() + interval '29 days'") == 1));
        assertThat(bucket.objects()).as("a later backup needs the later file").isEqualTo(objects);
    }

    @Thorough
    @Test
    void fills_an_empty_bucket_with_a_file_of_several_pieces() throws Exception {
        int copies = Piece.MAX_LARGE_BYTES / WHOLE.length + 1;
        SequenceInputStream huge = new SequenceInputStream(Collections.enumeration(
                Stream.generate(() -> new ByteArrayInputStream(WHOLE)).limit(copies).toList()));
        ada.person().timeout(Duration.ofMinutes(5)).stream("PUT", FILES + "ada/huge", huge).is(201);
        backUp();
        stop();
        bucket.objects().forEach(this::deleteObject);

        assertThat(restore(FEW_SLOTS, Mode.NORMAL)).as("%s", output).isEqualTo(ExitCode.DONE);

        int from = Piece.MAX_LARGE_BYTES - 10;
        assertHasEverything(person -> assertThat(person.get(FILES + "ada/huge", "Range", "bytes=" + from + "-")
                .bytes()).isEqualTo(Arrays.copyOfRange(WHOLE, from % WHOLE.length, WHOLE.length)));
    }

    @Test
    void waits_for_a_bucket_that_is_gone_until_it_may_use_the_servers() throws Exception {
        backUp();
        stop();
        bucket.setDisabled(true);

        assertThatThrownBy(() -> restore(Map.of(), Mode.NORMAL)).hasMessageContaining("--onto-servers");
        assertThatThrownBy(() -> restore(FEW_SLOTS, Mode.ONTO_SERVERS)).hasMessageContaining("slots");
        restored.execute("UPDATE directory.backup_restore SET items = 100");  // as after a run that skipped them
        assertThat(restore(Map.of(), Mode.ONTO_SERVERS)).as("%s", output).isEqualTo(ExitCode.DONE);

        assertHasEverything(person -> person.put(FILES + "ada/new", WHOLE).is(201));
    }

    @Test
    void fills_the_bucket_that_the_settings_name_but_not_in_a_rehearsal() throws Exception {
        backUp();
        stop();
        bucket.setDisabled(true);
        try (TestBucket other = new TestBucket(host)) {
            Map<String, String> settings = Map.of("object-store-url", other.url(), "object-store-bucket", other.name(),
                    "object-store-access-key", other.s3().key().accessKeyId(),
                    "object-store-secret-key", other.s3().key().secretAccessKey());

            assertThatThrownBy(() -> restore(settings, Mode.REHEARSAL)).isInstanceOf(CommandFailure.class);
            assertThat(restore(settings, Mode.NORMAL)).as("%s", output).isEqualTo(ExitCode.DONE);

            assertThat(other.objects()).hasSize(4);
            try (TestNode started = TestNode.start(restored, settings)) {
                await().untilAsserted(() -> assertThat(
                        TestClient.of(started).basic(password).get(FILES + "ada/whole").bytes()).isEqualTo(WHOLE));
            }
        }
    }

    @Test
    void a_rehearsal_and_its_drive_never_call_the_bucket() throws Exception {
        backUp();
        stop();
        deleteObject(keyOf(WHOLE));
        List<String> objects = bucket.objects();

        assertThat(restore(Map.of(), Mode.REHEARSAL)).as("%s", output).isEqualTo(ExitCode.DONE);

        assertThat(restored.number("SELECT count(*) FROM directory.store")).isZero();
        assertHasEverything(person -> person.put(FILES + "ada/new", WHOLE).is(201));
        assertThat(bucket.objects()).isEqualTo(objects);
    }

    @Test
    void stays_closed_only_for_a_file_that_both_the_bucket_and_the_backup_lack() throws Exception {
        backUp();
        stop();
        for (byte[] stored : List.of(WHOLE, PART)) {
            damageInBackup(keyOf(stored));
        }
        deleteObject(keyOf(WHOLE));

        assertThat(restore(Map.of(), Mode.NORMAL)).isEqualTo(ExitCode.INCOMPLETE);

        assertThat(output.toString()).contains("not restored: ada/whole").doesNotContain("joined");
        assertThat(bucket.objects()).hasSize(3);
    }

    @Test
    void a_copy_that_another_space_keeps_on_the_servers_gets_chunks() throws Exception {
        TestAccounts.createGroup(administrator(node), "team", "ada:manager");
        ada.person().ok("PUT", "/api/drive/storage/spaces/team/policy", "Location", "servers", "Copies", 1);
        ada.person().ok("POST", FILES + "ada/whole?copy=copy");
        ada.person().ok("POST", FILES + "ada/copy?move=copy&space=team");
        await().until(() -> original.texts("SELECT location FROM directory.piece_set WHERE state = 'active'"),
                locations -> locations.contains("servers"));
        backUp();
        stop();

        assertThat(restore(Map.of(), Mode.NORMAL)).as("%s", output).isEqualTo(ExitCode.DONE);

        assertHasEverything(person -> assertThat(person.get(FILES + "team/copy").bytes()).isEqualTo(WHOLE));
    }

    private enum Mode { NORMAL, REHEARSAL, ONTO_SERVERS }

    private String beginUpload(String key) {
        return ada.client().createMultipartUpload(request -> request.bucket("bucket").key(key)).uploadId();
    }

    private CompletedPart putPart(String key, String upload, int number, byte[] data) {
        return CompletedPart.builder().partNumber(number).eTag(ada.client().uploadPart(request -> request
                .bucket("bucket").key(key).uploadId(upload).partNumber(number), RequestBody.fromBytes(data)).eTag())
                .build();
    }

    private void backUp() {
        TestBackups.schedule(adminSession(node), TestBackups.folder(backup));
    }

    private void stop() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    /** Returns the key of the only object that is as long as these bytes. */
    private String keyOf(byte[] plain) {
        return original.texts("SELECT 'apidrive-' || store || '/' || key FROM directory.piece WHERE size = ?",
                plain.length).get(0);
    }

    private Instant modifiedAt(String key) {
        return bucket.s3().client().listObjectsV2(request -> request.bucket(bucket.name()).prefix(key)).contents()
                .get(0).lastModified();
    }

    private void deleteObject(String key) {
        bucket.s3().client().deleteObject(request -> request.bucket(bucket.name()).key(key));
    }

    private void damageInBackup(String key) throws IOException {
        String marker = new String(bucket.s3().client()
                .getObjectAsBytes(request -> request.bucket(bucket.name()).key(key)).asByteArray(), 0, 64, ISO_8859_1);
        try (Stream<Path> all = Files.walk(backup.resolve("packs"))) {
            for (Path pack : all.filter(Files::isRegularFile).toList()) {
                Files.writeString(pack, Files.readString(pack, ISO_8859_1).replace(marker, "x".repeat(64)),
                        ISO_8859_1);
            }
        }
    }

    private Export export(Map<String, String> settings) {
        return new Export(config(original, settings), "ada", folder.resolve("export"), console);
    }

    private void assertExported() {
        CURRENT.forEach((name, bytes) -> assertThat(folder.resolve("export/" + name)).hasBinaryContent(bytes));
    }

    private int restore(Map<String, String> settings, Mode mode) throws Exception {
        return new BackupRestore(config(restored, settings), new BackupRestore.Plan(BackupLocation.of(backup),
                Optional.empty(), 1, mode == Mode.REHEARSAL, mode == Mode.ONTO_SERVERS, false), console).run();
    }

    /** Starts the restored drive, and passes its person to {@code more} while it runs. */
    private void assertHasEverything(Consumer<TestClient> more) {
        try (TestNode started = TestNode.start(restored, Map.of())) {
            TestClient person = TestClient.of(started).basic(password);
            CURRENT.forEach((name, bytes) ->
                    assertThat(person.get(FILES + "ada/" + name).is(200).bytes()).as(name).isEqualTo(bytes));
            more.accept(person);
            restored.assertExactLedger();
        }
    }

    private NodeConfig config(TestDatabase database, Map<String, String> settings) {
        return TestBackups.config(folder, database, settings);
    }
}
