package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The replication status in views and metrics, while a real network loses its servers. */
class ReplicationMetricsIT {
    private static final int CHUNKS = 30;
    private static TestNetwork network;
    private static TestNode one;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        network = TestNetwork.start(3,
                Map.of("allow-private-peers", "true", "gossip-period", "PT0.5S", "pool", "6", "heal-delay", "PT1H"));
        one = network.node(0);
        admin = adminSession(one);
        for (int i = 0; i < CHUNKS; i++) {
            store("?ack=all", i);
        }
        store("?copies=1", CHUNKS);
        network.awaitReplicas();
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void views_and_metrics_follow_a_network_that_loses_its_servers() {
        noChunkIsAtRiskWhileAllServersAreUp();
        allPartitionsAreCompleteAfterSync();
        allChunksAreAtRiskOnTheLastServer();
    }

    private static void noChunkIsAtRiskWhileAllServersAreUp() {
        long alone = one.database().number("SELECT count(*) FROM apidrive.chunk WHERE copies = 1");
        awaitStatus(() -> {
            assertThat(rows("SELECT wanted || '/' || known || ': ' || chunks FROM apidrive_view.copies WHERE wanted "
                    + "= 3"))
                    .containsExactly("3/3: " + CHUNKS);
            assertThat(rows("SELECT state || ' ' || chunks FROM apidrive_view.risk "
                    + "JOIN apidrive_view.peers USING (url, state) "
                    + "WHERE NOT is_this_node")).containsExactly("active 0", "active 0");  // may be suspect under load
            assertThat(rows("SELECT chunks::text FROM apidrive_view.risk JOIN apidrive_view.peers ON id = server "
                    + "WHERE is_this_node"))
                    .as("chunks that were stored with copies=1").containsExactly(Long.toString(alone));
        });
        awaitMetric("apidrive_copies_chunks{known=\"3\",wanted=\"3\"}", CHUNKS);
        assertThat(TestClient.of(one).metric("apidrive_replication_status_age_seconds")).isBetween(0.0, 40.0);
    }

    private static void allPartitionsAreCompleteAfterSync() {
        awaitStatus(() -> {
            admin.post("network/sync");
            assertThat(rows("SELECT complete || ' ' || partitions FROM apidrive_view.partitions"))
                    .containsExactly("3 1024");
            assertThat(rows("SELECT COALESCE(error, 'done') || ' ' || (now() - at < interval '1 minute') FROM "
                    + "apidrive_view.comparisons"))
                    .containsExactly("done true", "done true");
            assertThat(rows("SELECT sum(chunks)::text FROM apidrive_view.partitions"))
                    .containsExactly(Long.toString(one.database().number("SELECT count(*) FROM apidrive.chunk")));
        });
        awaitMetric("apidrive_partitions{complete=\"3\"}", 1_024);
        awaitMetric("apidrive_compared_servers{outcome=\"failed\"}", 0);
    }

    private static void allChunksAreAtRiskOnTheLastServer() {
        long kept = one.database().number("SELECT count(*) FROM apidrive.chunk");
        network.stop(1);
        network.stop(2);
        awaitStatus(() -> {
            assertThat(rows("SELECT known || ': ' || chunks FROM apidrive_view.copies WHERE wanted = 3"))
                    .containsExactly("1: " + CHUNKS);
            assertThat(rows("SELECT chunks::text FROM apidrive_view.risk WHERE chunks > 0"))
                    .containsExactly(Long.toString(kept));
            assertThat(rows("SELECT DISTINCT complete::text FROM apidrive_view.partitions")).containsExactly("1");
        });
        String id = admin.get("node").document().text("Id").orElseThrow();
        awaitMetric("apidrive_risk_chunks{server=\"" + id + "\"}", kept);
        awaitMetric("apidrive_partitions{complete=\"1\"}", 1_024);
        assertThat(metrics()).noneMatch(line -> line.startsWith("apidrive_partitions{complete=\"3\"}"));
        assertThat(admin.get("network/risk").text())
                .contains("\"Away\":0", "\"Id\":\"" + id + "\",\"Chunks\":" + kept + "}");
    }

    /**
     * Requests counts until all assertions hold together. The job runs asynchronously, and it repeats its last count
     * while the servers are compared, so one right value does not show that the others are current.
     */
    private static void awaitStatus(ThrowingRunnable assertions) {
        soon(() -> {
            assertThat(admin.post("jobs/replication-status/run").status()).isLessThan(300);
            assertions.run();
        });
    }

    /** With gossip this fast, a busy node can count as dead for a moment. Storing a chunk twice is harmless. */
    private static void store(String query, int number) {
        soon(() -> assertThat(TestClient.of(one).put("/api/drive/chunk" + query, "test chunk " + number).status())
                .isEqualTo(200));
    }

    private static void soon(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(300)).untilAsserted(assertion);
    }

    /** Waits for the value, because a series disappears briefly during an update. */
    private static void awaitMetric(String series, double value) {
        soon(() -> assertThat(TestClient.of(one).metric(series)).isEqualTo(value));
    }

    private static List<String> metrics() {
        return TestClient.of(one).read("/metrics").lines().toList();
    }

    private static List<String> rows(String sql) throws SQLException {
        try (Connection connection = one.database().runner().getConnection();
                Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
