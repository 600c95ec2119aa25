package apidrive.app;

import static apidrive.testing.TestFiles.UPLOADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Chunk;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Several WARs on one database are one node. */
class SeveralNodesIT {
    private static final String FILE = "/api/drive/files/public/raced";
    private static final int WRITERS = 20;
    private static final Map<String, String> THREE_SLOTS = Map.of("slots", "3");

    private TestDatabase database = TestDatabase.migrated();

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void one_war_returns_the_chunk_that_another_stored() {
        try (TestNode one = TestNode.start(database, Map.of()); TestNode other = TestNode.start(database, Map.of())) {
            Chunk chunk = Chunk.of("shared".getBytes(StandardCharsets.UTF_8));
            assertThat(put(one, chunk)).isEqualTo(200);
            assertThat(get(other, chunk)).isEqualTo(chunk.data());
            assertThat(get(one, chunk)).isEqualTo(chunk.data());
        }
    }

    @Test
    void only_one_concurrent_write_succeeds_if_they_are_conditional() {
        try (TestNode one = TestNode.start(database, Map.of()); TestNode other = TestNode.start(database, Map.of())) {
            assertThat(race(one, other, "If-None-Match", "*")).containsOnly(201, 412).containsOnlyOnce(201);
            String tag = TestClient.of(other).head(FILE).header("ETag");
            assertThat(race(one, other, "If-Match", tag)).containsOnly(200, 412).containsOnlyOnce(200);
            assertThat(race(one, other, "Content-Type", "text/plain")).containsOnly(200);
            assertThat(TestClient.of(one).head(FILE).header("Apidrive-Version"))
                    .isEqualTo(Integer.toString(2 + WRITERS));
        }
    }

    @Test
    void wars_share_their_slots_and_their_identity() {
        try (TestNode one = TestNode.start(database, THREE_SLOTS);
                TestNode other = TestNode.start(database, THREE_SLOTS)) {
            int[] statuses = new int[4];
            for (int i = 0; i < statuses.length; i++) {
                statuses[i] = put(i % 2 == 0 ? one : other, Chunk.of(new byte[] {(byte) i}));
            }

            assertThat(statuses).containsExactly(200, 200, 200, 507);
            assertThat(text(one, "/api/drive/slots")).isEqualTo(text(other, "/api/drive/slots"));
            assertThat(id(one)).isEqualTo(id(other));
        }
    }

    @Test
    void one_war_keeps_working_when_another_stops() {
        try (TestNode stays = TestNode.start(database, Map.of())) {
            Chunk chunk = Chunk.of("left behind".getBytes(StandardCharsets.UTF_8));
            try (TestNode ends = TestNode.start(database, Map.of())) {
                put(ends, chunk);
            }

            assertThat(get(stays, chunk)).isEqualTo(chunk.data());
            assertThat(put(stays, Chunk.of(new byte[] {9}))).isEqualTo(200);
        }
    }

    @Test
    void on_a_migrated_database_a_node_needs_no_owner() {
        try (TestNode node = TestNode.start(database, Map.of("jdbc-owner", ""))) {
            assertThat(put(node, Chunk.of(new byte[] {1}))).isEqualTo(200);
        }
    }

    @Test
    void on_an_empty_database_a_node_requires_an_owner() {
        database.close();
        database = TestDatabase.empty();

        assertThatThrownBy(() -> TestNode.start(database, Map.of("jdbc-owner", "")))
                .hasStackTraceContaining("APIDRIVE_JDBC_OWNER");
    }

    /** Writes one file through both nodes at once, with this header field; returns the statuses. */
    private List<Integer> race(TestNode one, TestNode other, String field, String value) {
        return TestClient.concurrently(WRITERS, writer -> TestClient.of(writer % 2 == 0 ? one : other).with(UPLOADER)
                .put(FILE, field + writer, field, value).status());
    }

    private int put(TestNode node, Chunk chunk) {
        return TestClient.of(node).put("/api/drive/chunk/" + chunk.id(), chunk.data(), "Content-Type",
                "application/octet-stream").status();
    }

    private byte[] get(TestNode node, Chunk chunk) {
        return TestClient.of(node).get("/api/drive/chunk/" + chunk.id()).bytes();
    }

    private String text(TestNode node, String path) {
        return TestClient.of(node).get(path, "Accept", "application/json").text();
    }

    /** Returns the node's id from its server list. */
    private String id(TestNode node) {
        String servers = text(node, "/api/drive/servers");
        return servers.substring(servers.indexOf("\"Id\""), servers.indexOf(',', servers.indexOf("\"Id\"")));
    }
}
