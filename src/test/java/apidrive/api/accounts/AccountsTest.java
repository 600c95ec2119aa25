package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.config.KeyFile;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Signing in, and attacks on passwords, sessions, tokens and resets. */
class AccountsTest {
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("trusted-proxies", "127.0.0.1", "registration", "true"));
        admin = administrator(node);
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void forgetAttempts() {
        node.database().execute("DELETE FROM directory.sign_in_failure");
    }

    @Test
    void an_invitation_works_once_and_authenticates_nothing_else() {
        String token = tokenOf(admin.ok("POST", "/api/admin/accounts", "Name", "Ivy", "IsAdministrator", true));

        assertThat(account(stranger.bearer(token))).isEqualTo(401);
        assertThat(stranger.json("POST", "/api/admin/session", "Token", token).status()).isEqualTo(401);
        assertThat(useLink(token, "short")).isEqualTo(400);
        assertThat(stranger.ok("POST", "/api/drive/password-link/check", "Token", token).members())
                .containsEntry("Name", "ivy").containsEntry("IsInvitation", true);
        assertThat(concurrently(4, _ -> useLink(token, PASSWORD))).containsOnlyOnce(200)
                .isSubsetOf(200, 401, 503);  // 503 for one that arrives while the first sets the password
        assertThat(useLink(token, PASSWORD)).isEqualTo(401);
        assertThat(stranger.session(signIn(stranger, " IVY", PASSWORD)).status("GET", "/api/admin/node"))
                .isEqualTo(200);
    }

    @Test
    void registration_refuses_taken_and_reserved_names_and_makes_no_administrator() {
        TestClient reg = stranger.session(register("reg"));

        assertThat(reg.status("GET", "/api/admin/node")).isEqualTo(403);
        assertThat(Stream.of("REG", "public", "everybody", "a/b", "sixth").map(name -> register(name).status()))
                .containsExactly(409, 409, 409, 400, 200);
    }

    @Test
    void an_address_can_register_a_whole_office_and_no_more() {
        register("first").is(200);
        node.directory().execute("UPDATE directory.sign_in_failure SET failures = 249");

        register("last").is(200);

        assertThat(register("further").is(429).header("Retry-After")).isNotEmpty();
        node.directory().execute("UPDATE directory.sign_in_failure SET failed_at = failed_at - interval '15 min'");
        register("further").is(200);
    }

    @Test
    void registration_refuses_the_name_of_a_group_that_was_just_deleted() {
        admin.ok("POST", "/api/admin/accounts", "Name", "former-team", "IsGroup", true);
        admin.ok("DELETE", "/api/admin/accounts/former-team");

        register("former-team").is(409);
    }

    @Test
    void a_wrong_password_and_an_unknown_name_get_the_same_answer() {
        invite(admin, "kim");
        Reply wrong = signIn(stranger, "kim", "wrong");

        assertThat(wrong.status()).isEqualTo(401);
        assertThat(signIn(stranger, "unknown\0", "wrong").bytes()).isEqualTo(wrong.bytes());
        assertThat(account(stranger.basic(PASSWORD))).as("a password is not a token").isEqualTo(401);
    }

    @Test
    void the_right_password_works_after_five_wrong_ones() {
        invite(admin, "clumsy");

        assertThat(concurrently(5, number -> signIn(stranger, "clumsy", "typo " + number).status())).containsOnly(401);

        signIn(stranger, "clumsy", PASSWORD).is(200);
    }

    @Test
    void known_browsers_and_colleagues_pass_the_guesses_that_wait() {
        TestClient victim = invite(admin, "victim");
        invite(admin, "colleague");
        TestClient ofColleague = afterSignIn(stranger, "colleague");
        TestClient ofBoth = afterSignIn(afterSignIn(stranger, "victim"), "colleague");
        IntStream.range(0, 5).forEach(_ -> signIn(stranger, "victim", "guess").is(401));

        List<CompletableFuture<Integer>> waiting = new Database(node.directory().runner()).inTransaction(lock -> {
            Sql.exists(lock, "SELECT FROM directory.sign_in_failure FOR UPDATE");  // so the first try does not end
            List<CompletableFuture<Integer>> tries = Stream.generate(() -> CompletableFuture.supplyAsync(
                    () -> signIn(ofColleague, "victim", PASSWORD).status(), task -> new Thread(task).start()))
                    .limit(50).toList();  // more than their address has places in the gate
            Awaitility.await().until(() -> TestThreads.in("PasswordThrottle.checkNowOrInTurn").size() >= 50);

            signIn(ofBoth, "victim", PASSWORD).is(200);
            signIn(stranger, "colleague", PASSWORD).is(200);
            victim.ok("POST", "/api/drive/account/recent-sign-in", "Password", PASSWORD);
            return tries;
        });

        assertThat(waiting).map(CompletableFuture::join).containsOnly(200);
    }

    @Test
    void another_site_cannot_write_with_a_cookie_or_a_remembered_password() {
        String appPassword = credential(invite(admin, "cora"), "app-password");
        String cookie = signIn(stranger, "cora", PASSWORD).header("Set-Cookie").split(";")[0];

        assertThat(stranger.with("Cookie", cookie).write(FILES + "cora/a", "x")).isEqualTo(403);
        assertThat(stranger.basic(appPassword).with("Origin", "https://evil.example").write(FILES + "cora/a", "x"))
                .isEqualTo(403);
        assertThat(stranger.basic(appPassword).write(FILES + "cora/a", "x")).isEqualTo(201);
    }

    @Test
    void a_token_cannot_create_credentials_and_an_app_password_cannot_administer() {
        TestClient tom = invite(admin, "tom");
        admin.ok("PUT", "/api/admin/accounts/tom", "IsAdministrator", true);
        for (String kind : List.of("token", "app-password", "access-key")) {
            TestClient program = stranger.basic(credential(tom, kind));

            assertThat(account(program)).isEqualTo(200);
            assertThat(program.status("GET", "/api/admin/node")).isEqualTo(kind.equals("token") ? 200 : 403);
            assertThat(program.json("POST", "/api/drive/account/credentials", "Kind", kind, "Name", "x").status())
                    .isEqualTo(403);
            program.ok("DELETE", "/api/drive/session");
            assertThat(account(program)).isEqualTo(401);
        }
    }

    @Test
    void credentials_and_sessions_can_be_ended_by_their_owner_only() {
        TestClient olga = invite(admin, "olga");
        TestClient other = invite(admin, "oscar");
        TestClient program = stranger.bearer(credential(olga, "token"));
        for (String list : List.of("/api/drive/account/credentials", "/api/drive/account/sessions")) {
            String id = olga.json("GET", list).documents().get(0).text("Id").orElseThrow();

            assertThat(other.status("DELETE", list + "/" + id)).isEqualTo(404);
            olga.ok("DELETE", list + "/" + id);
        }
        assertThat(List.of(account(program), account(olga))).containsOnly(401);
    }

    @Test
    void a_refresh_token_that_is_used_twice_ends_its_session() {
        invite(admin, "jay");
        String first = jwt("Name", "jay", "Password", PASSWORD).text("RefreshToken").orElseThrow();
        Document second = jwt("RefreshToken", first);
        TestClient program = stranger.bearer(second.text("AccessToken").orElseThrow());

        assertThat(account(program)).isEqualTo(200);
        assertThat(account(stranger.with("Cookie", "apidrive_session=" + second.text("RefreshToken").orElseThrow())))
                .isEqualTo(401);
        assertThat(stranger.json("POST", "/api/drive/jwt", "RefreshToken", first).status()).isEqualTo(401);
        assertThat(account(program)).isEqualTo(401);
    }

    @Test
    void a_wrong_refresh_token_does_not_end_the_session() {
        invite(admin, "joy");
        String token = jwt("Name", "joy", "Password", PASSWORD).text("RefreshToken").orElseThrow();
        String guess = new TokenText(TokenText.parse(token).orElseThrow().id(), Secret.random()).text();

        assertThat(stranger.json("POST", "/api/drive/jwt", "RefreshToken", guess).status()).isEqualTo(401);
        String next = jwt("RefreshToken", token).text("RefreshToken").orElseThrow();
        assertThat(stranger.json("POST", "/api/drive/jwt", "RefreshToken", guess).status()).isEqualTo(401);
        assertThat(jwt("RefreshToken", next).text("AccessToken")).isPresent();
    }

    @Test
    void a_jwt_is_refused_if_it_is_unsigned_forged_or_expired() throws IOException {
        invite(admin, "jo");
        String payload = jwt("Name", "jo", "Password", PASSWORD).text("AccessToken").orElseThrow().split("\\.")[1];
        Document claims = new Document().with("sid",
                Format.JSON.readDocument(Base64.getUrlDecoder().decode(payload)).text("sid").orElseThrow());
        MasterKey key = new MasterKey(new KeyFile(TestNode.MASTER_KEY_FILE));
        String none = Base64.getUrlEncoder().withoutPadding().encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8));

        assertThat(Stream.of(key.signer("access tokens", Instant::now).sign(claims).text(),
                key.signer("access tokens", () -> Instant.now().minus(Duration.ofMinutes(16))).sign(claims).text(),
                key.signer("another purpose", Instant::now).sign(claims).text(), none + "." + payload + ".", "a.b.c")
                .map(text -> account(stranger.bearer(text)))).containsExactly(200, 401, 401, 401, 401);
    }

    @Test
    void changing_the_password_ends_all_sessions_and_reset_links() {
        TestClient pat = invite(admin, "pat");
        TestClient elsewhere = stranger.session(signIn(stranger, "pat", PASSWORD));
        String reset = resetLink("pat");
        String path = "/api/drive/account/password";

        assertThat(pat.json("PUT", path, "OldPassword", "wrong", "Password", "a new password").status())
                .isEqualTo(403);
        pat.ok("PUT", path, "OldPassword", PASSWORD, "Password", "a new password");

        assertThat(signIn(stranger, "pat", "a new password").status()).isEqualTo(200);
        assertThat(List.of(account(pat), account(elsewhere), useLink(reset, PASSWORD),
                signIn(stranger, "pat", PASSWORD).status())).containsOnly(401);
    }

    @Test
    void only_the_newest_reset_link_works_and_it_ends_sessions_but_no_token() {
        TestClient browser = invite(admin, "ray");
        TestClient program = stranger.bearer(credential(browser, "token"));
        String expired = resetLink("ray");
        node.database().execute("UPDATE directory.credential SET ends_at = now() WHERE name = 'ray'");
        assertThat(useLink(expired, PASSWORD)).isEqualTo(401);
        String older = resetLink("ray");
        String newest = resetLink("ray");

        assertThat(useLink(older, "a new password")).isEqualTo(401);
        assertThat(useLink(newest, "a new password")).isEqualTo(200);
        assertThat(List.of(account(browser), signIn(stranger, "ray", PASSWORD).status())).containsOnly(401);
        assertThat(account(program)).isEqualTo(200);
    }

    @Test
    void a_rename_puts_no_id_of_a_session_into_the_dumps() {
        TestClient person = invite(admin, "renamer");
        person.write(FILES + "renamer/draft", "text");

        person.post(FILES + "renamer/draft?move=final").is(200);

        assertThat(node.directory().number(
                "SELECT count(*) FROM directory.place JOIN directory.session ON id = renamed_by")).isZero();
    }

    @Test
    void a_disabled_account_loses_all_access_and_keeps_its_files() {
        TestClient dan = invite(admin, "dan");
        TestClient program = stranger.bearer(credential(dan, "token"));
        dan.write(FILES + "dan/a", "kept");
        String link = createLink(dan, "dan/a");
        share(dan, "dan/", "Kind", "address", "With", "127.0.0.1");

        admin.ok("PUT", "/api/admin/accounts/dan", "IsDisabled", true);
        assertThat(List.of(account(dan), account(program), signIn(stranger, "dan", PASSWORD).status()))
                .containsOnly(401);
        assertThat(stranger.status("GET", link)).isEqualTo(404);
        assertThat(stranger.status("GET", FILES + "dan/a")).isEqualTo(401);
        assertThat(admin.status("DELETE", "/api/admin/accounts/dan")).isEqualTo(409);

        admin.ok("PUT", "/api/admin/accounts/dan", "IsDisabled", false);
        assertThat(program.read(FILES + "dan/a")).isEqualTo("kept");
    }

    @Test
    void a_new_account_inherits_nothing_from_a_deleted_one_of_that_name() {
        TestClient owner = invite(admin, "owner");
        createLink(invite(admin, "twice"), "twice/");
        share(owner, "owner/", "With", "twice");

        admin.ok("DELETE", "/api/admin/accounts/twice");

        assertThat(invite(admin, "twice").status("GET", FILES + "owner/")).isEqualTo(404);
    }

    @Test
    void the_database_has_no_password_token_or_link() {
        TestClient sam = invite(admin, "sam");
        String token = credential(sam, "access-key");
        String link = createLink(sam, "sam/", "Password", "open sesame");

        for (String table : List.of("credential", "session", "share", "right", "audit", "change")) {
            assertThat(String.join(" ", node.database().texts("SELECT t::text FROM directory." + table + " t")))
                    .doesNotContain(PASSWORD, token.substring(token.length() - 43), link.substring(3), "open sesame");
        }
        assertThat(node.database().texts("SELECT hash FROM directory.credential WHERE kind = 'password'"))
                .isNotEmpty().allMatch(hash -> hash.startsWith("$argon2id$v=19$m=19456,t=2,p=1$"));
    }

    private static Reply signIn(TestClient from, String name, String password) {
        return from.json("POST", "/api/drive/session", "Name", name, "Password", password);
    }

    private static Reply register(String name) {
        return stranger.json("POST", "/api/drive/registration", "Name", name, "Password", PASSWORD,
                "IsAdministrator", true);
    }

    private static Document jwt(Object... members) {
        return stranger.ok("POST", "/api/drive/jwt", members);
    }

    private static String resetLink(String name) {
        return tokenOf(admin.ok("POST", "/api/admin/accounts/" + name + "/password-link"));
    }

    private static int useLink(String token, String password) {
        return stranger.json("POST", "/api/drive/password-link", "Token", token, "Password", password).status();
    }

    private static String credential(TestClient owner, String kind) {
        return owner.ok("POST", "/api/drive/account/credentials", "Kind", kind, "Name", "a program").text("Secret")
                .orElseThrow();
    }

    private static int account(TestClient person) {
        return person.status("GET", "/api/drive/account");
    }

    /** Returns the browser as it is when its new session has ended. */
    private static TestClient afterSignIn(TestClient browser, String name) {
        List<String> cookies = signIn(browser, name, PASSWORD).headers().allValues("Set-Cookie");
        return stranger.with("Cookie", cookies.get(1).split(";")[0]);
    }
}
