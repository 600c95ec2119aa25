package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What an administrator does to the servers of a network is audited. */
class NetworkAuditIT {
    @Test
    void the_audit_log_names_each_action_on_the_network() {
        try (TestNetwork network = TestNetwork.start(3, TestNetwork.closed(TestNode.NETWORK_KEY_FILE))) {
            TestNode node = network.node(0);
            TestClient admin = adminSession(node);
            network.stop(2);
            Document dead = Awaitility.await().until(
                    () -> TestClient.of(node).get("/api/drive/servers?state=dead").documents(),
                    servers -> !servers.isEmpty()).get(0);

            admin.ok("POST", "jobs/expiry/run");
            admin.ok("POST", "network/release");
            admin.ok("POST", "network/join", "Urls", List.of(network.node(1).uri("").toString()));
            admin.ok("PUT", "network/state", "State", "read-only");
            admin.ok("DELETE", "network/servers/" + dead.text("Id").orElseThrow());

            assertThat(node.directory().texts("SELECT action FROM directory.audit ORDER BY number"))
                    .containsSubsequence("run-job", "release-now", "join-network", "set-state", "forget-server");
        }
    }
}
