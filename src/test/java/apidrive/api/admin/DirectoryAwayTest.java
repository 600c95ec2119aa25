package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminApi;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestAdmin.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.LogRecorder;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A private drive whose directory has stopped answering. */
class DirectoryAwayTest {
    private static final String CHUNK = "/api/drive/chunk";
    private static TestDatabase directory;
    private static TestNode node;
    private static TestClient earlierAdmin;
    private static TestClient recentWriter;
    private static TestClient idleWriter;
    private static TestClient revokedWriter;

    @BeforeAll
    static void startAndLoseTheDirectory() {
        directory = TestDatabase.forDirectory();
        Map<String, String> settings = new HashMap<>(directory.directorySettings());
        settings.put("public-access", "none");
        node = TestNode.start(settings);
        earlierAdmin = adminSession(node);
        recentWriter = writer();
        revokedWriter = writer();
        recentWriter.put(CHUNK, "before").is(200);
        assertThat(revokedWriter.get("/api/drive/slots").status()).isEqualTo(200);
        earlierAdmin.delete("tokens/" + earlierAdmin.get("tokens").documents().stream()
                .reduce((one, later) -> later).orElseThrow().text("Id").orElseThrow()).is(204);
        double checks = Awaitility.await().until(DirectoryAwayTest::accessChecks, Double::isFinite);
        Awaitility.await().until(() -> accessChecks() >= checks + 2);  // the first may have begun earlier
        idleWriter = writer();

        directory.refuseConnections();
        Awaitility.await().until(() -> TestClient.of(node).get("/health/ready").status() == 503);
    }

    private static double accessChecks() {
        return TestClient.of(node).metric("apidrive_job_steps_total{job=\"access-check\"}");
    }

    @AfterAll
    static void stop() {
        node.close();
        directory.close();
    }

    @Test
    void the_health_check_tells_strangers_what_happened_and_what_to_do() {
        Document health = TestClient.of(node).documented().get("/health/ready").document();

        assertThat(health.get("Checks", Document.class).orElseThrow().members())
                .containsEntry("Database", "up").containsEntry("Directory", "down");
        Document state = health.get("Directory", Document.class).orElseThrow();
        assertThat(state.text("State")).contains("unreachable");
        assertThat(state.text("Advice").orElseThrow()).contains("apidrive directory restore");
    }

    @Test
    void the_metrics_report_the_directory_and_still_count_the_slots() {
        assertThat(TestClient.of(node).read("/metrics"))
                .contains("apidrive_directory_state{state=\"unreachable\"} 1.0",
                        "apidrive_directory_state{state=\"up\"} 0.0", "apidrive_directory_copies NaN",
                        "apidrive_directory_jobs 0.0", "apidrive_ready 0.0")
                .doesNotContain("apidrive_slots_used NaN");
    }

    @Test
    void only_a_token_that_was_valid_shortly_before_stores_chunks() {
        assertThat(recentWriter.put(CHUNK, "meanwhile").status()).isEqualTo(200);
        assertThat(idleWriter.put(CHUNK, "unknown here").status()).isEqualTo(503);
        assertThat(revokedWriter.put(CHUNK, "revoked").status()).isEqualTo(503);
        assertThat(TestClient.of(node).put(CHUNK, "no token").status()).isEqualTo(401);
        assertThat(recentWriter.get("/api/admin/node").status()).isEqualTo(403);
    }

    @Test
    void an_earlier_administrator_reads_the_node_but_changes_nothing() {
        for (String path : List.of("session", "node", "directory", "storage", "jobs", "network", "network/repair",
                "network/risk", "network/unreachable-owners", "slots", "chunks", "blocks", "clients", "database",
                "settings", "history", "health")) {
            assertThat(earlierAdmin.get(path).status()).as(path).isEqualTo(200);
        }
        assertThat(earlierAdmin.get("directory").document().get("Safety")).isEmpty();
        assertThat(earlierAdmin.post("jobs/expiry/run").status()).isEqualTo(503);
    }

    @Test
    void a_link_from_the_command_line_opens_the_node_once() {
        String link = linkToken(node);
        TestClient operator = adminApi(node).session(signIn(adminApi(node), link));

        assertThat(operator.get("node").status()).isEqualTo(200);
        assertThat(signIn(adminApi(node), link).status()).isEqualTo(401);
        assertThat(operator.delete("session").status()).isEqualTo(204);
        assertThat(operator.get("node").status()).isEqualTo(503);
    }

    @Test
    void an_operators_action_is_logged_in_place_of_being_audited() {
        try (LogRecorder log = new LogRecorder()) {
            adminSession(node).json("PUT", "limits", "Client", "192.0.2.7", "Chunks", 5).is(200);

            assertThat(log.lines()).anyMatch(line -> line.contains("action=set-limit subject=192.0.2.7/32"));
        }
    }

    @Test
    void routes_and_jobs_of_the_directory_are_refused_with_the_reason() {
        TestClient operator = adminSession(node);

        for (Reply refused : List.of(operator.get("tokens"), operator.get("audit"), operator.get("spaces"),
                operator.post("jobs/sessions/run"), operator.json("POST", "fsck", "Part", "files"))) {
            assertThat(refused.is(503).text()).contains("directory-unavailable", "does not answer");
        }
    }

    private static TestClient writer() {
        return TestClient.of(node).bearer(createToken(earlierAdmin, "writer"));
    }
}
