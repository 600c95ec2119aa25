package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Document;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two nodes with the same identity, because one runs on a copy of the other's database. A third node observes them.
 */
class DuplicatesIT {
    private final TestDatabase database = TestDatabase.withPartitions();
    private final TestDatabase thirdDatabase = TestDatabase.withPartitions();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(database, thirdDatabase));
    private final int port = Ports.next();
    private TestNode third;
    private TestDatabase copy;

    @BeforeEach
    void copyTheDatabaseOfANodeThatWasInTheNetwork() {
        third = node(thirdDatabase, Map.of("zone", "third"));
        try (TestNode node = TestNode.start(database, settings(Map.of("port", Integer.toString(port))))) {
            soon().untilAsserted(() -> assertThat(urls()).containsExactly(node.uri("").toString()));
        }
        copy = database.copy();
    }

    @AfterEach
    void close() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
        copy.close();
    }

    @Test
    void a_copy_is_fenced_until_the_original_has_stopped() {
        TestNode original = node(database, Map.of("port", Integer.toString(port)));
        TestNode duplicate = node(copy, Map.of());

        assertStops(duplicate, original);
        soon().untilAsserted(() -> assertThat(urls()).containsExactly(original.uri("").toString()));
        assertThat(call(duplicate, "/api/peer/ping").text()).contains("not-ready");

        original.close();
        duplicate.close();
        TestNode successor = node(copy, Map.of());
        soon().untilAsserted(() -> assertThat(urls()).as("though others remember newer announcements of the original")
                .containsExactly(successor.uri("").toString()));
        assertThat(ready(successor)).isEqualTo(200);
    }

    @Test
    void a_copy_stops_if_the_original_answers_at_its_url() {
        TestNode original = node(database, Map.of("port", Integer.toString(port)));
        TestNode duplicate = node(copy, Map.of("url", original.uri("").toString()));

        assertStops(duplicate, original);
    }

    @Test
    void the_original_fences_a_copy_that_took_its_url() {
        TestNode original = node(database, Map.of("url", "http://127.0.0.1:" + port));
        TestNode duplicate = node(copy, Map.of("port", Integer.toString(port)));

        assertStops(duplicate, original);
    }

    private static void assertStops(TestNode duplicate, TestNode original) {
        soon().untilAsserted(() -> assertThat(ready(duplicate)).isEqualTo(503));
        assertThat(adminSession(duplicate).get("network").document().text("Mismatch").orElseThrow())
                .startsWith("Another database has the key");
        await().during(Duration.ofSeconds(4))
                .untilAsserted(() -> assertThat(ready(original)).isEqualTo(200));
    }

    private TestNode node(TestDatabase database, Map<String, String> settings) {
        TestNode node = TestNode.start(database, settings(settings));
        opened.add(node);
        return node;
    }

    private Map<String, String> settings(Map<String, String> own) {
        Map<String, String> all =
                new HashMap<>(Map.of("allow-private-peers", "true", "gossip-period", "PT0.2S", "pool", "6"));
        if (third != null) {
            all.put("join", third.uri("").toString());
        }
        all.putAll(own);
        return all;
    }

    /** Returns the URLs that the third node lists for the duplicated identity. */
    private List<String> urls() {
        Reply servers = TestClient.of(third).get("/api/drive/servers");
        return servers.documents().stream().filter(server -> server.text("Zone").filter("third"::equals).isEmpty())
                .filter(server -> server.text("State").filter("active"::equals).isPresent())
                .map((Document server) -> server.text("Url").orElseThrow()).toList();
    }

    private static int ready(TestNode node) {
        return TestClient.of(node).get("/health/ready").status();
    }

    private static Reply call(TestNode node, String path) {
        return TestClient.of(node).post(path);
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(100));
    }
}
