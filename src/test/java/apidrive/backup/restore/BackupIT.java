package apidrive.backup.restore;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.DocumentedCommands;
import apidrive.api.s3.TestS3;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.app.launch.WarProcess;
import apidrive.backup.Console;
import apidrive.backup.TestBackups;
import apidrive.backup.source.Segment;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Background;
import apidrive.common.wire.Digest;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A network of three is backed up under load, and stopped for good. Each test then gets files back in another way. */
class BackupIT {
    private static final String PRIVATE_TEXT = "a private line that no backup may show\n";
    private static final Map<String, byte[]> CURRENT = Map.of(
            "ada/secret-plans.txt", PRIVATE_TEXT.getBytes(UTF_8),
            "ada/empty", new byte[0],
            "ada/docs/compressed.txt", PRIVATE_TEXT.repeat(9_000).getBytes(UTF_8),
            "ada/bucket/parts", random((5 << 20) + 70_000),
            "ben/in-pieces", random(Segment.BYTES + 300_000),
            "public/open", random(200_000));
    private static final byte[] OBJECT = random(150_000);
    private static final byte[] UPLOAD = random(400_000);
    private static final int UPLOADED = 200_000;
    private static final String[] TUS = {"Tus-Resumable", "1.0.0"};
    private static final Set<String> ACKNOWLEDGED = ConcurrentHashMap.newKeySet();

    @TempDir
    private static Path shared;
    private static Path backup;
    private static TestNetwork network;
    private static AwsBasicCredentials s3Key;
    private static String serverUrl;
    private static String password;
    private static String link;
    private static String objectRoot;
    private static String upload;
    private static List<String> writtenBefore;

    private final StringWriter output = new StringWriter();
    private final Console console = new Console(new PrintWriter(output), new PrintWriter(output), true);

    @TempDir
    private Path folder;

