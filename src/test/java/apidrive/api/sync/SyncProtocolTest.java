package apidrive.api.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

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
    void a_failure_has_its_status_and_a_message_that_apps_show() {
        Reply stranger = TestClient.of(node).get("/ocs/v1.php/cloud/user?format=json").is(401);

        assertThat(stranger.header("WWW-Authenticate")).isEqualTo(AuthHeaders.BASIC_CHALLENGE);
        assertThat(stranger.text()).contains("\"status\":\"failure\"");
        assertThat(ada.client().get("/remote.php/unknown").is(404).text()).contains("<s:message>");
    }
}
