package apidrive.legacy.cloudstrype.auth;

import static apidrive.api.accounts.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.Ports;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cloudstrype's accounts, on a node that is closed to the public and has a mail server. */
@Timeout(60)
class CloudstrypeAccountsTest {
    private static final String NEW = "another long password";
    private static final String LOGIN = "POST /api/rest-auth/login/";
    private static final String CHANGE = "POST /api/rest-auth/password/change/";
    private static final String RESET = "POST /api/rest-auth/password/reset/";

    private static GreenMail smtp;
    private static TestNode node;
    private static FormClient stranger;
    private static FormClient admin;
    private static FormClient ada;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        ServerSetup setup = new ServerSetup(Ports.next(), "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(20_000);
        smtp = new GreenMail(setup);
        smtp.start();
        smtp.setUser("drive@example.org", "secret");
        node = TestNode.start(Map.of("registration", "true", "public-access", "none", "url", "https://drive.example",
                "smtp-url", "smtp://drive%40example.org@127.0.0.1:" + setup.getPort(), "smtp-from",
                "drive@example.org",
                "smtp-password-file", Files.writeString(folder.resolve("password"), "secret").toString()));
        stranger = new FormClient(Person.stranger(node));
        admin = new FormClient(Person.administrator(node));
        ada = admin.createUser("ada");
    }

    @AfterAll
    static void stop() {
        node.close();
        smtp.stop();
    }

    @BeforeEach
    void endLockOuts() {
        node.database().texts("DELETE FROM apidrive.sign_in_failure RETURNING failures");
    }

    @Test
    void registers_an_ordinary_account_with_a_free_name() {
        Map<String, String> user = stranger.expect(201, "PUT /api/auth/user/", "email", "Ada@Other.example",
                "password", PASSWORD, "full_name", "Ada of Lovelace", "is_admin", "true");

        assertThat(user).containsEntry("email", "ada@other.example").containsEntry("is_admin", "false")
                .containsEntry("first_name", "Ada").containsEntry("last_name", "of Lovelace");
        assertThat(user.get("username")).matches("ada[0-9a-f]{6}");
        stranger.bearer(user.get("token")).expect(200, "GET /api/drive/files/" + user.get("username") + "/");
        stranger.expect(409, "POST /api/auth/register", "email", "ADA@example.org", "password", PASSWORD);
        stranger.expect(400, "POST /api/auth/register", "email", "a@b.c\r\nBcc: d@e.f", "password", PASSWORD);
        assertThat(stranger.expect(400, "POST /api/auth/users", "username", "x")).containsOnlyKeys("password");
    }

    @Test
    void only_the_owner_and_administrators_manage_a_user() {
        FormClient ben = admin.createUser("ben");
        String path = " /api/auth/user/" + ben.expect(200, "GET /api/auth/me/").get("id") + "/";

        Stream.of("GET", "PATCH", "DELETE").forEach(method -> ada.expect(403, method + path));
        ben.expect(403, "PATCH" + path, "is_admin", "true");
        ben.expect(400, "PATCH" + path, "email", "b@example.org");
        ben.expect(403, "PATCH" + path, "email", "b@example.org", "current_password", NEW);
        ben.expect(200, "PATCH" + path, "email", "b@example.org", "current_password", PASSWORD);
        assertThat(admin.expect(200, "PATCH" + path, "is_active", "false")).containsEntry("email", "b@example.org");
        ben.expect(401, "GET" + path);
        admin.expect(204, "DELETE" + path);
        admin.expect(404, "GET" + path);
    }

    @Test
    void members_of_a_group_are_authorized_in_its_space() {
        String question = "GET /api/auth/authorize?space=team&path=/&right=add";
        admin.expect(201, "PUT /api/auth/group/", "name", "team");
        ada.expect(403, question);
        ada.expect(404, "GET /api/auth/group/team/");

        admin.expect(204, "PUT /api/auth/group/team/user/ada/");

        assertThat(ada.expect(200, question)).containsEntry("allowed", "true");
        assertThat(ada.person().read("/api/auth/group/")).contains("\"members\":[\"ada\"]");
        admin.expect(204, "DELETE /api/auth/group/team/user/ada/");
        ada.expect(403, "POST /api/auth/authorize", "space", "team", "path", "/");
        admin.expect(404, "DELETE /api/auth/group/ada/");
        admin.expect(204, "DELETE /api/auth/group/team/");
    }

