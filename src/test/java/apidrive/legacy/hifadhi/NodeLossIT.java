package apidrive.legacy.hifadhi;

import static apidrive.legacy.hifadhi.TestInstance.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.Ports;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard of three goes on reading and writing while any one of its nodes is lost. */
class NodeLossIT {
    private static final List<String> NAMES = List.of("Kalahari", "Sahara", "Namib");

    private final Map<String, TestDatabase> databases = new HashMap<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, TestInstance> running = new HashMap<>();

    @AfterEach
    void stop() {
        running.values().forEach(TestInstance::close);
        databases.values().forEach(TestDatabase::close);
    }

    /** Kalahari is the gossip instance. Sahara got its list before Namib registered. */
    @Test
    void separate_instances_serve_each_other_and_the_cached_files_of_the_lost_one() {
        NAMES.forEach(this::start);

        for (String lost : NAMES) {
            TestInstance owner = running.get(lost);
            owner.store("cached", "filename=cached");
            owner.store("single", "filename=single");
            assertThat(owner.post("shard_cache", "priority=1&query_string=" + lost + "@cached")).startsWith("200 ");
            running.remove(lost).close();

            running.forEach((name, writer) -> {
                assertThat(writer.get("stream/" + lost + "@cached")).isEqualTo("200 cached");
                assertThat(writer.get("stream/" + lost + "@single")).startsWith("502 ");
                assertStoresSharesAndDeletes(writer, name, List.copyOf(running.values()));
            });
            if (!lost.equals(NAMES.getLast())) {
                start(lost);
                running.values().forEach(reader ->
                        assertThat(reader.get("stream/" + lost + "@single")).isEqualTo("200 single"));
            }
        }
    }

    @Test
    void the_nodes_of_one_drive_serve_all_files(@TempDir Path folder) throws IOException {
        Map<String, String> settings = new HashMap<>(
                TestNetwork.closed(Files.writeString(folder.resolve("key"), "a key that the nodes of a test share")));
        settings.putAll(Map.of("INSTANCE_NAME", "Gobi", "SHARD_KEY", KEY, "public-access", "read"));
        try (TestNetwork drive = TestNetwork.start(NAMES.size(), settings)) {
            for (int lost = 0; lost < drive.size(); lost++) {
                String content = ("stored through node " + lost).repeat(10_000);  // four chunks
                String file = "Gobi@from-" + lost;
                assertThat(instance(drive.node(lost)).store(content, "filename=from-" + lost))
                        .isEqualTo("200 " + file);
                drive.stop(lost);

                List<TestInstance> others = List.of(instance(drive.node((lost + 1) % drive.size())),
                        instance(drive.node((lost + 2) % drive.size())));
                for (TestInstance other : others) {
                    assertThat(other.get("stream/" + file)).isEqualTo("200 " + content);
                    assertStoresSharesAndDeletes(other, "Gobi", others);
                }
                if (lost < drive.size() - 1) {
                    drive.restart(lost);
                    drive.awaitAllActive();
                }
            }
        }
    }

    /** The file is too large for a row of the directory, so it needs chunks. */
    private static void assertStoresSharesAndDeletes(TestInstance writer, String name, List<TestInstance> readers) {
        String content = "written at " + writer.address() + ".".repeat(5_000);
        String file = name + "@new";
        assertThat(writer.store(content, "filename=new", "mode=private")).isEqualTo("200 " + file);
        for (TestInstance reader : readers) {
            assertThat(reader.get("stream/" + file)).startsWith("401 ");
            assertThat(reader.get("stream/" + reader.presign(file, 600))).isEqualTo("200 " + content);
        }
        assertThat(readers.getFirst().post("delete", "query_string=" + file)).startsWith("200 ");
        assertThat(readers.getLast().get("stream/" + file)).startsWith("404 Does not exist");
    }

    /** Starts an instance with its own directory, or starts it again, and waits until it has called the shard. */
    private void start(String name) {
        Map<String, String> settings = new HashMap<>(Map.of("INSTANCE_NAME", name, "SHARD_KEY", KEY,
                "port", ports.computeIfAbsent(name, _ -> Ports.next()).toString()));
        if (!name.equals(NAMES.getFirst())) {
            settings.put("GOSSIP_INSTANCE", "127.0.0.1:" + ports.get(NAMES.getFirst()));
        }
        TestInstance started = instance(
                TestNode.start(databases.computeIfAbsent(name, _ -> TestDatabase.withPartitions()), settings));
        running.put(name, started);
        started.runJob("hifadhi-shard");
    }

    private static TestInstance instance(TestNode node) {
        return new TestInstance(node, TestClient.of(node));
    }
}
