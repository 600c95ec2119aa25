package apidrive.directory.files.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The views of the directory name the files that are in danger, and say who uses and shares what. */
class CopyReportIT {
    private static final String FILES = "/api/drive/files/public/";
    private static final String DAMAGED = "SELECT concat_ws(' ', path, state, known, wanted) "
            + "FROM apidrive_view.damaged_files ORDER BY path";
    private static final String AT_RISK = "SELECT url || ' ' || path FROM apidrive_view.files_at_risk ORDER BY path";

    @Test
    void names_the_files_that_lack_copies_or_depend_on_one_server() {
        try (TestNetwork network = TestNetwork.start(3, TestNetwork.closed(TestNode.NETWORK_KEY_FILE))) {
            TestNode node = network.node(0);
            TestClient.of(node).put(FILES + "a.txt", "a").is(201);
            await().until(() -> network.node(2).database().number("SELECT count(*) FROM apidrive.pin") > 0);
            awaitRows(node, "SELECT count(*)::text FROM apidrive_view.copy_reports WHERE is_reachable", "3");
            awaitRows(node, DAMAGED);
            awaitRows(node, AT_RISK);

            network.stop(2);
            awaitRows(node, DAMAGED, "a.txt missing copies 2 3");
            awaitRows(node, AT_RISK);

            network.stop(1);
            awaitRows(node, DAMAGED, "a.txt missing copies 1 3");
            awaitRows(node, AT_RISK, node.uri("") + " a.txt");
        }
    }

    @Test
    void a_single_server_has_the_only_copy_of_every_file() {
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true"))) {
            TestClient.of(node).put(FILES + "a.txt", "a").is(201);
            TestClient.of(node).put(FILES + "b.txt", "bb").is(201);
            node.database().execute("UPDATE apidrive.chunk SET damaged_at = now() WHERE size = 2");

            awaitRows(node, AT_RISK, node.uri("") + " a.txt", node.uri("") + " b.txt");
            awaitRows(node, DAMAGED, "b.txt unreadable 0 1");
        }
    }

    @Test
    void lists_the_usage_of_accounts_and_their_shares() {
        try (TestNode node = TestNode.start()) {
            TestClient ada = TestAccounts.invite(TestAccounts.administrator(node), "ada");
            ada.put("/api/drive/files/ada/notes/a.txt", "old").is(201);
            ada.put("/api/drive/files/ada/notes/a.txt", "newer");
            ada.ok("POST", "/api/drive/shares", "Space", "ada", "Path", "notes/", "Kind", "link");

            assertThat(node.directory().texts(
                    "SELECT concat_ws(' ', name, files, current_bytes, bytes) FROM apidrive_view.accounts"))
                    .containsExactly("ada 1 5 8");
            assertThat(node.directory().texts(
                    "SELECT concat_ws(' ', space, path, kind, creator, may_read, may_add) FROM apidrive_view.shares"))
                    .containsExactly("ada notes/ link ada t f");
        }
    }

    private static void awaitRows(TestNode node, String sql, String... rows) {
        TestClient admin = TestAccounts.administrator(node);
        await().untilAsserted(() -> {
            admin.post("/api/admin/jobs/replication-status/run");
            admin.post("/api/admin/jobs/copy-reports/run");
            assertThat(node.directory().texts(sql)).isEqualTo(List.of(rows));
        });
    }
}
