package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import apidrive.cluster.release.DeletionPause;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.directory.dumps.Adoption;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small storage node deletes and blocks what the directory of its full node has signed. */
class StorageNodeDeletionIT {
    private static final String FILE = "/api/drive/files/public/file?ack=all";
    private static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};
    private static final int SLOTS = 6;

    private static TestNode full;
    private static TestDatabase database;
    private static TestNode storage;

    @BeforeAll
    static void start(@TempDir Path folder) {
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        settings.put("restore-window", "P2D");
        full = TestNode.start(settings);
        settings.putAll(Map.of("join", full.uri("").toString(), "slots", Integer.toString(SLOTS),
                "master-key-file", folder.resolve("missing").toString()));
        database = TestDatabase.withPartitions().withoutDirectory();
        storage = TestNode.start(database, settings);
        await().until(() -> full.database().number("SELECT count(*) FROM apidrive.peer") == 2
                && database.number("SELECT count(*) FROM apidrive.known_directory") == 1);
    }

    @AfterAll
    static void stop() {
        storage.close();
        database.close();
        full.close();
    }

    @Test
    void a_full_storage_node_ends_the_restore_window_but_no_pause() {
        TestClient web = TestClient.of(full);
        assertThat(web.put(FILE, random((SLOTS - 1) * Chunk.MAX_BYTES), SECRET).status()).isEqualTo(201);
        assertThat(chunks(storage)).isEqualTo(SLOTS);
        DeletionPause pause = new DeletionPause(new Database(full.directory().runner()));
        UUID backup = pause.beginBackup(Duration.ofHours(1));
        assertThat(web.delete("/api/drive/files/public/file", SECRET).status()).isEqualTo(204);
        adminSession(full).post("jobs/releases/run");
        assertThat(full.directory().number("SELECT count(*) FROM directory.pending_release")).isOne();

        pause.end(backup);

        await().until(() -> chunks(storage) == 0 && chunks(full) == 0);
    }

    @Test
    void the_block_list_spreads_again_in_a_new_epoch() {
        String id = Chunk.of(random(10)).id().toString();
        String blocked = "SELECT epoch FROM apidrive.block_list WHERE is_blocked AND chunk = '" + id + "'";
        assertThat(adminSession(full).call("PUT", "blocks/" + id, null).status()).isEqualTo(204);
        assertThat(database.texts(blocked)).containsExactly("1");

        database.execute("DELETE FROM apidrive.block_list");
        new Database(full.directory().owner()).run(connection -> Adoption.adopt(connection, 2, Duration.ZERO, "test"));

        await().until(() -> database.number("SELECT epoch FROM apidrive.known_directory") == 2);
        TestClient admin = adminSession(storage);
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            admin.post("network/sync");
            assertThat(database.texts(blocked)).containsExactly("2");
        });
    }

    private static long chunks(TestNode node) {
        return node.database().number("SELECT count(*) FROM apidrive.chunk");
    }
}
