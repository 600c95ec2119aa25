package apidrive.backup.restore;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import apidrive.app.TestNode;
import apidrive.backup.Backups;
import apidrive.backup.Console;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.common.os.DiskFiles;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The restore points of one node, and the names in an export. */
class BackupsTest {
    private static TestNode node;
    private static TestClient admin;
    private static NodeQuery server;

    private final StringWriter output = new StringWriter();
    private final Console console = new Console(new PrintWriter(output), new PrintWriter(output), true);

    @TempDir
    private Path folder;
    private BackupTarget backup;
    private Backups backups;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
        server = new NodeQuery(ServerUrl.parse(node.uri("").toString()),
                admin.ok("POST", "/api/admin/tokens", "Name", "backup").text("Token").orElseThrow());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void storeOneFile() throws IOException {
        backup = BackupLocation.of(folder).open();
        backups = new Backups(backup, console);
        admin.put(FILES + "public/file", random(1_000)).ok();
    }

    @AfterEach
    void unlock() throws IOException {
        backup.close();
    }

    @Test
    void a_second_run_copies_only_what_is_new() throws Exception {
        backups.add(server, false);
        admin.put(FILES + "public/new", "new").is(201);

        assertThat(segmentsCopiedBy(false)).isOne();
        assertThat(node.database().number("SELECT count(*) FROM directory.deletion_pause")).isZero();
    }

    @Test
    void resumes_a_run_that_was_killed_while_it_wrote_its_index() throws Exception {
        admin.put(FILES + "public/another", "another").is(201);
        backups.add(server, false);
        Files.delete(folder.resolve("points/1/summary.json"));
        try (FileChannel index = FileChannel.open(folder.resolve("points/1/index"), StandardOpenOption.WRITE)) {
            index.truncate(index.size() - 1);
        }

        assertThat(segmentsCopiedBy(false)).isOne();
        assertThat(folder.resolve("points/1")).doesNotExist();
    }

    @Test
    void verifying_copies_a_damaged_segment_again() throws Exception {
        backups.add(server, false);
        Path pack = packs().get(0);
        byte[] bytes = Files.readAllBytes(pack);
        bytes[100] ^= 1;
        Files.write(pack, bytes);

        assertThat(segmentsCopiedBy(true)).isOne();
    }

    @Test
    void dropping_a_point_frees_only_the_bytes_that_no_other_needs() throws Exception {
        admin.put(FILES + "public/large", random(3_000_000)).is(201);
        backups.add(server, false);
        admin.delete(FILES + "public/large").is(204);
        backups.add(server, false);

        backups.keepNewest(1);

        assertThat(packs()).singleElement().matches(pack -> pack.toFile().length() < 1_000_000);
        assertThat(segmentsCopiedBy(true)).isZero();
    }

    @Test
    void drops_nothing_while_the_index_of_a_kept_point_is_damaged() throws Exception {
        backups.add(server, false);
        backups.add(server, false);
        Files.write(folder.resolve("points/2/index"), new byte[0]);

        assertThatThrownBy(() -> backups.drop(Set.of(1))).isInstanceOf(CommandFailure.class);
        assertThat(packs()).hasSize(1);
    }

    @Test
    void a_run_that_lacks_a_byte_names_the_file_and_is_not_complete() throws Exception {
        admin.put(FILES + "public/lost", "these bytes get lost").is(201);
        node.database().loseChunk(Chunk.of("these bytes get lost".getBytes(UTF_8)).id());
        try {
            assertThat(backups.add(server, false)).isFalse();
            assertThat(output.toString()).contains("public/lost");
        } finally {
            admin.delete(FILES + "public/lost");
        }
    }

    @Test
    void an_export_replaces_nothing_and_stays_in_its_folder() throws IOException {
        TestClient eve = TestAccounts.invite(admin, "eve");
        Stream.of("link/file", "taken", "hostile", "..%5C%0A", "x".repeat(255))
                .forEach(path -> eve.put(FILES + "eve/" + path, path).is(201));
        node.database().execute("UPDATE directory.entry SET key = '..' WHERE key = 'hostile'");
        Path target = Files.createDirectory(folder.resolve("target"));
        Path outside = Files.createDirectory(folder.resolve("outside"));
        Files.createSymbolicLink(target.resolve("link"), outside);
        Files.writeString(target.resolve("taken"), "mine");
        Export export = new Export(ConfigReader.read(Settings.of(new Properties(), Map.of("APIDRIVE_JDBC_URL",
                node.database().jdbcUrl(), "APIDRIVE_JDBC_USER", TestDatabase.RUNNER))), "eve", target, console);

        assertThat(List.of(export.fromDatabases(List.of()), export.fromDatabases(List.of()))).containsOnly(true);

        assertThat(outside).isEmptyDirectory();
        assertThat(target.resolve("taken")).hasContent("mine");
        assertThat(DiskFiles.list(target)).map(path -> path.getFileName().toString().replaceAll("\\d+$", ""))
                .containsExactlyInAnyOrder("..~", "link", "link~", "taken", "taken~", "..\\\n", "x".repeat(255));
    }

    private long segmentsCopiedBy(boolean verifies) throws Exception {
        List<Path> before = packs();
        assertThat(backups.add(server, verifies)).isTrue();
        long segments = 0;
        for (Path pack : packs().stream().filter(pack -> !before.contains(pack)).toList()) {
            try (ZipFile zip = new ZipFile(pack.toFile())) {
                segments += zip.size();
            }
        }
        return segments;
    }

    private List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("packs"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
