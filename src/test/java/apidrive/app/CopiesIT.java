package apidrive.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replication with three copies per chunk, on real nodes that each have their own database. */
class CopiesIT {
    private static final int CHUNKS = 60;
    private static final String COUNT = "SELECT count(*) FROM apidrive.chunk";
    /** Backdates chunks by a minute, so that the first sync includes them. The rebalancing test uses fresh chunks. */
    private static final String BACKDATE = "UPDATE apidrive.chunk SET stored_at = stored_at - interval '1 minute'";
    private static final String HEAL = "SELECT count(*) FROM apidrive.heal";

    private final List<TestNode> nodes = new ArrayList<>();
    private final List<TestDatabase> databases = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
        databases.forEach(TestDatabase::close);
    }

    @Test
    void a_store_response_names_at_least_two_replicas() {
        network(4);
        for (int i = 0; i < 20; i++) {
            Chunk chunk = chunk(i);
            String replicas = put(nodes.get(i % 4), chunk, "").headers().firstValue("Chunk-Replicas").orElseThrow();
            List<String> urls = List.of(replicas.split(", "));
            assertThat(urls).hasSizeGreaterThanOrEqualTo(2);
            for (String url : urls) {
                TestNode replica = nodes.stream().filter(node -> node.uri("").toString().equals(url)).findFirst()
                        .orElseThrow();
                assertThat(replica.database()
                        .number("SELECT count(*) FROM apidrive.chunk WHERE id = '" + chunk.id() + "'")).isOne();
            }
        }
    }

    @Test
    void the_write_concern_sets_copies_and_acknowledgements() {
        network(5);
        Chunk five = chunk(1);
        assertThat(put(nodes.get(0), five, "?copies=5&ack=all").headers().firstValue("Chunk-Replicas")
                .orElseThrow().split(", "))
                .hasSize(5);
        assertThat(copies(five)).isEqualTo(5);
        Chunk one = chunk(2);
        put(nodes.get(0), one, "?copies=1");
        soon().until(() -> copies(one) == 1);  // a slow write also goes to a fallback node
        assertThat(put(nodes.get(0), chunk(3), "?copies=9").status()).isEqualTo(400);
    }

    @Test
    void three_of_five_nodes_store_a_chunk_also_after_two_die() {
        network(5);
        List<Chunk> chunks = storeAll();
        soon().untilAsserted(() -> assertThat(sum(COUNT)).isEqualTo(3 * CHUNKS));
        soon().untilAsserted(() -> assertThat(sum(HEAL)).as("confirmed copies leave the heal queue").isZero());
        for (Chunk chunk : chunks) {
            for (TestNode node : nodes) {
                assertThat(get(node, chunk)).isEqualTo(chunk.data());
            }
        }
        nodes.forEach(node -> node.database().execute(BACKDATE));

        nodes.remove(4).close();
        nodes.remove(3).close();
        for (Chunk chunk : chunks) {
            assertThat(get(nodes.get(0), chunk)).as("while nothing is healed yet").isEqualTo(chunk.data());
        }
        soon().untilAsserted(() ->
                assertThat(sum(COUNT)).as("three are left, three copies each").isEqualTo(3 * CHUNKS));
        for (Chunk chunk : chunks) {
            assertThat(copies(chunk)).isEqualTo(3);
        }
    }

    @Test
    void moves_a_share_of_the_chunks_to_a_new_server() {
        network(3);
        storeAll();
        soon().untilAsserted(() -> assertThat(sum(COUNT)).isEqualTo(3 * CHUNKS));
        nodes.add(join());

        soon().untilAsserted(() -> assertThat(nodes.get(3).database().number(COUNT)).isGreaterThan(CHUNKS / 3));
        soon().untilAsserted(() -> assertThat(sum(COUNT)).isEqualTo(3 * CHUNKS));
    }

    @Test
    void a_store_without_a_quorum_fails_with_advice() {
        try (TestNetwork two = TestNetwork.start(2,
                Map.of("allow-private-peers", "true", "gossip-period", "PT0.5S", "heal-delay", "PT1H"))) {
            two.stop(1);
            Reply refused = TestClient.of(two.node(0)).put("/api/drive/object", new byte[100_000]);
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.text()).contains("too-few-servers", "only 1 can be reached", "APIDRIVE_ACK");
            assertThat(refused.header("Retry-After")).isNotEmpty();
        }
    }

    @Test
    void a_damaged_copy_is_not_served_and_is_healed() {
        network(3);
        Chunk chunk = chunk(7);
        put(nodes.get(0), chunk, "?ack=all");
        TestDatabase damaged = nodes.get(1).database();
        damaged.execute("UPDATE apidrive.chunk_data SET data = overlay(data PLACING '\\x00' FROM 3)");

        assertThat(get(nodes.get(1), chunk)).isEqualTo(chunk.data());
        soon().untilAsserted(() ->
                assertThat(damaged.number("SELECT count(*) FROM apidrive.chunk WHERE damaged_at IS NULL")).isOne());
    }

    @Test
    void a_missing_chunk_gives_404_or_503_if_a_replica_is_down() {
        network(3);
        assertThat(chunks(nodes.get(0)).get(chunk(1).id().toString()).status()).isEqualTo(404);
        nodes.remove(2).close();
        Reply answer = chunks(nodes.get(0)).get(chunk(2).id().toString());
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    }

    private void network(int count) {
        for (int i = 0; i < count; i++) {
            nodes.add(join());
        }
        soon().untilAsserted(() -> {
            for (TestNode node : nodes) {
                assertThat(active(node)).isEqualTo(count);
            }
        });
    }

    private TestNode join() {
        TestDatabase database = TestDatabase.withPartitions();
        databases.add(database);
        Map<String, String> settings =
                new HashMap<>(Map.of("zone", "z" + nodes.size() % 3, "allow-private-peers", "true",
                "gossip-period", "PT0.5S", "heal-delay", "PT2S", "slots", "1000"));
        if (!nodes.isEmpty()) {
            settings.put("join", nodes.get(0).uri("").toString());
        }
        return TestNode.start(database, settings);
    }

    private List<Chunk> storeAll() {
        List<Chunk> chunks = new ArrayList<>();
        for (int i = 0; i < CHUNKS; i++) {
            chunks.add(chunk(i));
            assertThat(put(nodes.get(i % nodes.size()), chunks.get(i), "").status()).isEqualTo(200);
        }
        return chunks;
    }

    private long sum(String sql) {
        return nodes.stream().mapToLong(node -> node.database().number(sql)).sum();
    }

    private long copies(Chunk chunk) {
        return sum("SELECT count(*) FROM apidrive.chunk WHERE id = '" + chunk.id() + "'");
    }

    private long active(TestNode node) {
        byte[] answer = TestClient.of(node).get("/api/drive/servers", "Accept", "application/json").bytes();
        List<Document> servers = Format.JSON.readDocuments(answer);
        return servers.stream().filter(server -> server.text("State").filter("active"::equals).isPresent()).count();
    }

    private Reply put(TestNode node, Chunk chunk, String query) {
        return chunks(node).put(chunk.id() + query, chunk.data(), "Content-Type", "application/octet-stream");
    }

    private byte[] get(TestNode node, Chunk chunk) {
        return chunks(node).get(chunk.id().toString()).bytes();
    }

    private static TestClient chunks(TestNode node) {
        return TestClient.of(node).under("/api/drive/chunk/");
    }

    private static Chunk chunk(int number) {
        return Chunk.of(("chunk " + number).repeat(50).getBytes(UTF_8));
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(100));
    }
}
