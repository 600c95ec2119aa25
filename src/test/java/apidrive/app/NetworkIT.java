package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import apidrive.common.wire.Document;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joining and failure detection, on real nodes that each have their own database. */
class NetworkIT {
    @TempDir
    private Path folder;

    private final List<TestNode> nodes = new ArrayList<>();
    private final List<TestDatabase> databases = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
        databases.forEach(TestDatabase::close);
    }

    @Test
    void three_nodes_join_and_detect_a_failure_and_a_return() {
        TestNode one = node(Map.of("zone", "a"));
        TestDatabase kept = database();
        Map<String, String> settings = Map.of("zone", "b", "join", one.uri("").toString());
        TestNode two = node(kept, settings);
        TestNode three = node(Map.of("zone", "c", "join", one.uri("").toString()));
        soon().untilAsserted(this::assertAllSeeAllThreeActive);
        String id = server(one, "b").text("Id").orElseThrow();
        soon().untilAsserted(() -> assertThat(server(one, "c").get("Load")).as("the peer's load report").isPresent());

        int port = two.uri("").getPort();
        stop(two);
        soon().untilAsserted(() -> {
            assertThat(states(one)).containsEntry("b", "dead");
            assertThat(states(three)).containsEntry("b", "dead");
        });
        soon().untilAsserted(() -> assertThat(one.database().number(
                "SELECT count(*) FROM apidrive_view.peers WHERE state = 'dead' AND NOT is_this_node")).isEqualTo(1));

        TestNode again = node(kept, settings("zone", "b", "port", Integer.toString(port)));
        soon().untilAsserted(this::assertAllSeeAllThreeActive);
        assertThat(server(again, "b").text("Id")).as("needs no seed: its key and member list are in its database")
                .contains(id);
    }

    @Test
    void a_single_node_joins_when_its_join_file_changes() throws Exception {
        Path file = folder.resolve("servers.conf");
        TestNode one = node(Map.of("zone", "a", "join-file", file.toString()));
        TestNode two = node(Map.of("zone", "b"));
        assertThat(states(one)).containsOnlyKeys("a");

        Files.writeString(file, "# our servers\n[near]\n-: " + two.uri("/") + " 10  # the large one\nnonsense\n");
        soon().untilAsserted(() -> assertThat(states(two)).containsOnlyKeys("a", "b"));
        soon().untilAsserted(() -> assertThat(states(one)).containsOnlyKeys("a", "b"));
    }

    @Test
    void another_network_and_another_key_are_refused_and_counted() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef");
        Path other = Files.writeString(folder.resolve("other"), "fedcba9876543210");
        TestNode one = node(Map.of("zone", "a", "network-key-file", key.toString()));
        TestNode friend =
                node(Map.of("zone", "b", "network-key-file", key.toString(), "join", one.uri("").toString()));
        TestNode foreign = node(Map.of("zone", "x", "network", "elsewhere", "join", one.uri("").toString()));
        TestNode wrong = node(Map.of("zone", "y", "network-key-file", other.toString(), "join", one.uri("").toString(),
                "public-access", "read"));  // it never learns the policy
        TestNode none = node(Map.of("zone", "z", "join", one.uri("").toString()));

        soon().untilAsserted(() -> assertThat(states(friend)).containsOnlyKeys("a", "b"));
        soon().untilAsserted(() -> {
            assertThat(counter(one, "apidrive_peer_refused_total{reason=\"foreign_network\"}")).isPositive();
            assertThat(counter(one, "apidrive_peer_refused_total{reason=\"wrong_key\"}")).isGreaterThan(1);
        });
        assertThat(states(one)).containsOnlyKeys("a", "b");
        assertThat(states(foreign)).containsOnlyKeys("x");
        assertThat(states(wrong)).containsOnlyKeys("y");
        assertThat(states(none)).containsOnlyKeys("z");

        Reply refused = TestClient.of(one).post("/api/peer/ping", new byte[9], "Apidrive-Network", "elsewhere");
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(refused.text()).contains("urn:apidrive:problem:foreign-network");
    }

    @Test
    void refuses_another_partition_count_and_both_nodes_report_it() {
        TestNode one = node(Map.of("zone", "a"));
        TestNode two = node(Map.of("zone", "b", "partitions", "2048", "join", one.uri("").toString()));

        soon().untilAsserted(() ->
                assertThat(counter(one, "apidrive_peer_refused_total{reason=\"partition_mismatch\"}")).isPositive());
        for (TestNode node : List.of(one, two)) {
            soon().untilAsserted(() ->
                    assertThat(adminSession(node).get("network").document().text("Mismatch").orElse("")).contains(
                    "APIDRIVE_PARTITIONS is 1024 on the node that was called and 2048 on the one that called"));
        }
        assertThat(states(one)).containsOnlyKeys("a");
        assertThat(states(two)).containsOnlyKeys("b");
    }

    @Test
    void a_node_with_an_unreachable_url_cannot_join() {
        TestNode one = node(Map.of("zone", "a"));
        TestNode hidden =
                TestNode.start(Map.of("zone", "h", "gossip-period", "PT0.2S", "join", one.uri("").toString()));
        nodes.add(hidden);

        await().during(Duration.ofSeconds(2)).untilAsserted(() -> {
            assertThat(states(one)).containsOnlyKeys("a");
            assertThat(states(hidden)).containsOnlyKeys("h");
        });
    }

    @Test
    void several_wars_on_one_database_are_one_server_of_the_network() {
        TestNode one = node(Map.of("zone", "a"));
        TestDatabase shared = database();
        TestNode first = node(shared, Map.of("zone", "b", "join", one.uri("").toString()));
        soon().untilAsserted(() -> assertThat(states(first)).containsOnlyKeys("a", "b"));
        TestNode second = node(shared, Map.of("zone", "b", "url", first.uri("").toString()));

        soon().untilAsserted(() -> assertThat(states(second)).containsOnlyKeys("a", "b"));
        assertThat(server(second, "b").text("Id")).isEqualTo(server(first, "b").text("Id"));
        soon().untilAsserted(() -> assertThat(states(one)).isEqualTo(Map.of("a", "active", "b", "active")));
    }

    private void assertAllSeeAllThreeActive() {
        for (TestNode node : nodes) {
            assertThat(states(node)).as("as %s sees it", node.uri(""))
                    .isEqualTo(Map.of("a", "active", "b", "active", "c", "active"));
        }
    }

    private TestDatabase database() {
        TestDatabase database = TestDatabase.withPartitions();
        databases.add(database);
        return database;
    }

    private TestNode node(Map<String, String> settings) {
        return node(database(), settings);
    }

    private TestNode node(TestDatabase database, Map<String, String> settings) {
        Map<String, String> all =
                new HashMap<>(Map.of("allow-private-peers", "true", "gossip-period", "PT0.2S", "pool", "6"));
        all.putAll(settings);
        TestNode node = TestNode.start(database, all);
        nodes.add(node);
        return node;
    }

    private static Map<String, String> settings(String... keysAndValues) {
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }

    private void stop(TestNode node) {
        nodes.remove(node);
        node.close();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(100));
    }

    /** State by zone: here each server has a zone of its own. */
    private static Map<String, String> states(TestNode node) {
        Map<String, String> states = new TreeMap<>();
        for (Document server : servers(node)) {
            states.put(server.text("Zone").orElseThrow(), server.text("State").orElseThrow());
        }
        return states;
    }

    private static Document server(TestNode node, String zone) {
        return servers(node).stream().filter(server -> server.text("Zone").orElseThrow().equals(zone)).findFirst()
                .orElseThrow();
    }

    private static List<Document> servers(TestNode node) {
        Reply answer = TestClient.of(node).get("/api/drive/servers");
        OpenApi.check(answer);
        return answer.documents();
    }

    private static double counter(TestNode node, String series) {
        String metrics = TestClient.of(node).get("/metrics").text();
        return metrics.lines().filter(line -> line.startsWith(series)).mapToDouble(line ->
                Double.parseDouble(line.substring(line.lastIndexOf(' ')))).findFirst().orElse(0);
    }
}
