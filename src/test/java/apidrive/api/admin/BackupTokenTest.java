package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.backup.Backups;
import apidrive.backup.Console;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTokenTest {
    private static final String HOLDS = "/api/admin/backup/holds";
    private static TestNode node;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("public-access", "none"));
        admin = administrator(node);
        admin.put("/api/drive/files/public/plans", "plans").ok();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void makes_a_complete_backup_and_learns_no_name(@TempDir Path folder) throws Exception {
        String token = createToken(admin);
        PrintWriter silent = new PrintWriter(Writer.nullWriter());
        String name = "/api/admin/backup/names/"
                + node.directory().texts("SELECT content FROM directory.content").get(0);

        try (BackupTarget target = BackupLocation.of(folder).open()) {
            assertThat(new Backups(target, new Console(silent, silent, true))
                    .add(new NodeQuery(ServerUrl.parse(node.uri("").toString()), token), false)).isTrue();
        }

        assertThat(admin.read("/api/admin/backup-plan")).contains(folder.toString());
        assertThat(admin.read(name)).contains("plans");
        assertThat(TestClient.of(node).bearer(token).get(name).document().text("Name")).hasValue("");
        assertThat(admin.read("/api/admin/tokens")).contains("backup-token");
    }

    @Test
    void is_refused_by_other_routes_and_protocols_also_right_after_a_use() {
        String token = createToken(admin);

        for (TestClient script : List.of(TestClient.of(node).bearer(token), TestClient.of(node).basic(token))) {
            for (String route : List.of("GET /api/admin/tokens", "POST /api/admin/tokens", "POST /api/admin/links",
                    "GET /api/admin/session", "GET /api/drive/files/public/plans", "PUT /api/drive/object",
                    "GET /dav/public/plans", "GET /ocs/v2.php/cloud/user")) {
                TestClient.of(node).bearer(token).post(HOLDS).ok();
                assertThat(script.status(route.split(" ")[0], route.split(" ")[1])).as(route).isEqualTo(401);
            }
        }
        assertThat(TestAdmin.signIn(TestAdmin.adminApi(node), token).status()).isEqualTo(401);
        assertThat(TestClient.of(node).bearer(token).status("GET", "/api/admin/backup/../tokens")).isIn(400, 401, 404);
        assertThat(TestClient.of(node).bearer(token).status("GET", "/api/admin/backup-plan")).isEqualTo(401);
    }

    @Test
    void works_only_while_its_maker_is_an_administrator() {
        TestClient script = TestClient.of(node).bearer(createToken(appoint(admin, "ada")));
        appoint(admin, "bob");
        script.post(HOLDS).ok();

        admin.ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", false);

        script.post(HOLDS).is(401);
    }

    private static String createToken(TestClient maker) {
        return maker.ok("POST", "/api/admin/tokens", "Name", "nightly", "Kind", "backup-token").text("Token")
                .orElseThrow();
    }
}
