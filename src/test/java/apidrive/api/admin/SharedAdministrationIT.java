package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminApi;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.api.admin.auth.FirstLink;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Administrators belong to the drive, and not to one of its nodes. */
class SharedAdministrationIT {
    private static final Logger LINKS = Logger.getLogger(FirstLink.class.getName());

    @AfterEach
    void silenceLinks() {
        LINKS.setLevel(null);
    }

    @Test
    void tokens_sessions_and_the_audit_log_outlive_their_node(@TempDir Path folder) throws Exception {
        try (TestDatabase directory = TestDatabase.forDirectory(); TestNode staying = start(directory)) {
            TestClient here = adminSession(staying);
            Awaitility.await().until(() -> here.get("directory").document().text("JobServer").isPresent());
            TestClient session;
            String token;
            String url;
            try (TestNode lost = staying.startPeer(Map.of())) {
                session = adminSession(lost);
                token = createToken(session, "token");
                url = lost.uri("").toString();
                session.post("jobs/expiry/run").is(204);
                Awaitility.await().untilAsserted(() -> assertThat(session.post("jobs/sessions/run").is(409).text())
                        .as("a job of the directory").contains(staying.uri("").toString()));
            }

            assertThat(adminApi(staying).bearer(token).get("node").status()).isEqualTo(200);
            assertThat(session.at(staying).get("audit").documents())
                    .filteredOn(row -> row.text("Subject").orElseThrow().equals("expiry"))
                    .extracting(row -> row.text("Server").orElseThrow()).containsExactly(url);
            Path file = Files.writeString(folder.resolve("token"), token);
            Awaitility.await().untilAsserted(() ->
                    assertThat(Cli.run("status", "--server", staying.uri(""), "--token-file", file).out())
                            .contains("At risk if a machine fails", "one copy", "WARNING: A power cut"));
        }
    }

    @Test
    void a_new_drive_logs_one_link_when_its_directory_answers_at_last() {
        LINKS.setLevel(Level.INFO);
        try (TestDatabase directory = TestDatabase.forDirectory(); LogRecorder log = new LogRecorder()) {
            directory.refuseConnections();
            try (TestNode node = start(directory)) {
                assertThat(links(log)).isZero();

                directory.allowConnections();
                Awaitility.await().until(() -> links(log) > 0);
                node.startPeer(Map.of()).close();

                assertThat(links(log)).isOne();
            }
        }
    }

    private static long links(LogRecorder log) {
        return log.lines().stream().filter(line -> line.contains("/admin/#")).count();
    }

    private static TestNode start(TestDatabase directory) {
        Map<String, String> settings = new HashMap<>(directory.directorySettings());
        settings.putAll(Map.of("network-key-file", TestNode.NETWORK_KEY_FILE.toString(), "allow-private-peers", "true",
                "gossip-period", "PT0.5S"));
        return TestNode.start(settings);
    }
}
