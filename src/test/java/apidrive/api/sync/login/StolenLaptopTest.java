package apidrive.api.sync.login;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ending one device, key or session of a person, and the remote wipe. */
class StolenLaptopTest {
    private static final String USER = "/ocs/v2.php/cloud/user";
    private static final String CHECK = "/index.php/core/wipe/check";
    private static final String SUCCESS = "/index.php/core/wipe/success";

    @Shared
    private static TestNode node;

    private final String name = "tom-" + UUID.randomUUID();
    private final String account = "/api/admin/accounts/" + name;
    private final TestClient admin = administrator(node).documented();
    private final TestClient app = TestClient.of(node);
    private final TestClient tom = invite(administrator(node), name);
    private final String laptop = connect();

    @Test
    void an_administrator_ends_one_client_and_the_others_work() {
        String token = credential(tom, "token");
        assertThat(client("device").text("UsedAt")).isPresent();
        assertThat(client("token").text("UsedAt")).isEmpty();

        admin.delete(pathOf("session")).is(204);
        tom.get("/api/drive/account").is(401);
        app.basic(laptop).get(USER).is(200);
        admin.delete(pathOf("device")).is(204);

        app.basic(laptop).get(USER).is(401);
        app.post(CHECK, "token=" + laptop).is(404);
        app.bearer(token).get(USER).is(200);
    }

    /** The bodies are those of the apps for desktops, Android and iOS. */
    @ParameterizedTest
    @CsvSource({"application/x-www-form-urlencoded, token=%s", "application/json, {\"token\":\"%s\"}",
        "application/json, token=%s"})
    void the_app_is_told_to_erase_until_it_reports_success(String type, String format) {
        TestClient stolen = app.basic(laptop).with("Content-Type", type);
        String body = format.formatted(laptop);
        stolen.post(CHECK, body).is(404);
        stolen.post(SUCCESS, body).is(404);

        admin.post(pathOf("device") + "/wipe").is(204);

        assertThat(stolen.post(CHECK, body).ok().get("wipe")).contains(true);
        stolen.post(SUCCESS, body).is(200);
        stolen.post(CHECK, body).is(404);
        assertThat(node.directory().texts("SELECT outcome FROM directory.audit WHERE action = 'erase-device' "
                + "AND starts_with(subject, ?) ORDER BY number", name)).containsExactly("begun", "done");
    }

    @Test
    void the_owner_erases_one_device_and_a_colleague_cannot() {
        String wipe = "/api/drive/account/devices/" + client("device").text("Id").orElseThrow() + "/wipe";
        String phone = connect();
        invite(administrator(node), "colleague").post(wipe).is(404);

        tom.documented().post(wipe).is(204);

        app.basic(laptop).get(USER).is(401);
        app.post(CHECK, "token=" + laptop).is(200);
        app.basic(phone).get(USER).is(200);
        app.post(CHECK, "token=" + phone).is(404);
    }

    @Test
    void erases_the_device_of_an_account_that_is_disabled_then_deleted() {
        admin.ok("PUT", account, "IsDisabled", true);
        admin.post(pathOf("device") + "/wipe").is(204);
        admin.delete(account).is(204);

        app.post(CHECK, "token=" + laptop).is(200);
        app.post(SUCCESS, "token=" + laptop).is(200);
    }

    @Test
    void an_administrator_cancels_a_wipe() {
        admin.post(pathOf("device") + "/wipe").is(204);

        admin.delete(pathOf("wipe")).is(204);

        app.post(CHECK, "token=" + laptop).is(404);
    }

    @Test
    void a_wipe_waits_for_one_year() {
        admin.post(pathOf("device") + "/wipe").is(204);
        String age = "UPDATE directory.device_wipe SET created_at = created_at - interval '%d months'";
        node.directory().execute(age.formatted(2));
        String phone = connect();
        admin.post(pathOf("device") + "/wipe").is(204);

        node.directory().execute(age.formatted(11));
        admin.post("/api/admin/jobs/sessions/run").is(204);

        Awaitility.await().untilAsserted(() -> app.post(CHECK, "token=" + laptop).is(404));
        app.post(CHECK, "token=" + phone).is(200);
    }

    private String connect() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(tom).is(200);
        return flow.poll().one("appPassword");
    }

    private Document client(String kind) {
        return admin.get(account + "/clients").documents().stream()
                .filter(client -> client.text("Kind").orElseThrow().equals(kind)).findFirst().orElseThrow();
    }

    private String pathOf(String kind) {
        return account + "/clients/" + client(kind).text("Id").orElseThrow();
    }
}
