package apidrive.api.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.http.auth.AuthHeaders;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a sync app asks before it lists files. */
class SyncProtocolTest {
    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static SyncApp ada;

    @BeforeAll
    static void start() {
        admin = TestAccounts.administrator(node);
        ada = SyncApp.invite(admin, "ada");
    }

    @Test
    void the_status_needs_no_sign_in() {
        Document status = TestClient.of(node).get("/status.php").ok();

        assertThat(status.members()).containsEntry("installed", true).containsEntry("productname", "API Drive");
        assertThat(TestClient.of(node).status("GET", "/index.php/204")).isEqualTo(204);
    }

    @Test
    void the_address_of_a_page_leads_an_app_to_that_of_the_drive() {
        for (String page : List.of("/drive", "/account")) {
            assertThat(TestClient.of(node).get(page + "/status.php").is(301).header("Location"))
                    .isEqualTo(node.uri("/status.php").toString());
        }
    }

    @Test
    void the_envelope_follows_the_version_and_the_format() {
        assertThat(ada.client().get("/ocs/v1.php/cloud/capabilities?format=json").text())
                .contains("\"statuscode\":100", "\"chunking\":\"1.0\"");
        assertThat(ada.client().get("/ocs/v2.php/cloud/capabilities").text())
                .contains("<statuscode>200</statuscode>", "<bigfilechunking>1</", "<element>SHA1</element>");
    }

    @Test
    void the_user_has_the_quota_of_the_own_space() {
        SyncApp bob = SyncApp.invite(admin, "bob");
        assertThat(bob.ocs("cloud/user").get("quota", Document.class).orElseThrow().number("total")).hasValue(-3);

        admin.json("PUT", "/api/admin/spaces/" + bob.name(), "Quota", 1_000_000).is(204);
        bob.browser().put(TestFiles.FILES + bob.name() + "/a", new byte[250_000]).is(201);

        Document user = bob.ocs("cloud/users/" + bob.name());
        assertThat(user.text("id")).hasValue(bob.name());
        assertThat(user.get("quota", Document.class).orElseThrow().number("free")).hasValue(750_000);
        assertThat(ada.client().status("GET", "/ocs/v1.php/cloud/users/" + bob.name())).isEqualTo(404);
    }

    @Test
    void an_avatar_has_the_initials_of_the_display_name() throws IOException {
        SyncApp bob = SyncApp.invite(admin, "bob");
        String url = "/index.php/avatar/" + bob.name() + "/64";
        Reply before = ada.client().get(url).is(200);
        ada.client().get(url, "If-None-Match", before.header("ETag")).is(304);

        admin.ok("PUT", "/api/admin/accounts/" + bob.name(), "DisplayName", "Ömer Brown");

        Reply after = ada.client().get(url, "If-None-Match", before.header("ETag")).is(200);
        assertThat(after.bytes()).isNotEqualTo(before.bytes());
        assertThat(ImageIO.read(new ByteArrayInputStream(
                ada.client().get("/remote.php/dav/avatars/" + bob.name() + "/9999.png").is(200).bytes())).getWidth())
                .isEqualTo(512);
        ada.client().get("/index.php/avatar/unknown/64").is(404);
        TestClient.of(node).get(url).is(401);
    }

    /** The apps take 404 for "not installed". The desktop app would take an empty success for unsigned terms. */
    @Test
    void a_missing_feature_is_not_announced_and_not_found() {
        assertThat(ada.client().get("/ocs/v2.php/cloud/capabilities?format=json").text())
                .contains("\"versioning\":true", "\"activity\"", "\"ocs-endpoints\"", "\"systemtags\"")
                .doesNotContain("comments", "user_status", "directEditing", "external", "push");
        for (String route : List.of("apps/terms_of_service/terms", "core/navigation/apps", "apps/external/api/v1",
                "apps/user_status/api/v1/user_status", "apps/files/api/v1/directEditing", "hovercard/v1/ada",
                "apps/dashboard/api/v1/widgets", "apps/notifications/api/v2/push")) {
            List.of("GET", "POST", "PUT").forEach(method ->
                    assertThat(ada.client().status(method, "/ocs/v2.php/" + route)).as(route).isEqualTo(404));
        }
        List.of("PROPFIND", "POST").forEach(method ->
                assertThat(ada.client().status(method, "/remote.php/dav/comments/files/1")).isEqualTo(404));
        assertThat(ada.client().status("PUT", "/ocs/v2.php/cloud/users/" + ada.name())).isEqualTo(405);
    }

    @Test
    void a_failure_has_its_status_and_a_message_that_apps_show() {
        Reply stranger = TestClient.of(node).get("/ocs/v1.php/cloud/user?format=json").is(401);

        assertThat(stranger.header("WWW-Authenticate")).isEqualTo(AuthHeaders.BASIC_CHALLENGE);
        assertThat(stranger.text()).contains("\"status\":\"failure\"");
        assertThat(ada.client().get("/remote.php/unknown").is(404).text()).contains("<s:message>");
    }
}