    @Test
    void a_jwt_is_valid_from_login_until_logout() {
        stranger.expect(401, "POST /api/auth/login", "email", "ada@example.org", "password", NEW);
        Map<String, String> first = stranger.expect(200, "POST /api/auth/login/", "email", "ada@example.org",
                "password", PASSWORD);
        stranger.bearer(first.get("refresh_token")).expect(401, "GET /api/auth/me");
        String jwt = stranger.expect(200, "POST /api/auth/refresh", "refresh_token", first.get("refresh_token"))
                .get("token");

        assertThat(stranger.expect(200, "POST /api/auth/validate", "token", jwt)).containsEntry("username", "ada");
        stranger.bearer(jwt).expect(200, "GET /api/auth/validate");
        String unsigned = "eyJhbGciOiJub25lIn0." + jwt.split("\\.")[1] + ".";
        Stream.of(unsigned, jwt + "x", "").forEach(bad -> ada.expect(401, "POST /api/auth/validate", "token", bad));
        stranger.bearer(jwt).expect(204, "POST /api/auth/logout");
        stranger.expect(401, "POST /api/auth/validate", "token", jwt);
    }

    @Test
    void the_name_and_the_address_share_one_lock_out() {
        IntStream.range(0, 5).forEach(i -> assertThat(stranger.expect(400, LOGIN, "username", "ada", "password", NEW))
                .containsOnlyKeys("non_field_errors"));

        stranger.expect(429, LOGIN, "email", "ada@example.org", "password", PASSWORD);
    }

    @Test
    void the_cookie_of_a_login_needs_its_csrf_token() {
        HttpResponse<byte[]> login = stranger.send("POST", "/api/rest-auth/login/", "username", "ada",
                "password", PASSWORD);
        List<String> cookies = login.headers().allValues("Set-Cookie");
        FormClient browser = stranger.with("Cookie", cookies.get(0).split(";")[0]);
        FormClient page = browser.with("X-CSRFToken", cookies.get(1).split("[=;]")[1]);
        FormClient key = stranger.with("Authorization", "Token " + Web.document(login).text("key").orElseThrow());

        assertThat(cookies.get(1)).startsWith("csrftoken=").doesNotContain("HttpOnly");
        browser.expect(403, "PATCH /api/rest-auth/user/", "last_name", "King");
        page.expect(200, "PATCH /api/rest-auth/user/", "last_name", "Byron");
        assertThat(key.expect(200, "GET /api/rest-auth/user/")).containsEntry("last_name", "Byron");
        page.expect(200, "POST /api/rest-auth/logout/");
        Stream.of(browser, key).forEach(client -> client.expect(403, "GET /api/v1/me/"));
        stranger.with("Origin", "https://evil.example").expect(403, LOGIN, "username", "ada", "password", PASSWORD);
    }

    @Test
    void only_a_new_key_changes_the_password_without_the_old_one() {
        FormClient jwt = admin.createUser("cleo");
        FormClient key = stranger.with("Authorization",
                "Token " + stranger.expect(200, LOGIN, "username", "cleo", "password", PASSWORD).get("key"));

        jwt.expect(400, CHANGE, "new_password1", NEW, "new_password2", NEW);
        key.expect(400, CHANGE, "new_password1", NEW, "new_password2", PASSWORD);
        key.expect(200, CHANGE, "new_password1", NEW, "new_password2", NEW);
        jwt.expect(401, "GET /api/auth/me");
        node.database().texts("UPDATE apidrive.session SET created_at = now() - interval '6 min' RETURNING id");
        assertThat(key.expect(400, CHANGE, "new_password1", NEW, "new_password2", NEW)).containsKey("old_password");
        key.expect(200, CHANGE, "new_password1", PASSWORD, "new_password2", PASSWORD, "old_password", NEW);
    }

    @Test
    void one_jwt_names_the_user_under_every_prefix() {
        Map<String, String> me = ada.expect(200, "GET /api/v1/me/");

        assertThat(me).containsOnlyKeys("uid", "email", "full_name", "first_name", "last_name");
        assertThat(me.get("uid")).matches("[a-z0-9]{24,}");
        for (String path : List.of("/api/auth/me/", "/api/auth/user/me/", "/cloudstrype/api/auth/me",
                "/api/auth/user/" + me.get("uid"))) {
            assertThat(ada.expect(200, "GET " + path)).containsAllEntriesOf(me);
            assertThat(stranger.expect(401, "GET " + path)).containsOnlyKeys("detail");
        }
        stranger.expect(403, "GET /api/v1/me/");
        ada.expect(200, "GET /api/filesystem/info?path=/");
        stranger.expect(401, "GET /api/filesystem/info?path=/");
        ada.expect(404, "GET /api/chunk/" + UUID.randomUUID());
        stranger.expect(401, "GET /api/chunk/" + UUID.randomUUID());
        ada.expect(405, "DELETE /api/v1/me/");
        ada.expect(404, "GET /api/auth/unknown");
    }

