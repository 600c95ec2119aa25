package apidrive.directory.base.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.HashMap;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.sql.Sql;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose directory is in another database uses it only if it is the one that the node knows. */
class DirectoryConnectionIT {
    private static final String FILE = "/api/drive/files/public/a.txt";

    private final TestDatabase own = TestDatabase.withPartitions();
    private final TestDatabase directory = TestDatabase.forDirectory();
    private TestNode node;

    @BeforeEach
    void startAndStoreFile() {
        node = TestNode.start(own, directory.directorySettings());
        TestClient.of(node).put(FILE, "a").is(201);
    }

    @AfterEach
    void stop() {
        node.close();
        own.close();
        directory.close();
    }

    @Test
    void starts_no_empty_drive_in_place_of_the_known_one() {
        try (TestDatabase empty = TestDatabase.empty()) {
            restart(empty, Map.of());

            assertRefused(DirectoryState.EMPTY);
            assertThat(empty.number("SELECT count(*) FROM pg_namespace WHERE nspname = 'directory'")).isZero();
        }
        restart(directory, Map.of());
        assertThat(TestClient.of(node).read(FILE)).isEqualTo("a");
    }

    @Test
    void refuses_the_directory_of_another_drive() {
        try (TestDatabase other = TestDatabase.forDirectory()) {
            TestNode.start(other.directorySettings()).close();

            restart(other, Map.of());

            assertRefused(DirectoryState.FOREIGN);
        }
    }

    @Test
    void refuses_another_master_key(@TempDir Path folder) throws Exception {
        Path key = Files.writeString(folder.resolve("master.key"), "the key of another drive, long enough");

        restart(directory, Map.of("master-key-file", key.toString()));

        assertRefused(DirectoryState.WRONG_KEY);
    }

    @Test
    void refuses_a_schema_that_a_newer_build_has_migrated() {
        directory.execute("""
                INSERT INTO directory.flyway_schema_history
                       (installed_rank, version, description, type, script, installed_by, execution_time, success)
                VALUES (999, '999', 'later', 'SQL', 'V999__later.sql', 'x', 1, true)""");

        assertRefused(DirectoryState.UNKNOWN_SCHEMA);
    }

    @Test
    void refuses_an_older_epoch() {
        directory.execute("UPDATE directory.identity SET epoch = 2");
        await().until(() -> own.number("SELECT epoch FROM apidrive.known_directory") == 2);

        directory.execute("UPDATE directory.identity SET epoch = 1");

        assertRefused(DirectoryState.BEHIND);
    }

    @Test
    void a_restored_backup_is_refused_by_new_nodes_too() {
        node.close();
        try (TestDatabase backup = directory.copy()) {
            long saved = own.number("SELECT heartbeat FROM apidrive.known_directory");
            restart(directory, Map.of());
            await().until(() -> own.number("SELECT heartbeat FROM apidrive.known_directory") > saved + 2);

            restart(backup, Map.of());

            assertRefused(DirectoryState.BEHIND);
            try (TestNode newcomer = TestNode.start(backup.directorySettings())) {
                assertThat(TestClient.of(newcomer).get(FILE).is(503).text()).contains(DirectoryState.BEHIND.reason());
            }
        }
    }

    @Test
    void ends_its_statements_when_no_heartbeat_is_confirmed() throws Exception {
        try (Connection blocker = directory.superuser().getConnection()) {
            blocker.setAutoCommit(false);
            Sql.run(blocker, "LOCK directory.heartbeat IN EXCLUSIVE MODE; LOCK directory.entry");

            Reply waiting = Background.supply(() -> TestClient.of(node).get(FILE)).get();

            assertThat(waiting.is(503).header("Retry-After")).isNotEmpty();
            assertRefused(DirectoryState.UNREACHABLE);
        }
        await().until(() -> TestClient.of(node).get(FILE).status() == 200);
    }

    private void restart(TestDatabase database, Map<String, String> more) {
        node.close();
        Map<String, String> settings = new HashMap<>(database.directorySettings());
        settings.putAll(more);
        node = TestNode.start(own, settings);
    }

    /** Requests for names get the reason, and single chunks work all the same. */
    private void assertRefused(DirectoryState state) {
        TestClient client = TestClient.of(node);
        await().until(() -> client.get("/health/ready").status() == 503);
        Reply refusal = client.get(FILE).is(503);
        assertThat(refusal.text()).contains(state.reason());
        assertThat(refusal.header("Retry-After")).isNotEmpty();
        byte[] chunk = state.name().getBytes(UTF_8);
        client.put("/api/drive/chunk", chunk).is(200);
    }
}
