package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A node in a container, while its database is down, cannot be used, or hangs. */
class NodeListenerIT {
    @Test
    void answers_503_until_the_database_is_up_then_starts() {
        try (TestDatabase database = TestDatabase.withPartitions()) {
            database.executeOutside("ALTER DATABASE " + database.name() + " RENAME TO away");
            try (TestNode node = TestNode.startLater(database)) {
                Reply refused = get(node, "/api/drive/slots");
                assertThat(refused.status()).isEqualTo(503);
                assertThat(refused.headers().firstValue("Retry-After")).hasValue("5");
                assertThat(refused.text()).contains("urn:apidrive:problem:not-ready", "it may wait for its database");
                assertThat(get(node, "/health/live").status()).isEqualTo(200);

                database.executeOutside("ALTER DATABASE away RENAME TO " + database.name());
                Awaitility.await().until(() -> get(node, "/health/ready").status() == 200);
                assertThat(get(node, "/api/drive/slots").status()).isEqualTo(200);
                assertThat(get(node, "/admin/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    void retries_the_start_while_the_database_is_read_only() {
        try (TestDatabase database = TestDatabase.migrated()) {
            database.executeOutside("ALTER DATABASE " + database.name() + " SET default_transaction_read_only = on");
            try (TestNode node = TestNode.startLater(database)) {
                assertThat(get(node, "/health/ready").status()).isEqualTo(503);
                database.executeOutside("ALTER DATABASE " + database.name() + " RESET default_transaction_read_only");
                Awaitility.await().until(() -> get(node, "/health/ready").status() == 200);
            }
        }
    }

    @Test
    void a_container_can_stop_a_node_that_waits_for_its_database() {
        try (TestDatabase database = TestDatabase.withPartitions()) {
            database.executeOutside("ALTER DATABASE " + database.name() + " RENAME TO away");
            TestNode.startLater(database).close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().equals("apidrive-start"));
            database.executeOutside("ALTER DATABASE away RENAME TO " + database.name());
        }
    }

    @Test
    void a_node_whose_migration_fails_answers_503_and_names_the_log() {
        try (TestDatabase database = TestDatabase.empty()) {
            database.execute("CREATE SCHEMA apidrive; CREATE TABLE apidrive.node (belongs_to text)");
            try (TestNode node = TestNode.startLater(database)) {
                assertThat(get(node, "/health/ready").text()).contains("the node could not start; its log says why");
                assertThat(get(node, "/health/ready").status()).isEqualTo(503);
            }
        }
    }

    @Test
    void health_and_metrics_answer_while_the_database_hangs() throws Exception {
        try (TestNode node = TestNode.start(); var connection = node.database().superuser().getConnection()) {
            connection.setAutoCommit(false);
            connection.createStatement()
                    .execute("LOCK apidrive.node, apidrive.slot_shard, apidrive.heal IN ACCESS EXCLUSIVE MODE");
            Awaitility.await().until(() -> get(node, "/health/ready").status() == 503);
            assertThat(get(node, "/metrics").text()).contains("apidrive_ready 0.0", "apidrive_slots_used NaN");
            connection.rollback();
            Awaitility.await().until(() -> get(node, "/metrics").text().contains("apidrive_ready 1.0"));
        }
    }

    private static Reply get(TestNode node, String path) {
        return TestClient.of(node).get(path);
    }
}