    @BeforeAll
    static void backUpUnderLoad() throws Exception {
        backup = shared.resolve("backup");
        Files.copy(TestNode.MASTER_KEY_FILE, shared.resolve("master.key"));
        network = TestNetwork.start(3, TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        serverUrl = network.node(1).uri("").toString();
        TestClient admin = administrator(network.node(0));
        Files.writeString(shared.resolve("admin.token"),
                admin.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());
        storeOfEveryKind(admin);
        AtomicBoolean isLoaded = new AtomicBoolean(true);
        CompletableFuture<Void> load = Background.run(() -> writeAndDelete(isLoaded));
        await().until(() -> ACKNOWLEDGED.size() > 2);
        writtenBefore = List.copyOf(ACKNOWLEDGED);
        runDocumented(DocumentedCommands.blocks("operate/backup-command.md").get(0));
        isLoaded.set(false);
        load.join();
        IntStream.range(0, network.size()).forEach(network::stop);
    }

    @AfterAll
    static void dropDatabases() {
        network.close();
    }

    @Test
    void the_documented_restore_brings_everything_back_on_one_node() throws Exception {
        Files.writeString(shared.resolve("apidrive.properties"), "slots = 500GiB");
        runDocumented(DocumentedCommands.blocks("operate/restore.md").get(0));

        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data",
                shared.resolve("data").toString())) {
            assertHasEverything(node.awaitUrl());
        }
    }

    @Test
    void a_drive_of_two_nodes_stays_closed_until_both_are_filled() throws Exception {
        int port = Ports.next();
        String url = "http://127.0.0.1:" + port;
        Map<String, String> closed = TestNetwork.closed(TestNode.NETWORK_KEY_FILE);
        try (TestDatabase database = TestDatabase.empty()) {
            NodeConfig config = config(database, with(closed, "url", url));
            assertThat(restore(config, backup, 2)).isEqualTo(ExitCode.INCOMPLETE);
            try (TestNode first = TestNode.start(database, with(closed, "port", Integer.toString(port)))) {
                assertThat(TestClient.of(first).get(FILES + "public/open").status()).isEqualTo(503);
                assertThatThrownBy(() -> restore(config, backup, 2)).hasMessageContaining("1 of 2 nodes");
                try (TestNode second = first.startPeer(Map.of())) {
                    await().ignoreException(CommandFailure.class).until(() -> restore(config, backup, 2) == 0);
                    await().until(() -> Stream.of(first, second)
                            .allMatch(node -> TestClient.of(node).status("GET", "/health/ready") == 200));

                    assertThat(second.database().number("SELECT count(*) FROM apidrive.chunk")).isPositive();
                    assertThat(database.texts("SELECT name FROM directory.store")).doesNotContain(serverUrl);
                    assertHasEverything(second.uri(""));
                }
            }
        }
    }

    @Test
    void refuses_a_wrong_key_too_few_slots_and_a_used_node() throws Exception {
        Path wrongKey = Files.writeString(folder.resolve("wrong.key"), "w".repeat(64));
        try (TestDatabase database = TestDatabase.empty()) {
            for (Map<String, String> wrong : List.of(Map.of("master-key-file", wrongKey.toString()),
                    Map.of("slots", "100"))) {
                assertThatThrownBy(() -> restore(config(database, wrong), backup, 1))
                        .isInstanceOf(CommandFailure.class);
            }
            assertThat(database.number("SELECT count(*) FROM pg_namespace WHERE nspname ~ 'directory|apidrive'"))
                    .isZero();
        }
        assertThatThrownBy(() -> restore(config(network.node(0).database(), Map.of()), backup, 1))
                .hasMessageContaining("belongs to a drive");
    }

    @Test
    void names_a_damaged_file_and_resumes_with_an_intact_copy() throws Exception {
        DocumentedCommands.run(folder, "cp -r " + backup + " damaged");
        Path damaged = folder.resolve("damaged");
        for (Path file : files(damaged.resolve("packs"))) {
            String marker = new String(CURRENT.get("public/open"), 0, 64, ISO_8859_1);
            Files.writeString(file, Files.readString(file, ISO_8859_1).replace(marker, "x".repeat(64)), ISO_8859_1);
        }
        try (TestDatabase database = TestDatabase.empty()) {
            NodeConfig config = config(database, Map.of());

            assertThat(restore(config, damaged, 1)).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(output.toString()).contains("public/open").doesNotContain("ada/");
            assertThat(database.number("SELECT count(*) FROM directory.backup_restore")).isOne();

            assertThat(restore(config, backup, 1)).isEqualTo(ExitCode.DONE);
            assertThat(database.number("SELECT count(*) FROM directory.content JOIN directory.released_pin "
                    + "ON pin = content")).as("contents whose pin is still released").isZero();
            assertThat(database.number("SELECT count(*) FROM directory.backup_restore")).isZero();
        }
    }

    @Test
    void shows_no_private_name_hash_or_byte() throws IOException {
        Digest hash = Digest.of(CURRENT.get("ada/secret-plans.txt"));
        for (Path file : files(backup)) {
            assertThat(file + Files.readString(file, ISO_8859_1)).as("%s", file).doesNotContain("secret-plans",
                    PRIVATE_TEXT, hash.toString(), new String(hash.bytes(), ISO_8859_1),
                    Files.readString(TestNode.MASTER_KEY_FILE).strip());
        }
    }

    @Test
    void the_documented_export_writes_a_space_from_the_backup() throws Exception {
        runDocumented(DocumentedCommands.blocks("operate/restore.md").get(1));

        assertExported("ada", shared.resolve("ada-files"));
        assertThat(shared.resolve("ada-files/trashed")).doesNotExist();
    }

    @Test
    void the_independent_reader_extracts_all_spaces() throws Exception {
        DocumentedCommands.run(shared,
                "/usr/bin/python3 " + Path.of("ops/backup/extract").toAbsolutePath() + " backup master.key " + folder);

        Stream.of("ada", "ben", "public").forEach(space -> assertExported(space, folder.resolve(space)));
    }

    @Test
    void exports_chunks_and_pieces_from_the_databases_of_stopped_nodes() throws IOException {
        NodeConfig config = config(network.node(0).database(), network.directory().directorySettings());
        List<String> others = Stream.of(1, 2)
                .map(number -> network.node(number).database().jdbcUrl() + "?user=" + TestDatabase.RUNNER).toList();

        assertThat(new Export(config, "ben", folder.resolve("ben"), console).fromDatabases(List.of())).isFalse();
        assertThat(output.toString()).contains("not exported: in-pieces");
        for (String space : List.of("ada", "ben", "public")) {
            assertThat(new Export(config, space, folder.resolve(space), console).fromDatabases(others))
                    .as("%s", output).isTrue();
            assertExported(space, folder.resolve(space));
        }
        assertThat(folder.resolve("ben/in-pieces")).isExecutable();
        assertThat(Files.getLastModifiedTime(folder.resolve("ben/in-pieces"))).hasToString("2011-01-01T00:00:00Z");
    }

    private static void storeOfEveryKind(TestClient admin) {
        try (TestS3 s3 = TestS3.on(network.node(0), "ada")) {
            TestClient ada = s3.person();
            s3Key = s3.key();
            password = TestAccounts.appPassword(ada);
            ada.put(FILES + "ada/secret-plans.txt", "the first version").is(201);
            ada.put(FILES + "ada/trashed", "in the trash").is(201);
            ada.post(FILES + "ada/trashed?trash").ok();
            Stream.of("ada/secret-plans.txt", "ada/empty", "public/open")
                    .forEach(path -> ada.put(FILES + path, CURRENT.get(path)).ok());
            storeInParts(s3.client(), CURRENT.get("ada/bucket/parts"));
            ada.ok("PUT", "/api/drive/account/spaces/ada", "IsCompressed", true);
            ada.put(FILES + "ada/docs/compressed.txt", CURRENT.get("ada/docs/compressed.txt")).is(201);
            link = TestFiles.createLink(ada, "ada/secret-plans.txt");
            objectRoot = TestFiles.storeObject(ada, OBJECT, "Content-Type", "image/png");
            upload = ada.with(TUS).post("/api/drive/upload", Arrays.copyOf(UPLOAD, UPLOADED), "Upload-Length",
                    Integer.toString(UPLOAD.length), "Content-Type", "application/offset+octet-stream").is(201)
                    .header("Location");
        }
        TestClient ben = TestAccounts.invite(admin, "ben");
        ben.put(FILES + "ben/in-pieces", CURRENT.get("ben/in-pieces"), "Apidrive-Executable", "true",
                "Apidrive-Modified-At", "2011-01-01T00:00:00Z").is(201);
        TestFiles.share(ben, "ben/in-pieces", "With", "ada");
        moveToPieces(admin, ben);
    }

    private static void storeInParts(S3Client s3, byte[] bytes) {
        s3.createBucket(request -> request.bucket("bucket"));
        String id = s3.createMultipartUpload(request -> request.bucket("bucket").key("parts")).uploadId();
        List<byte[]> halves = List.of(Arrays.copyOf(bytes, 5 << 20), Arrays.copyOfRange(bytes, 5 << 20, bytes.length));
        List<CompletedPart> parts = Stream.of(1, 2).map(number -> CompletedPart.builder().partNumber(number)
                .eTag(s3.uploadPart(part -> part.bucket("bucket").key("parts").uploadId(id).partNumber(number),
                        RequestBody.fromBytes(halves.get(number - 1))).eTag()).build()).toList();
        s3.completeMultipartUpload(request ->
                request.bucket("bucket").key("parts").uploadId(id).multipartUpload(list -> list.parts(parts)));
    }

    /** Returns when no node has the chunks any more. */
    private static void moveToPieces(TestClient admin, TestClient owner) {
        await().until(() -> network.directory().number("SELECT count(*) FROM directory.store") == network.size());
        owner.ok("PUT", "/api/drive/storage/spaces/ben/policy", "Location", "servers", "DataPieces", 2,
                "ParityPieces", 1, "MinAge", "PT0S");
        await().until(() -> {
            IntStream.range(0, network.size()).forEach(number -> Stream.of("server-stores", "piece-move", "releases")
                    .forEach(job -> admin.at(network.node(number)).post("/api/admin/jobs/" + job + "/run")));
            return network.directory().texts("SELECT pin FROM directory.piece_set WHERE state = 'active'").stream()
                    .anyMatch(pin -> IntStream.range(0, network.size()).allMatch(number -> network.node(number)
                            .database().number("SELECT count(*) FROM apidrive.pin WHERE pin = '" + pin + "'") == 0));
        });
    }

    /** The nodes have no restore window, so only the backup's hold keeps the bytes of the deleted files. */
    private static void writeAndDelete(AtomicBoolean isLoaded) {
        for (int number = 0; isLoaded.get(); number++) {
            TestClient ada = TestClient.of(network.node(number % network.size())).basic(password);
            String path = "ada/load/" + number;
            ada.put(FILES + path, path).is(201);
            ACKNOWLEDGED.add(path);
            ada.put(FILES + "ada/short-lived/" + number, random(70_000)).is(201);
            ada.delete(FILES + "ada/short-lived/" + (number - 2));
        }
    }

    private static void assertHasEverything(URI url) {
        TestClient ada = TestClient.of(url).basic(password);
        CURRENT.forEach((path, bytes) -> assertThat(ada.get(FILES + path).is(200).bytes()).as(path).isEqualTo(bytes));
        writtenBefore.forEach(path -> assertThat(ada.get(FILES + path).text()).isEqualTo(path));
        assertThat(ada.get(FILES + "ada/secret-plans.txt?version=1").text()).isEqualTo("the first version");
        assertThat(TestClient.of(url).get(link + "?download").text()).isEqualTo(PRIVATE_TEXT);
        Reply object = ada.get("/api/drive/object/" + Digest.of(OBJECT)).is(200);
        assertThat(object.bytes()).isEqualTo(ada.get("/api/drive/object/" + objectRoot).bytes()).isEqualTo(OBJECT);
        assertThat(object.header("Content-Type")).isEqualTo("image/png");
        ada.with(TUS).call("PATCH", upload, Arrays.copyOfRange(UPLOAD, UPLOADED, UPLOAD.length), "Upload-Offset",
                Integer.toString(UPLOADED), "Content-Type", "application/offset+octet-stream").is(204);
        assertThat(ada.get("/api/drive/object/" + Digest.of(UPLOAD)).bytes()).isEqualTo(UPLOAD);
        try (S3Client s3 = S3Client.builder().endpointOverride(url.resolve("/s3")).region(Region.US_EAST_1)
                .forcePathStyle(true).credentialsProvider(StaticCredentialsProvider.create(s3Key)).build()) {
            assertThat(s3.headObject(request -> request.bucket("bucket").key("parts")).eTag()).endsWith("-2\"");
        }
        ada.put(FILES + "ada/new", "written after the restore").is(201);
    }

    private static void assertExported(String space, Path target) {
        CURRENT.forEach((path, bytes) -> {
            if (path.startsWith(space + "/")) {
                assertThat(target.resolve(path.substring(space.length() + 1))).binaryContent().isEqualTo(bytes);
            }
        });
    }

    private static void runDocumented(String commands) throws IOException, InterruptedException {
        DocumentedCommands.run(shared,
                "apidrive() { java -jar " + Path.of("target/apidrive.war").toAbsolutePath() + " \"$@\"; }",
                commands.replace("/backup/drive", backup.toString()).replace("/var/lib/apidrive", "data")
                        .replace("https://drive.example.org", serverUrl).replace("/etc/apidrive/", "")
                        .replace("runuser -u apidrive -- ", "").replace(" -o apidrive", ""));
    }

    private int restore(NodeConfig config, Path from, int nodes) throws Exception {
        return new BackupRestore(config,
                new BackupRestore.Plan(BackupLocation.of(from), Optional.empty(), nodes, false, false, false),
                console).run();
    }

    private NodeConfig config(TestDatabase database, Map<String, String> settings) {
        return TestBackups.config(folder, database, settings);
    }

    private static Map<String, String> with(Map<String, String> settings, String key, String value) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(key, value);
        return all;
    }

    private static List<Path> files(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