    @Test
    void answers_with_an_escaped_page_unless_json_is_requested() {
        ada.expect(200, "PATCH /api/rest-auth/user/", "first_name", "<b>{root}$1");

        assertThat(Stream.of("/api/v1/me/", "/api/v1/me.html", "/api/v1/me/?format=api").map(ada.person()::read))
                .allMatch(page -> page.startsWith("<!DOCTYPE html>") && page.contains("&lt;b&gt;{root}$1"));
        assertThat(Stream.of("/api/v1/me.json", "/api/v1/me/.json", "/api/v1/me/?format=json", "/api/auth/me")
                .map(ada.person()::read)).allMatch(json -> json.startsWith("{\"uid\""));
        ada.expect(404, "GET /api/v1/me/?format=xml");
    }

    @Test
    void the_administration_shows_users_files_versions_and_chunks() {
        ada.person().write(Person.FILES + "ada/a.txt", "text");

        assertThat(stranger.person().status("GET", "/admin/")).isEqualTo(200);
        assertThat(admin.person().read("/api/admin/accounts")).contains("\"Name\":\"ada\"");
        assertThat(admin.person().read(Person.FILES + "ada/a.txt?versions")).contains("\"Version\":1");
        Stream.of("admin/chunks", "admin/tokens", "drive/servers")
                .forEach(list -> admin.expect(200, "GET /api/" + list));
    }

    @Test
    void mails_a_welcome_and_a_reset_link_that_works_once() throws Exception {
        FormClient dan = admin.createUser("dan");
        assertThat(mail("dan", 0)).contains("\"dan\" is ready");

        assertThat(stranger.expect(200, RESET, "email", "unknown@example.org"))
                .isEqualTo(stranger.expect(200, RESET, "email", "dan@example.org"));

        String[] fields = confirmation(mail("dan", 1));
        assertThat(smtp.getReceivedMessagesForDomain("unknown@example.org")).isEmpty();
        stranger.expect(200, RESET + "confirm/", fields);
        assertThat(stranger.expect(400, RESET + "confirm/", fields)).containsOnlyKeys("token");
        dan.expect(401, "GET /api/auth/me");
        stranger.expect(200, LOGIN, "username", "dan", "password", NEW);
    }

    @Test
    void changing_the_address_invalidates_links_sent_to_the_old_one() throws Exception {
        admin.createUser("eve");
        stranger.expect(200, RESET, "email", "eve@example.org");
        String[] fields = confirmation(mail("eve", 1));

        admin.expect(200, "PATCH /api/auth/user/eve", "email", "eve@other.example");

        stranger.expect(400, RESET + "confirm/", fields);
    }

    @Test
    void a_client_can_request_only_five_resets() {
        IntStream.range(0, 6).forEach(i -> stranger.expect(i < 5 ? 200 : 429, RESET, "email", i + "@example.org"));
    }

    @Test
    void refuses_cross_site_login_registration_and_reset() {
        for (String request : List.of("POST /api/auth/login", "POST /api/auth/register", RESET)) {
            stranger.with("Origin", "https://evil.example").expect(403, request, "email", "a@b.c", "password", NEW);
        }
    }

    @Test
    void a_read_token_can_list_clouds_but_not_store_chunks() {
        Map<String, String> app = ada.expect(201, "POST /oauth2/applications/", "name", "Reader",
                "redirect_uris", "https://app.example/");
        String code = ada.expect(200, "POST /oauth2/authorize/", "client_id", app.get("client_id"),
                "response_type", "code", "scope", "read", "allow", "true").get("location").split("code=")[1];
        FormClient reader = stranger.bearer(stranger.expect(200, "POST /oauth2/token/", "code", code,
                "grant_type", "authorization_code", "client_id", app.get("client_id"),
                "client_secret", app.get("client_secret")).get("access_token"));

        reader.expect(200, "GET /api/v1/clouds/");

        assertThat(reader.person().call("POST", "/api/drive/chunk", new byte[1]).statusCode()).isEqualTo(401);
    }

    @Test
    void an_address_that_is_being_replaced_gets_no_link() throws Exception {
        admin.createUser("fay");
        try (Connection change = node.database().owner().getConnection()) {
            change.setAutoCommit(false);
            Sql.run(change, "UPDATE apidrive.account SET email = 'fay@other.example' WHERE name = 'fay'");
            stranger.expect(200, RESET, "email", "fay@example.org");
            Awaitility.await().until(() -> Sql.first(change,
                    "SELECT FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))", row -> true),
                    Optional::isPresent);
            change.commit();
        }

        admin.createUser("gus");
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
