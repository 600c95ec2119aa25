package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.app.launch.WarProcess;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server that has all folders and files is lost, and a new one continues from its last dump. */
class DirectoryRestoreIT {
    private static final String FILES = "/api/drive/files/public/";
    private static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};

    @TempDir
    private Path folder;

    @Test
    void a_new_server_takes_the_place_of_a_lost_one() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        Map<String, String> settings = withWindow(key);
        byte[] kept = random(200_000);
        byte[] deleted = random(100_000);
        try (TestDatabase lost = TestDatabase.withPartitions(); TestDatabase empty = TestDatabase.migrated()) {
            TestNode first = TestNode.start(lost, settings);
            try (TestNode second = first.startPeer(Map.of())) {
                TestClient web = TestClient.of(second);
                Awaitility.await().until(() -> web.put(FILES + "a/kept?ack=all", kept, SECRET).status() < 300);
                assertThat(web.put(FILES + "a/deleted?ack=all", deleted, SECRET).status()).isEqualTo(201);
                dump(first, second, 1);
                web.delete(FILES + "a/deleted", SECRET);
                first.close();

                Map<String, String> others = new HashMap<>(settings);
                others.put("join", second.uri("").toString());
                assertThat(restoreByCommand(empty, others)).contains("Restored 2 files as they were at ");
                assertThatThrownBy(() -> DirectoryRestore.run(config(empty, others)))
                        .hasMessageContaining("uses this database already");
                try (TestNode restored = TestNode.start(empty, others)) {
                    for (TestNode node : new TestNode[] {restored, second}) {
                        Awaitility.await().untilAsserted(() ->
                                assertThat(TestClient.of(node).get(FILES + "a/kept").bytes()).isEqualTo(kept));
                        assertThat(TestClient.of(node).get(FILES + "a/deleted").bytes()).isEqualTo(deleted);
                    }
                    assertThat(web.delete(FILES + "a/kept", SECRET).status()).isEqualTo(204);

                    try (TestNode old = TestNode.start(lost, others)) {
                        Awaitility.await().untilAsserted(() ->
                                assertThat(TestClient.of(old).get("/health/ready").text())
                                .contains("\"Identity\":\"down\""));
                        assertThat(TestClient.of(restored).get("/health/ready").text()).doesNotContain("down");
                    }
                }
            }
        }
    }

    @Test
    void restores_a_dump_taken_under_load_and_survives_a_second_loss() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        try (TestNetwork network = TestNetwork.start(2, withWindow(key));
                TestDatabase second = TestDatabase.migrated(); TestDatabase third = TestDatabase.migrated()) {
            TestNode survivor = network.node(1);
            Map<String, String> settings = withWindow(key);
            settings.put("join", survivor.uri("").toString());
            dumpUnderLoad(network.node(0), survivor);
            network.stop(0);

            DirectoryRestore.run(config(second, settings));
            try (TestNode restored = TestNode.start(second, settings)) {
                List<String> names = second.texts("SELECT key FROM directory.entry WHERE version IS NOT NULL");
                assertThat(names).isNotEmpty().allSatisfy(name -> Awaitility.await().pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(TestClient.of(restored).get(FILES + name).bytes())
                                .isEqualTo(random(Integer.parseInt(name)))));
                dump(restored, survivor, 2);
            }

            // Gives the lost server's dump the newest timestamp, as if that server had briefly come back.
            survivor.database().execute("""
                    UPDATE apidrive.directory_dump SET stored_at = now() + interval '1 hour'
                     WHERE stored_at = (SELECT min(stored_at) FROM apidrive.directory_dump)""");
            DirectoryRestore.run(config(third, settings));
            assertThat(third.number("SELECT epoch FROM apidrive.node")).isEqualTo(2);
            assertThat(third.number("SELECT count(*) FROM directory.pending_release")).isPositive();
        }
    }

    /** Each client writes a file, whose name is its size, and deletes its previous one. */
    private static void dumpUnderLoad(TestNode node, TestNode other) throws Exception {
        TestClient web = TestClient.of(node);
        AtomicInteger written = new AtomicInteger();
        AtomicInteger limit = new AtomicInteger(5_000);
        Runnable client = () -> {
            String previous = null;
            for (int number = written.incrementAndGet(); number < limit.get(); number = written.incrementAndGet()) {
                int size = number + number % 2 * 70_000;
                assertThat(web.put(FILES + size, random(size), SECRET).status()).isEqualTo(201);
                if (previous != null) {
                    assertThat(web.delete(previous, SECRET).status()).isEqualTo(204);
                }
                previous = FILES + size;
            }
        };
        List<CompletableFuture<Void>> clients = Stream.generate(() ->
                CompletableFuture.runAsync(client, task -> new Thread(task).start())).limit(4).toList();
        try {
            Awaitility.await().until(() -> written.get() > 20);
            dump(node, other, 1);
        } finally {
            limit.set(written.get() + 20);
            clients.forEach(CompletableFuture::join);
        }
    }

    /** Stores a dump; returns when the other node knows at least {@code count} dumps. */
    private static void dump(TestNode node, TestNode other, int count) throws Exception {
        adminSession(node).post("jobs/directory-dump/run");
        Awaitility.await().until(() ->
                other.database().number("SELECT count(*) FROM apidrive.directory_dump") >= count);
    }

    private static Map<String, String> withWindow(Path key) {
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(key));
        settings.put("restore-window", "PT1H");
        return settings;
    }

    @Test
    void a_replaced_server_deletes_nothing_although_it_cannot_reach_the_new_one() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        try (TestNetwork network = TestNetwork.startWithDirectory(2, key)) {
            TestClient old = TestClient.of(network.node(0));
            TestDatabase peer = network.node(1).database();
            old.put(FILES + "needed?ack=all", random(1_000), SECRET);
            peer.execute("INSERT INTO apidrive.directory_dump (root, node, epoch, url, stored_at) VALUES "
                    + "(gen_random_uuid(), '" + network.node(0).database().texts("SELECT id FROM apidrive.node").get(0)
                    + "', 9, 'http://127.0.0.1:1', now())");

            old.delete(FILES + "needed", SECRET);

            Awaitility.await().until(() -> old.call("PUT", FILES + "new/", null, SECRET).status() == 503);
            assertThat(peer.number("SELECT count(*) FROM apidrive.released_pin")).isZero();
        }
    }

    /** Returns what the command of the packaged WAR prints. */
    private String restoreByCommand(TestDatabase database, Map<String, String> settings) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("directory", "restore", "--jdbc-url", database.jdbcUrl(),
                "--jdbc-user", TestDatabase.RUNNER, "--jdbc-owner", TestDatabase.OWNER));
        settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        try (WarProcess command = WarProcess.command(folder.resolve("log"), arguments.toArray(String[]::new))) {
            command.awaitExit();
            return command.output();
        }
    }

    private static NodeConfig config(TestDatabase database, Map<String, String> settings) {
        Map<String, String> environment = new HashMap<>(Map.of("APIDRIVE_JDBC_URL", database.jdbcUrl(),
                "APIDRIVE_JDBC_USER", TestDatabase.RUNNER, "APIDRIVE_JDBC_OWNER", TestDatabase.OWNER));
        settings.forEach((name, value) -> environment.put("APIDRIVE_" + name.toUpperCase().replace('-', '_'), value));
        return ConfigReader.read(Settings.of(new Properties(), environment));
    }
}
