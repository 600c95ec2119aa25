package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.client.cli.ExitCode;
import apidrive.common.sql.Sql;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API, the metrics and {@code status} of one server show what is wrong on another. */
class DriveHealthIT {
    /** Summaries and the count of copies use this table, and lists of ids do not. */
    private static final String BREAK_SUMMARIES = "ALTER TABLE apidrive.chunk_sum RENAME TO hidden";
    private static final String PINNED = "SELECT count(*) FROM apidrive.chunk WHERE is_pinned AND size = 777";

    @Test
    void a_new_server_gets_its_copies_without_summaries_and_its_faults_are_seen_elsewhere(@TempDir Path folder)
            throws IOException {
        try (TestNode first = TestNode.start(Map.of("network-key-file", TestNode.NETWORK_KEY_FILE.toString(),
                "allow-private-peers", "true", "gossip-period", "PT0.5S"))) {
            TestClient admin = adminSession(first);
            Path token = Files.writeString(folder.resolve("token"), createToken(admin, "token"));
            assertThat(TestClient.of(first).write("/api/drive/files/public/early", "x".repeat(777))).isEqualTo(201);
            first.database().execute(BREAK_SUMMARIES);

            try (TestNode second = first.startPeer(Map.of())) {
                String name = second.uri("").getAuthority();
                await().until(() -> second.database().number(PINNED) == 1);
                awaitCheck(admin, "reports", "ok");
                awaitCheck(admin, "copies", "unknown");
                first.database().execute("ALTER TABLE apidrive.hidden RENAME TO chunk_sum");
                awaitCheck(admin, "copies", "ok");

                second.database().execute("ALTER TABLE apidrive.heal RENAME TO hidden");
                awaitCheck(admin, "copies", "unknown");
                assertThat(admin.read("network/repair")).contains("\"IsCounted\":false");
                assertThat(TestClient.of(first).read("/metrics")).contains("apidrive_health 2.0");
                second.database().execute("ALTER TABLE apidrive.hidden RENAME TO heal");

                second.database().execute("""
                        CREATE FUNCTION apidrive.fail() RETURNS trigger LANGUAGE plpgsql
                            AS 'BEGIN RAISE disk_full; END';
                        CREATE TRIGGER fail BEFORE INSERT ON apidrive.chunk EXECUTE FUNCTION apidrive.fail()""");
                TestClient.of(second).write("/api/drive/files/public/late", "more");
                awaitCheck(admin, "disk", "critical");
                Cli.Run status = Cli.run("status", "--server", first.uri(""), "--token-file", token);
                assertThat(status.code()).isEqualTo(ExitCode.FAILED);
                assertThat(status.out()).contains("The disk of " + name + " is full",
                        first.uri("/docs/operate/health.html") + "#disk");
            }
        }
    }

    @Test
    void the_metrics_keep_their_last_values_while_a_query_waits() throws SQLException {
        try (TestNode node = TestNode.start(); Connection blocker = node.database().superuser().getConnection()) {
            TestClient client = TestClient.of(node);
            await().until(() -> client.read("/metrics").contains("apidrive_slots_used 0.0"));

            blocker.setAutoCommit(false);
            Sql.run(blocker, "LOCK TABLE apidrive.slot_shard, apidrive.heal");

            assertThat(client.get("/metrics").is(200).text()).contains("apidrive_health ");
            await().until(() -> client.read("/metrics").contains("apidrive_slots_used 0.0"));
        }
    }

    private static void awaitCheck(TestClient admin, String name, String result) {
        await().untilAsserted(() -> assertThat(admin.read("health"))
                .contains("\"Name\":\"" + name + "\",\"Result\":\"" + result + "\""));
    }
}
