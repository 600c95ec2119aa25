package apidrive.api.sync.login;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.unlock;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How sync apps get an app password, and lose it. */
class LoginTest {
    private static final String DEVICES = "/api/drive/account/devices";
    private static final String CREDENTIALS = "/api/drive/account/credentials";
    private static final String USER = "/ocs/v2.php/cloud/user?format=json";

    private static TestNode node;
    private static TestClient admin;
    private static int tests;

    private final String name = "ada-" + UUID.randomUUID();
    private final String address = "192.0.2." + ++tests;
    private TestClient app;
    private TestClient browser;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of("public-access", "none", "trusted-proxies", "127.0.0.1"));
        admin = administrator(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void invite() {
        app = TestClient.of(node).with("X-Forwarded-For", address);
        browser = TestAccounts.invite(admin, name);
    }

    @Test
    void the_app_gets_a_password_after_the_consent_and_the_device_is_listed() {
        assertThat(app.get("/").status()).as("a 401 makes the app ask for a password").isEqualTo(302);
        LoginFlow flow = LoginFlow.start(app);
        assertThat(flow.poll().is(404).bytes()).isEmpty();
        Document asking = browser.ok("POST", DEVICES + "/check", "Request", flow.request());
        assertThat(asking.members()).isEqualTo(
                Map.of("Name", "ada-laptop (Linux)", "Client", address + "/32", "IsSameClient", false));

        flow.allow(browser).ok();
        Reply login = flow.poll();

        assertThat(login.header("Cache-Control")).isEqualTo("no-store");
        assertThat(login.one("server")).isEqualTo(node.uri("").toString());
        assertThat(login.one("loginName")).isEqualTo(name);
        assertThat(app.basic(login.one("appPassword")).get(USER).one("ocs.data.id")).isEqualTo(name);
        Reply list = browser.json("GET", CREDENTIALS);
        assertThat(List.of(list.one("Name"), list.one("Kind"), list.one("IsDevice")))
                .containsExactly("ada-laptop (Linux)", "app-password", "true");
    }

    @Test
    void the_password_is_handed_out_once_and_no_secret_is_stored() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(browser).ok();
        assertThat(rowsWith(flow.token())).isZero();

        assertThat(TestClient.concurrently(6, _ -> flow.poll().status())).containsOnlyOnce(200).containsOnly(200, 404);
        flow.allow(browser).is(404);
        browser.json("POST", DEVICES + "/check", "Request", flow.request()).is(404);
        String password = connect();
        assertThat(rowsWith(password.substring(password.length() - 43))).isZero();
    }

    @Test
    void anonymous_starts_store_nothing_and_end_no_other_request() {
        LoginFlow first = LoginFlow.start(app);
        long before = rowsWith("");

        IntStream.range(0, 20).forEach(_ -> LoginFlow.start(app).poll().is(404));

        assertThat(rowsWith("")).isEqualTo(before);
        first.allow(browser).ok();
        app.post("/index.php/login/v2/poll?token=" + first.token()).is(200);  // as the iOS app polls
    }

    @Test
    void the_app_and_the_browser_can_use_different_nodes() {
        try (TestNode other = TestNode.start(node.database(), Map.of())) {
            LoginFlow flow = LoginFlow.start(app.at(other));
            flow.allow(browser).ok();

            assertThat(flow.poll().one("server")).isEqualTo(other.uri("").toString());
        }
    }

    @Test
    void urls_are_https_behind_a_proxy_with_tls() {
        LoginFlow flow = LoginFlow.start(app.with("X-Forwarded-Proto", "https"));
        flow.allow(browser).ok();

        String server = "https://" + node.uri("").getAuthority();
        assertThat(flow.page().toString()).startsWith(server + "/account/#");
        assertThat(flow.endpoint()).hasToString(server + "/index.php/login/v2/poll");
        assertThat(flow.poll().one("server")).isEqualTo(server);
    }

    @Test
    void consent_needs_a_session_with_its_csrf_token_and_a_genuine_request() {
        LoginFlow flow = LoginFlow.start(app);
        String cookie = app.json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD).cookie();
        String other = LoginFlow.start(app).request();
        String forged = flow.request().replaceFirst("[^.]*$", other.substring(other.lastIndexOf('.') + 1));

        flow.allow(app).is(401);
        flow.allow(app.with("Cookie", cookie)).is(403);
        flow.allow(app.basic(connect())).is(403);
        browser.json("POST", DEVICES, "Request", forged).is(404);
        browser.json("POST", DEVICES, "Request", TestAccounts.jwt(browser)).is(404);

        flow.poll().is(404);
    }

    @Test
    void a_second_account_cannot_take_over_an_allowed_request() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(browser).ok();

        flow.allow(TestAccounts.invite(admin, "eve")).is(404);

        assertThat(flow.poll().one("loginName")).isEqualTo(name);
    }

    @Test
    void requests_and_codes_expire_but_passwords_do_not() {
        LoginFlow unanswered = LoginFlow.start(app);
        LoginFlow allowed = LoginFlow.start(app);
        allowed.allow(browser).ok();
        String code = createCode();
        String password = connect();

        node.advanceClock(Duration.ofMinutes(16));

        unanswered.allow(browser).is(404);
        allowed.poll().is(404);
        scan(code).is(401);
        app.basic(password).get(USER).is(200);
    }

    @Test
    void a_lock_also_ends_codes_that_were_not_exchanged() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(browser).ok();
        String code = createCode();

        lock(admin, name);
        unlock(admin, name);

        flow.poll().is(404);
        scan(code).is(401);
    }

    @Test
    void a_disabled_account_gets_no_password() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(browser).ok();

        admin.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", true);

        flow.poll().is(404);
    }

    @Test
    void a_scanned_code_works_once_and_only_for_the_exchange() {
        Document created = browser.ok("POST", DEVICES + "/code");
        String code = created.text("Code").orElseThrow();
        app.basic("apidrive_" + created.text("Id").orElseThrow().replace("-", "") + "_" + code).get(USER).is(401);
        app.post("/index.php/login/v2/poll?token=" + code).is(404);

        String password = scan(code).one("ocs.data.apppassword");

        scan(code).is(401);
        assertThat(app.basic(password).get(USER).one("ocs.data.id")).isEqualTo(name);
        assertThat(browser.json("GET", CREDENTIALS).one("Name")).isEqualTo("Android app");
    }

    @Test
    void an_app_revokes_only_its_own_password_and_is_not_told_to_erase_files() {
        String password = connect();
        TestClient other = app.basic(connect());
        browser.delete("/ocs/v2.php/core/apppassword").is(403);

        app.basic(password).delete("/ocs/v2.php/core/apppassword").is(200);

        app.basic(password).get(USER).is(401);
        app.post("/index.php/core/wipe/check", "token=" + password).is(404);
        other.get(USER).is(200);
    }

    private String connect() {
        LoginFlow flow = LoginFlow.start(app);
        flow.allow(browser).ok();
        return flow.poll().one("appPassword");
    }

    private String createCode() {
        return browser.ok("POST", DEVICES + "/code").text("Code").orElseThrow();
    }

    private Reply scan(String code) {
        return app.basic(code).get("/ocs/v2.php/core/getapppassword-onetime?format=json", "User-Agent",
                "Mozilla/5.0 (Android) Nextcloud-android/3.35.0");
    }

    private static long rowsWith(String text) {
        return new Database(node.directory().superuser()).first(
                "SELECT count(*) FROM directory.credential WHERE strpos(credential::text, ?) > 0",
                row -> row.getLong(1), text).orElseThrow();
    }
}
