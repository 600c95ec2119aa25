package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestAccounts.unlock;
import static apidrive.testing.TestFactor.ROUTE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Totp;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a sign-in needs: a second factor, and a password that is not common. */
class SecondFactorTest {
    private static final String ACCOUNT = "/api/drive/account";
    private static final String REQUIREMENT = "/api/admin/second-factor";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of("public-access", "none", "registration", "true"));
        admin = administrator(node);
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void requireNothing() {
        admin.ok("PUT", REQUIREMENT, "RequiredFor", "nobody");
    }

    @Test
    void every_protocol_refuses_the_bare_password() {
        TestClient ada = invite(admin, "ada");
        TestClient program = stranger.basic(appPassword(ada));
        TestClient earlier = stranger.bearer(TestAccounts.jwt(ada));

        TestFactor factor = TestFactor.setUp(node, ada);

        for (String route : List.of("drive/session", "drive/jwt")) {
            assertThat(stranger.json("POST", "/api/" + route, "Name", "ada", "Password", PASSWORD).problem())
                    .isEqualTo("second-factor");
        }
        for (String route : List.of("auth/login", "auth/token", "rest-auth/login/")) {
            Reply reply = stranger.postJson("/api/" + route, "{\"name\":\"ada\",\"password\":\"" + PASSWORD + "\"}");
            assertThat(reply.status()).isIn(400, 403);
            assertThat(reply.text()).contains("second factor");
        }
        TestClient basic = stranger.with("Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("ada:" + PASSWORD).getBytes(UTF_8)));
        assertThat(Stream.of(ACCOUNT, "/dav/ada/", "/remote.php/webdav/", "/ocs/v2.php/cloud/user", "/api/v1/me/",
                "/api/v1/download/K@a", "/blobs", "/" + "0".repeat(128), "/s3/", "/api/admin/accounts"))
                .allMatch(path -> List.of(401, 403).contains(basic.status("GET", path)));
        earlier.get(ACCOUNT).is(401);
        program.call("PROPFIND", "/dav/ada/", null, "Depth", "0").is(207);
        ada.get(ACCOUNT).is(200);
        stranger.ok("POST", "/api/drive/jwt", "Name", "ada", "Password", PASSWORD, "Code", factor.nextCode());
        assertThat(admin.get("/api/admin/accounts").documents())
                .filteredOn(one -> one.text("Name").get().equals("ada"))
                .allMatch(one -> one.get("HasSecondFactor").get().equals(true)).hasSize(1);
    }

    @Test
    void each_code_works_once_also_when_sent_concurrently() {
        TestClient ben = invite(admin, "ben");
        TestFactor factor = TestFactor.setUp(node, ben);
        String code = factor.nextCode();

        assertThat(TestClient.concurrently(3, _ -> ben.json("POST", ROUTE + "/recovery-codes", "Code", code)
                .status())).containsExactlyInAnyOrder(200, 403, 403);

        signIn("ben", code).is(403);
        signIn("ben", factor.recoveryCodes().get(0)).is(403);
        String recovery = TestFactor.codesOf(ben.ok("POST", ROUTE + "/recovery-codes", "Code", factor.nextCode()))
                .get(0);
        signIn("ben", " " + recovery.toUpperCase().replace('-', ' ')).is(200);
        signIn("ben", recovery).is(403);
        assertThat(ben.ok("GET", ROUTE).number("RecoveryCodesLeft")).hasValue(9);
        assertThat(node.directory().texts("SELECT factor::text FROM directory.second_factor AS factor"))
                .noneMatch(row -> row.contains(factor.app().secret()));
    }

    @Test
    void wrong_codes_lock_the_app_ever_longer_but_not_recovery_codes() {
        TestClient cem = invite(admin, "cem");
        TestFactor factor = TestFactor.setUp(node, cem);
        String wrong = factor.app().code(node.now().minus(Duration.ofDays(1)));

        assertThat(TestClient.concurrently(7, _ -> cem.json("POST", ROUTE + "/removal", "Code", wrong).status()))
                .containsExactlyInAnyOrder(403, 403, 403, 403, 403, 429, 429);

        signIn("cem", factor.app().code(node.now())).is(429);
        node.advanceClock(Duration.ofMinutes(1));
        signIn("cem", wrong).is(403);
        node.advanceClock(Duration.ofMinutes(1));
        signIn("cem", factor.app().code(node.now())).is(429);
        signIn("cem", factor.recoveryCodes().get(0)).is(200);
        cem.ok("POST", ROUTE + "/removal", "Code", factor.nextCode());
        signIn("cem", null).is(200);
    }

    @Test
    void a_stolen_session_cannot_set_up_or_replace_a_factor() {
        TestClient dan = invite(admin, "dan");
        moveSignIn("dan", Duration.ofHours(1));
        dan.postJson(ROUTE, "{}").is(200);
        moveSignIn("dan", Duration.ofMinutes(-6));

        dan.postJson(ROUTE, "{}").is(403);
        dan.json("POST", ROUTE, "Password", "a wrong password").is(403);
        dan.ok("POST", ROUTE, "Password", PASSWORD);
        signIn("dan", null).is(200);
        TestFactor.setUp(node, dan);
        dan.json("POST", ROUTE, "Password", PASSWORD).is(400);
        dan.json("POST", ROUTE + "/removal", "Code", "").is(403);
    }

    @Test
    void a_required_factor_stops_sessions_until_it_is_set_up() {
        TestClient eve = invite(admin, "eve");
        TestClient program = stranger.basic(appPassword(eve));
        TestClient jwt = stranger.bearer(TestAccounts.jwt(eve));
        admin.ok("PUT", REQUIREMENT, "RequiredFor", "administrators");
        eve.get(ACCOUNT).is(200);

        admin.ok("PUT", REQUIREMENT, "RequiredFor", "everybody");

        eve.get(ACCOUNT).is(401);
        jwt.get(ACCOUNT).is(401);
        program.get(ACCOUNT).is(200);
        stranger.json("POST", "/api/drive/jwt", "Name", "eve", "Password", PASSWORD).is(403);
        eve.delete("/api/drive/session").is(204);
        Reply signIn = signIn("eve", null);
        assertThat(signIn.ok().members()).containsEntry("NeedsSecondFactor", true).containsEntry("Account", null);
        TestClient limited = stranger.session(signIn);
        Totp app = new Totp(limited.ok("POST", ROUTE, "Password", PASSWORD).text("Secret").orElseThrow());
        limited.get(ACCOUNT).is(401);
        limited.ok("PUT", ROUTE, "Code", app.code(node.now()));
        limited.get(ACCOUNT).is(200);
    }

    @Test
    void an_administrator_removes_a_lost_factor_and_its_sessions() {
        TestClient phone = invite(admin, "fay");
        TestFactor.setUp(node, phone);

        admin.ok("DELETE", REQUIREMENT + "/fay");

        phone.get(ACCOUNT).is(401);
        signIn("fay", null).is(200);
        admin.json("DELETE", REQUIREMENT + "/fay").is(404);
        assertThat(node.directory().texts("SELECT action FROM directory.audit WHERE subject = 'fay'"))
                .contains("add-second-factor", "remove-second-factor");
    }

    @Test
    void the_factor_outlasts_a_new_password_and_a_lock_until_the_review_removes_it() {
        TestFactor factor = TestFactor.setUp(node, invite(admin, "gil"));
        String link = tokenOf(admin.ok("POST", "/api/admin/accounts/gil/password-link"));
        assertThat(useLink(link, PASSWORD).problem()).isEqualTo("second-factor");
        stranger.ok("POST", "/api/drive/password-link", "Token", link, "Password", PASSWORD,
                "Code", factor.nextCode());

        lock(admin, "gil");
        unlock(admin, "gil");

        String next = tokenOf(admin.ok("POST", "/api/admin/accounts/gil/password-link"));
        assertThat(useLink(next, PASSWORD).problem()).isEqualTo("second-factor");
        removeInReview(admin, "account=gil&kind=second-factor");
        useLink(next, PASSWORD).is(200);
    }

    @Test
    void refuses_a_common_password_wherever_one_is_set() {
        TestClient hal = invite(admin, "hal");
        String link = tokenOf(admin.ok("POST", "/api/admin/accounts", "Name", "xanthippe.brzezinska"));

        assertThat(List.of(useLink(link, "password123"), useLink(link, "xanthippe.brzezinska1"),
                useLink(link, "a".repeat(256)),
                stranger.json("POST", "/api/drive/registration", "Name", "ida", "Password", "Summer2024!"),
                hal.json("PUT", ACCOUNT + "/password", "OldPassword", PASSWORD, "Password", "qwertyuiop"),
                stranger.postJson("/api/auth/register", "{\"name\":\"ida\",\"password\":\"P@ssw0rd123\"}"),
                admin.postJson("/api/auth/users", "{\"name\":\"ida\",\"password\":\"iloveyou12\"}"),
                hal.postJson("/api/rest-auth/password/change/", "{\"old_password\":\"" + PASSWORD
                        + "\",\"new_password1\":\"1234567890\",\"new_password2\":\"1234567890\"}")))
                .allSatisfy(reply -> assertThat(reply.is(400).text()).contains("too common"));
        useLink(link, "4@8({[<3691!|70$5+%2".repeat(12)).is(200);
    }

    @Test
    void a_browser_that_stays_signed_in_outlasts_a_week_of_holidays() {
        TestClient forADay = invite(admin, "jon");
        Reply remembered = stranger.json("POST", "/api/drive/session",
                new Document().with("Name", "Jon").with("Password", PASSWORD).with("StaysSignedIn", true));

        node.directory().texts("UPDATE directory.session SET used_at = used_at - interval '7 days', "
                + "ends_at = ends_at - interval '7 days' WHERE name = 'jon' RETURNING name");

        assertThat(remembered.header("Set-Cookie")).contains("Max-Age=2592000;");
        stranger.session(remembered).get(ACCOUNT).is(200);
        forADay.get(ACCOUNT).is(401);
    }

    /** Sets the time of an account's sign-in, relative to the node's clock. */
    private static void moveSignIn(String name, Duration fromNow) {
        new Database(node.directory().runner()).update("UPDATE directory.session SET created_at = ? WHERE name = ?",
                node.now().plus(fromNow), name);
    }

    private static Reply signIn(String name, String code) {
        return stranger.json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD, "Code", code);
    }

    private static Reply useLink(String token, String password) {
        return stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", password);
    }
}
