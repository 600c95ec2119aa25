package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminApi;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestAdmin.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SignInTest {
    private static final int SECRET_LENGTH = 43;  // tokens are split by length: a secret may contain underscores
    private static final String GUARDED = "node";
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of("trusted-proxies", "127.0.0.1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void clearFailures() {
        node.database().execute("DELETE FROM directory.sign_in_failure");
    }

    @Test
    void a_first_start_makes_a_link_and_a_second_does_not() {
        assertThat(node.database().number("SELECT count(*) FROM directory.audit WHERE actor = 'first start'")).isOne();
        try (TestNode second = TestNode.start(node.database(), Map.of())) {
            assertThat(second.database()
                    .number("SELECT count(*) FROM directory.audit WHERE actor = 'first start'")).isOne();
        }
    }

    @Test
    void nothing_is_shown_or_done_without_a_token_or_a_session() {
        TestClient stranger = adminApi(node);
        for (String path : List.of(GUARDED, "slots", "settings", "history", "events", "jobs", "clients", "chunks",
                "database", "audit", "tokens", "session")) {
            Reply answer = stranger.get(path);
            assertThat(answer.status()).as(path).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).as(path).isPresent();
            assertThat(answer.document().text("type")).contains("urn:apidrive:problem:unauthenticated");
        }
        assertThat(stranger.post("jobs/expiry/run").status()).isEqualTo(401);
        assertThat(stranger.json("PUT", "limits", new Document()).status()).isEqualTo(401);
        assertThat(stranger.delete("blocks/00000000-0000-8000-8000-000000000000").status()).isEqualTo(401);
        assertThat(stranger.json("POST", "tokens", "Name", "mine").status()).isEqualTo(401);
    }

    @Test
    void a_link_opens_a_session_once() {
        TestClient browser = adminApi(node);
        String token = linkToken(node);
        Reply first = signIn(browser, token);

        assertThat(first.status()).isEqualTo(200);
        assertThat(first.headers().firstValue("Set-Cookie").orElseThrow())
                .contains("HttpOnly", "SameSite=Strict", "Path=/")
                .doesNotContain("Secure");
        assertThat(first.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(signIn(browser, token).status()).isEqualTo(401);
    }

    @Test
    void only_one_concurrent_use_of_a_link_succeeds() {
        String token = linkToken(node);
        List<CompletableFuture<Integer>> all = IntStream.range(0, 4).mapToObj(_ -> Background.supply(
                () -> signIn(adminApi(node), token).status())).toList();

        assertThat(all.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(200, 401, 401, 401);
    }

    @Test
    void the_cookie_is_secure_if_the_browser_uses_tls() {
        TestClient browser = adminApi(node);
        Reply answer = browser.with("X-Forwarded-For", "192.0.2.7", "X-Forwarded-Proto", "https")
                .json("POST", "session", "Token", linkToken(node));

        assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow()).contains("Secure");
    }

    @Test
    void a_session_needs_its_csrf_token_only_for_changes() {
        Reply signedIn = signIn(adminApi(node), linkToken(node));
        TestClient browser = adminApi(node).session(signedIn);
        TestClient forger = adminApi(node).with("Cookie", signedIn.cookie());

        assertThat(browser.get(GUARDED).status()).isEqualTo(200);
        assertThat(browser.post("jobs/expiry/run").status()).isEqualTo(204);
        assertThat(forger.get(GUARDED).status()).isEqualTo(200);
        assertThat(forger.post("jobs/expiry/run").status()).isEqualTo(403);
        assertThat(forger.with("X-CSRF-Token", "guess").post("jobs/expiry/run").status()).isEqualTo(403);
    }

    @Test
    void a_session_ends_when_it_is_signed_out_idle_or_old() {
        TestClient browser = adminSession(node);
        assertThat(browser.delete("session").status()).isEqualTo(204);
        assertThat(browser.get(GUARDED).status()).isEqualTo(401);

        TestClient idle = adminSession(node);
        node.advanceClock(Duration.ofMinutes(121));
        assertThat(idle.get(GUARDED).status()).isEqualTo(401);

        TestClient old = adminSession(node);
        node.database().execute("UPDATE directory.session SET ends_at = now() - interval '1 minute'");
        assertThat(old.get(GUARDED).status()).isEqualTo(401);
    }

    @Test
    void revoking_a_token_also_ends_its_sessions() {
        TestClient admin = adminSession(node);
        Document made = admin.json("POST", "tokens", "Name", "nightly report").document();
        TestClient program = adminApi(node).bearer(made.text("Token").orElseThrow());
        TestClient browser = adminApi(node);
        Reply signedIn = signIn(browser, made.text("Token").orElseThrow());

        assertThat(program.get(GUARDED).status()).isEqualTo(200);
        assertThat(program.post("jobs/expiry/run").status()).isEqualTo(204);
        assertThat(signedIn.status()).isEqualTo(200);
        Document listed = admin.get("tokens").documents().stream()
                .filter(token -> token.text("Name").orElseThrow().equals("nightly report")).findFirst().orElseThrow();
        assertThat(listed.text("UsedAt")).isPresent();
        assertThat(admin.get("tokens").text()).doesNotContain("argon2")
                .doesNotContain(made.text("Token").orElseThrow());

        assertThat(admin.delete("tokens/" + listed.text("Id").orElseThrow()).status()).isEqualTo(204);
        assertThat(program.get(GUARDED).status()).isEqualTo(401);
        assertThat(browser.with("Cookie", signedIn.cookie()).get(GUARDED).status()).isEqualTo(401);
        assertThat(admin.delete("tokens/" + listed.text("Id").orElseThrow()).status()).isEqualTo(404);
    }

    @Test
    void a_link_is_refused_as_bearer_token_and_stays_valid() {
        TestClient caller = adminApi(node);
        String token = linkToken(node);

        assertThat(adminApi(node).bearer(token).get(GUARDED).status()).isEqualTo(401);
        assertThat(signIn(caller, token).status()).isEqualTo(200);
    }

    @Test
    void a_valid_link_works_after_any_number_of_wrong_tokens() {
        signInFrom("192.0.2.66", "wrong").is(401);
        node.directory().execute("UPDATE directory.sign_in_failure SET failures = 250");

        signInFrom("192.0.2.66", "wrong").is(429);
        signInFrom("192.0.2.67", "wrong").is(401);
        signInFrom("192.0.2.66", linkToken(node)).is(200);
    }

    @Test
    void stores_only_the_hash_of_a_secret() {
        TestClient caller = adminApi(node);
        String token = linkToken(node);
        String secret = token.substring(token.length() - SECRET_LENGTH);

        assertThat(node.database()
                .number("SELECT count(*) FROM apidrive.admin_session WHERE position('" + secret + "' IN hash) > 0"))
                .isZero();
        assertThat(node.database().number("SELECT count(*) FROM apidrive.admin_session WHERE hash = '"
                + Secret.hash(secret) + "'")).isOne();
        assertThat(signIn(caller, token.replace(secret, secret.substring(1) + "x")).status()).isEqualTo(401);
        assertThat(signIn(caller, "").status()).isEqualTo(401);
        assertThat(signIn(caller, "x".repeat(20_000)).status()).isEqualTo(413);
        assertThat(signIn(caller, token).status()).isEqualTo(200);
    }

    private static Reply signInFrom(String address, String token) {
        return adminApi(node).with("X-Forwarded-For", address).json("POST", "session", "Token", token);
    }
}
