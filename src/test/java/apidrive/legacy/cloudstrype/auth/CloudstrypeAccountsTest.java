package apidrive.legacy.cloudstrype.auth;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.createUser;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.sendForm;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cloudstrype's accounts, on a node that is closed to the public and has a mail server. */
class CloudstrypeAccountsTest {
    private static final String NEW = "another long password";
    private static final String LOGIN = "POST /api/rest-auth/login/";
    private static final String CHANGE = "POST /api/rest-auth/password/change/";
    private static final String RESET = "POST /api/rest-auth/password/reset/";

    private static GreenMail smtp;
    private static TestNode node;
    private static TestClient stranger;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        ServerSetup setup = new ServerSetup(Ports.next(), "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(20_000);
        smtp = new GreenMail(setup);
        smtp.start();
        smtp.setUser("drive@example.org", "secret");
        node = TestNode.startWithMovableClock(Map.of("registration", "true",
                "public-access", "none", "url", "https://drive.example",
                "smtp-url", "smtp://drive%40example.org@127.0.0.1:" + setup.getPort(), "smtp-from",
                "drive@example.org",
                "smtp-password-file", Files.writeString(folder.resolve("password"), "secret").toString()));
        stranger = TestClient.of(node);
        admin = administrator(node);
        ada = createUser(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
        smtp.stop();
    }

    @BeforeEach
    void forgetAttempts() {
        node.database().texts("DELETE FROM directory.sign_in_failure RETURNING failures");
    }

    @Test
    void a_node_with_a_mail_server_runs_the_job_for_news() {
        assertThat(admin.read("/api/admin/jobs")).contains("news-mail");
    }

    @Test
    void registers_an_ordinary_account_with_a_free_name() {
        Map<String, String> user = expect(stranger, 201, "PUT /api/auth/user/", "email", "Ada@Other.example",
                "password", PASSWORD, "full_name", "Ada of Lovelace", "is_admin", "true");

        assertThat(user).containsEntry("email", "ada@other.example").containsEntry("is_admin", "false")
                .containsEntry("first_name", "Ada").containsEntry("last_name", "of Lovelace");
        assertThat(user.get("username")).matches("ada[0-9a-f]{6}");
        expect(stranger.bearer(user.get("token")), 200, "GET /api/drive/files/" + user.get("username") + "/");
        expect(stranger, 409, "POST /api/auth/register", "email", "ADA@example.org", "password", PASSWORD);
        expect(stranger, 400, "POST /api/auth/register", "email", "a@b.c\r\nBcc: d@e.f", "password", PASSWORD);
        assertThat(expect(stranger, 400, "POST /api/auth/users", "username", "x")).containsOnlyKeys("password");
    }

    @Test
    void only_the_owner_and_administrators_manage_a_user() {
        TestClient ben = createUser(admin, "ben");
        String path = " /api/auth/user/" + expect(ben, 200, "GET /api/auth/me/").get("id") + "/";

        Stream.of("GET", "PATCH", "DELETE").forEach(method -> expect(ada, 403, method + path));
        expect(ben, 403, "PATCH" + path, "is_admin", "true");
        expect(ben, 400, "PATCH" + path, "email", "b@example.org");
        expect(ben, 403, "PATCH" + path, "email", "b@example.org", "current_password", NEW);
        expect(ben, 200, "PATCH" + path, "email", "b@example.org", "current_password", PASSWORD);
        assertThat(expect(admin, 200, "PATCH" + path, "is_active", "false")).containsEntry("email", "b@example.org");
        expect(ben, 401, "GET" + path);
        expect(admin, 204, "DELETE" + path);
        expect(admin, 404, "GET" + path);
    }

    @Test
    void members_of_a_group_are_authorized_in_its_space() {
        String question = "GET /api/auth/authorize?space=team&path=/&right=add";
        expect(admin, 201, "PUT /api/auth/group/", "name", "team");
        expect(ada, 403, question);
        expect(ada, 404, "GET /api/auth/group/team/");

        expect(admin, 204, "PUT /api/auth/group/team/user/ada/");

        assertThat(expect(ada, 200, question)).containsEntry("allowed", "true");
        assertThat(ada.read("/api/auth/group/")).contains("\"members\":[\"ada\"]");
        expect(admin, 204, "DELETE /api/auth/group/team/user/ada/");
        expect(ada, 403, "POST /api/auth/authorize", "space", "team", "path", "/");
        expect(admin, 404, "DELETE /api/auth/group/ada/");
        expect(admin, 204, "DELETE /api/auth/group/team/");
    }

    @Test
    void a_jwt_is_valid_from_login_until_logout() {
        expect(stranger, 401, "POST /api/auth/login", "email", "ada@example.org", "password", NEW);
        Map<String, String> first = expect(stranger, 200, "POST /api/auth/login/", "email", "ada@example.org",
                "password", PASSWORD);
        expect(stranger.bearer(first.get("refresh_token")), 401, "GET /api/auth/me");
        String jwt = expect(stranger, 200, "POST /api/auth/refresh", "refresh_token", first.get("refresh_token"))
                .get("token");

        assertThat(expect(stranger, 200, "POST /api/auth/validate", "token", jwt)).containsEntry("username", "ada");
        expect(stranger.bearer(jwt), 200, "GET /api/auth/validate");
        String unsigned = "eyJhbGciOiJub25lIn0." + jwt.split("\\.")[1] + ".";
        Stream.of(unsigned, jwt + "x", "").forEach(bad -> expect(ada, 401, "POST /api/auth/validate", "token", bad));
        expect(stranger.bearer(jwt), 204, "POST /api/auth/logout");
        expect(stranger, 401, "POST /api/auth/validate", "token", jwt);
    }

    @Test
    void the_name_and_the_address_share_one_count_of_wrong_passwords() {
        assertThat(expect(stranger, 400, LOGIN, "username", "ada", "password", NEW))
                .containsOnlyKeys("non_field_errors");
        expect(stranger, 400, LOGIN, "email", "ada@example.org", "password", NEW);

        assertThat(node.directory().texts("SELECT failures FROM directory.sign_in_failure")).containsExactly("2");
    }

    @Test
    void the_cookie_of_a_login_needs_its_csrf_token() {
        Reply login = sendForm(stranger, "POST", "/api/rest-auth/login/", "username", "ada", "password", PASSWORD);
        List<String> cookies = login.headers().allValues("Set-Cookie");
        TestClient browser = stranger.with("Cookie", cookies.get(0).split(";")[0]);
        TestClient page = browser.with("X-CSRFToken", cookies.get(1).split("[=;]")[1]);
        TestClient key = stranger.with("Authorization", "Token " + login.document().text("key").orElseThrow());

        assertThat(cookies.get(1)).startsWith("csrftoken=").doesNotContain("HttpOnly");
        expect(browser, 403, "PATCH /api/rest-auth/user/", "last_name", "King");
        expect(page, 200, "PATCH /api/rest-auth/user/", "last_name", "Byron");
        assertThat(expect(key, 200, "GET /api/rest-auth/user/")).containsEntry("last_name", "Byron");
        expect(page, 200, "POST /api/rest-auth/logout/");
        Stream.of(browser, key).forEach(client -> expect(client, 403, "GET /api/v1/me/"));
        expect(stranger.with("Origin", "https://evil.example"), 403, LOGIN, "username", "ada", "password", PASSWORD);
    }

    @Test
    void only_a_new_key_changes_the_password_without_the_old_one() {
        TestClient jwt = createUser(admin, "cleo");
        TestClient key = stranger.with("Authorization",
                "Token " + expect(stranger, 200, LOGIN, "username", "cleo", "password", PASSWORD).get("key"));

        expect(jwt, 400, CHANGE, "new_password1", NEW, "new_password2", NEW);
        expect(key, 400, CHANGE, "new_password1", NEW, "new_password2", PASSWORD);
        expect(key, 200, CHANGE, "new_password1", NEW, "new_password2", NEW);
        expect(jwt, 401, "GET /api/auth/me");
        node.advanceClock(Duration.ofMinutes(6));
        assertThat(expect(key, 400, CHANGE, "new_password1", NEW, "new_password2", NEW)).containsKey("old_password");
        expect(key, 200, CHANGE, "new_password1", PASSWORD, "new_password2", PASSWORD, "old_password", NEW);
    }

    @Test
    void one_jwt_names_the_user_under_every_prefix() {
        Map<String, String> me = expect(ada, 200, "GET /api/v1/me/");

        assertThat(me).containsOnlyKeys("uid", "email", "full_name", "first_name", "last_name");
        assertThat(me.get("uid")).matches("[a-z0-9]{24,}");
        for (String path : List.of("/api/auth/me/", "/api/auth/user/me/", "/cloudstrype/api/auth/me",
                "/api/auth/user/" + me.get("uid"))) {
            assertThat(expect(ada, 200, "GET " + path)).containsAllEntriesOf(me);
            assertThat(expect(stranger, 401, "GET " + path)).containsOnlyKeys("detail");
        }
        expect(stranger, 403, "GET /api/v1/me/");
        expect(ada, 200, "GET /api/filesystem/info?path=/");
        expect(stranger, 401, "GET /api/filesystem/info?path=/");
        expect(ada, 404, "GET /api/chunk/" + UUID.randomUUID());
        expect(stranger, 401, "GET /api/chunk/" + UUID.randomUUID());
        expect(ada, 405, "DELETE /api/v1/me/");
        expect(ada, 404, "GET /api/auth/unknown");
    }

    @Test
    void answers_with_an_escaped_page_unless_json_is_requested() {
        expect(ada, 200, "PATCH /api/rest-auth/user/", "first_name", "<b>{root}$1");

        assertThat(Stream.of("/api/v1/me/", "/api/v1/me.html", "/api/v1/me/?format=api").map(ada::read))
                .allMatch(page -> page.startsWith("<!DOCTYPE html>") && page.contains("&lt;b&gt;{root}$1"));
        assertThat(Stream.of("/api/v1/me.json", "/api/v1/me/.json", "/api/v1/me/?format=json", "/api/auth/me")
                .map(ada::read)).allMatch(json -> json.startsWith("{\"uid\""));
        expect(ada, 404, "GET /api/v1/me/?format=xml");
    }

    @Test
    void the_administration_shows_users_files_versions_and_chunks() {
        ada.write(FILES + "ada/a.txt", "text");

        assertThat(stranger.status("GET", "/admin/")).isEqualTo(200);
        assertThat(admin.read("/api/admin/accounts")).contains("\"Name\":\"ada\"");
        assertThat(admin.read(FILES + "ada/a.txt?versions")).contains("\"Version\":1");
        Stream.of("admin/chunks", "admin/tokens", "drive/servers")
                .forEach(list -> expect(admin, 200, "GET /api/" + list));
    }

    @Test
    void mails_a_welcome_and_a_reset_link_that_works_once() throws Exception {
        TestClient dan = createUser(admin, "dan");
        assertThat(mail("dan", 0)).contains("“dan” is ready");

        assertThat(expect(stranger, 200, RESET, "email", "unknown@example.org"))
                .isEqualTo(expect(stranger, 200, RESET, "email", "dan@example.org"));

        String[] fields = confirmation(mail("dan", 1));
        assertThat(smtp.getReceivedMessagesForDomain("unknown@example.org")).isEmpty();
        expect(stranger, 200, RESET + "confirm/", fields);
        assertThat(expect(stranger, 400, RESET + "confirm/", fields)).containsOnlyKeys("token");
        expect(dan, 401, "GET /api/auth/me");
        expect(stranger, 200, LOGIN, "username", "dan", "password", NEW);
    }

    @Test
    void a_reset_by_e_mail_keeps_links_and_its_address_still_signs_in() throws Exception {
        TestClient quin = createUser(admin, "quin");
        expect(quin, 200, "PATCH /api/auth/user/me", "email", "quincy@example.org", "current_password", PASSWORD);
        String link = createLink(quin, "quin/");
        expect(stranger, 200, RESET, "email", "quincy@example.org");

        expect(stranger, 200, RESET + "confirm/", confirmation(mail("quincy", 0)));

        assertThat(stranger.status("GET", link)).isEqualTo(200);
        expect(stranger, 200, LOGIN, "email", "quincy@example.org", "password", NEW);
    }

    @Test
    void changing_the_address_invalidates_links_sent_to_the_old_one() throws Exception {
        createUser(admin, "eve");
        expect(stranger, 200, RESET, "email", "eve@example.org");
        String[] fields = confirmation(mail("eve", 1));

        expect(admin, 200, "PATCH /api/auth/user/eve", "email", "eve@other.example");

        expect(stranger, 400, RESET + "confirm/", fields);
    }

    @Test
    void the_resets_of_an_address_have_a_limit() {
        expect(stranger, 200, RESET, "email", "one@example.org");
        node.directory().execute("UPDATE directory.sign_in_failure SET failures = 250");

        expect(stranger, 429, RESET, "email", "other@example.org");
    }

    @Test
    void refuses_cross_site_login_registration_and_reset() {
        for (String request : List.of("POST /api/auth/login", "POST /api/auth/register", RESET)) {
            expect(stranger.with("Origin", "https://evil.example"), 403, request, "email", "a@b.c", "password", NEW);
        }
    }

    @Test
    void a_read_token_can_list_clouds_but_not_store_chunks() {
        Map<String, String> app = expect(ada, 201, "POST /oauth2/applications/", "name", "Reader",
                "redirect_uris", "https://app.example/");
        String code = expect(ada, 200, "POST /oauth2/authorize/", "client_id", app.get("client_id"),
                "response_type", "code", "scope", "read", "allow", "true").get("location").split("code=")[1];
        TestClient reader = stranger.bearer(expect(stranger, 200, "POST /oauth2/token/", "code", code,
                "grant_type", "authorization_code", "client_id", app.get("client_id"),
                "client_secret", app.get("client_secret")).get("access_token"));

        expect(reader, 200, "GET /api/v1/clouds/");

        assertThat(reader.post("/api/drive/chunk", new byte[1]).status()).isEqualTo(401);
    }

    @Test
    void an_address_that_is_being_replaced_gets_no_link() throws Exception {
        createUser(admin, "fay");
        try (Connection change = node.database().owner().getConnection()) {
            change.setAutoCommit(false);
            Sql.run(change, "UPDATE directory.account SET email = 'fay@other.example' WHERE name = 'fay'");
            expect(stranger, 200, RESET, "email", "fay@example.org");
            Awaitility.await().until(() -> Sql.first(change,
                    "SELECT FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))", _ -> true),
                    Optional::isPresent);
            change.commit();
        }

        createUser(admin, "gus");
        mail("gus", 0);  // e-mails are sent in order
        assertThat(smtp.getReceivedMessagesForDomain("fay@example.org")).as("only the welcome").hasSize(1);
    }

    private static String[] confirmation(String mail) {
        return new String[] {"uid", mail.split("uid: ")[1].split("\\s")[0], "token", mail.split("token: ")[1].strip(),
            "new_password1", NEW, "new_password2", NEW};
    }

    /** Waits for an e-mail, checks its HTML, and returns its text. */
    private static String mail(String name, int index) throws Exception {
        MimeMessage message = Awaitility.await().until(() -> smtp.getReceivedMessagesForDomain(name + "@example.org"),
                all -> all.length > index)[index];
        Multipart parts = (Multipart) message.getContent();
        assertThat(message.getContentType()).startsWith("multipart/alternative");
        assertThat((String) parts.getBodyPart(1).getContent()).contains("<a href=\"https://drive.example/account/");
        return (String) parts.getBodyPart(0).getContent();
    }
}
