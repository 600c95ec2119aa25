package apidrive.legacy.cloudstrype.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.config.JoinToken;
import apidrive.common.config.NodeConfig;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.legacy.cloudstrype.auth.FormClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The OAuth 2.0 provider. All requests go through a node that forwards them to the directory. */
@Timeout(60)
class OAuthTest {
    private static final String REDIRECT = "https://app.example/back";
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";  // RFC 7636, appendix B
    private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";
    private static final String ME = "GET /api/auth/me";
    private static final String TOKEN = "POST /oauth2/token/";
    private static final String REGISTER = "POST /oauth2/applications/register/";

    private static TestNode directory;
    private static TestNode node;
    private static FormClient stranger;
    private static FormClient admin;
    private static FormClient maker;
    private static FormClient ada;

    private String clientId;
    private FormClient app;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        directory = TestNode.start(TestNetwork.closed(key));
        node = TestNode.start(Map.of("allow-private-peers", "true", "join", new JoinToken(directory.uri(""),
                directory.uri(""), new NodeConfig.Key(Files.readAllBytes(key))).text()));
        stranger = new FormClient(Person.stranger(node));
        admin = new FormClient(Person.administrator(node));
        maker = admin.createUser("maker");
        ada = admin.createUser("ada");
        admin.expect(200, "PATCH /api/auth/user/ada", "is_admin", "true");
    }

    @AfterAll
    static void stop() {
        node.close();
        directory.close();
    }

    @BeforeEach
    void registerApplication() {
        Map<String, String> made = maker.expect(201, REGISTER, "name", "Photos", "redirect_uris", REDIRECT);
        clientId = made.get("client_id");
        String pair = (clientId + ":" + made.get("client_secret")).replace("-", "%2D");  // as strict clients do
        app = stranger.with("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    @Test
    void a_code_works_once_and_its_reuse_ends_the_grant() {
        String location = consent("state", "a&b c");
        assertThat(location).startsWith(REDIRECT + "?code=").endsWith("&state=a%26b+c");

        FormClient client = client(redeem(200, location));

        assertThat(client.expect(200, ME)).containsEntry("username", "ada");
        assertThat(redeem(400, location)).containsEntry("error", "invalid_grant");
        client.expect(401, ME);
    }

    @Test
    void a_code_expires_and_needs_its_verifier_redirect_uri_and_application() {
        redeem(400, consent(), "code_verifier", CHALLENGE);
        redeem(400, consent(), "code_verifier", "");
        redeem(400, consent("code_challenge", ""));
        redeem(200, consent("code_challenge", ""), "code_verifier", "");
        redeem(400, consent(), "redirect_uri", REDIRECT + "/other");
        app.expect(400, TOKEN, "grant_type", "refresh_token", "refresh_token", code(consent()));
        assertThat(stranger.expect(401, TOKEN, "client_id", clientId)).containsEntry("error", "invalid_client");
        assertThat(app.expect(400, TOKEN, "grant_type", "password")).containsEntry("error", "unsupported_grant_type");
        String late = consent();
        directory.database().texts("UPDATE apidrive.credential SET ends_at = ends_at - interval '1 min' RETURNING id");
        redeem(400, late);
        String foreign = consent();
        registerApplication();
        redeem(400, foreign);
    }

    @Test
    void one_concurrent_refresh_succeeds_and_the_others_revoke_the_grant() {
        Map<String, String> tokens = app.expect(200, TOKEN, "grant_type", "refresh_token",
                "refresh_token", redeem(200, consent()).get("refresh_token"));
        client(tokens).expect(200, ME);

        assertThat(Person.concurrently(4, i -> app.send("POST", "/oauth2/token/", "grant_type", "refresh_token",
                "refresh_token", tokens.get("refresh_token")).statusCode()))
                .containsExactlyInAnyOrder(200, 400, 400, 400);
        client(tokens).expect(401, ME);
    }

    @Test
    void an_administrators_application_neither_administers_nor_creates_credentials() {
        Map<String, String> tokens = redeem(200, consent("scope", "read write groups"));
        admin.expect(201, "PUT /api/auth/group", "name", "others");

        client(tokens).expect(404, "GET /api/auth/group/others");
        Stream.of("GET /api/auth/user/", "PUT /api/auth/user/", "PATCH /api/auth/user/me", "DELETE /api/auth/user/me",
                "PUT /api/auth/group/", "POST /api/rest-auth/password/change/", "POST /oauth2/authorize/", REGISTER)
                .forEach(request -> client(tokens).expect(403, request));
        Stream.of("admin/tokens", "drive/account/credentials", "drive/shares").forEach(route ->
                assertThat(client(tokens).person().status("POST", "/api/" + route)).as(route).isEqualTo(401));
        stranger.bearer(tokens.get("refresh_token")).expect(401, ME);
        stranger.expect(401, "POST /api/auth/refresh", "refresh_token", tokens.get("refresh_token"));
    }

    @Test
    void a_token_has_only_its_scopes() {
        FormClient reader = client(redeem(200, consent("scope", "read")));
        FormClient writer = client(redeem(200, consent("scope", "write")));

        reader.expect(200, "GET /api/v1/me/");
        writer.expect(403, "GET /api/v1/me/");
        reader.expect(403, "GET /api/auth/group/");
        reader.expect(403, "POST /api/v1/me/dirs/by-path:/a:");
        writer.expect(200, "POST /api/v1/me/dirs/by-path:/a:");
        reader.expect(200, "GET /api/filesystem/info?path=/a");
        writer.expect(403, "POST /api/v1/me/dirs/by-path:/a:/share/");
        reader.expect(403, "GET /api/v1/me/shares/");
        reader.expect(404, "GET /api/filesystem/info?path=/&space=maker");
        String chunk = "/api/chunk/" + Web.document(writer.person().call("PUT", "/api/chunk/", "text".getBytes(UTF_8)))
                .text("chunk_id").orElseThrow();
        assertThat(reader.person().read(chunk)).isEqualTo("text");
        writer.expect(403, "GET " + chunk);
    }

    @Test
    void refusals_go_only_to_a_registered_uri() {
        assertThat(consent("allow", "false")).isEqualTo(REDIRECT + "?error=access_denied");
        assertThat(consent("scope", "admin")).endsWith("?error=invalid_scope");
        assertThat(consent("response_type", "token")).endsWith("?error=unsupported_response_type");
        assertThat(consent("code_challenge_method", "plain")).endsWith("?error=invalid_request");
        String query = "response_type=code&allow=true&client_id=" + clientId;
        assertThat(Web.header(ada.person().call("POST", "/oauth2/authorize/?" + query, null), "Location"))
                .isEqualTo(REDIRECT + "?error=access_denied");
        assertThat(Web.header(ada.person().call("GET", "/oauth2/authorize/?" + query, null), "Location"))
                .isEqualTo("/account/#authorize/" + query);
        ada.expect(400, "POST /oauth2/authorize/?" + query + "&redirect_uri=" + REDIRECT + "/x", "allow", "true");
        Stream.of("javascript:alert(1)", "http://app.example/", "http://localhost.evil.example/", REDIRECT + "#a",
                "/a")
                .forEach(uri -> maker.expect(400, REGISTER, "name", "Bad", "redirect_uris", uri));
    }

    @Test
    void a_public_client_needs_pkce_and_may_choose_its_loopback_port() {
        clientId = maker.expect(201, REGISTER, "name", "Desktop", "client_type", "public",
                "redirect_uris", "http://127.0.0.1/back").get("client_id");
        app = stranger;
        String uri = "http://127.0.0.1:49152/back";

        assertThat(consent("code_challenge", "")).endsWith("?error=invalid_request");
        redeem(200, consent("redirect_uri", uri), "client_id", clientId, "redirect_uri", uri);
    }

    @Test
    void an_application_introspects_and_revokes_only_its_own_tokens() {
        Map<String, String> tokens = redeem(200, consent());
        String[] token = {"token", tokens.get("access_token")};
        FormClient own = app;
        registerApplication();

        assertThat(app.expect(200, "POST /oauth2/introspect/", token)).isEqualTo(Map.of("active", "false"));
        app.expect(200, "POST /oauth2/revoke_token/", token);
        assertThat(own.expect(200, "POST /oauth2/introspect/", token)).containsEntry("scope", "read write");
        own.expect(200, "POST /oauth2/revoke_token/", "token", tokens.get("refresh_token"));
        client(tokens).expect(401, ME);
    }

    @Test
    void access_ends_with_the_grant_and_with_the_application() {
        FormClient first = client(redeem(200, consent()));
        FormClient second = client(redeem(200, consent()));
        List<Document> grants = Format.JSON.readDocuments(ada.send("GET", "/oauth2/authorized_tokens/").body());
        String newest = "POST /oauth2/authorized_tokens/" + grants.get(grants.size() - 1).text("id").orElseThrow();
        String application = "POST /oauth2/applications/" + clientId;

        assertThat(Web.text(ada.person().json("GET", "/api/drive/account/credentials"))).contains("grant");
        maker.expect(404, newest + "/delete/");
        ada.expect(204, newest + "/delete/");
        second.expect(401, ME);
        ada.expect(404, application + "/update/", "redirect_uris", "https://evil.example/");
        maker.expect(200, application + "/update/", "name", "Pictures");
        assertThat(maker.person().read("/oauth2/applications/")).contains("Pictures").doesNotContain("secret");
        first.expect(200, ME);
        maker.expect(204, application + "/delete/");
        first.expect(401, ME);
    }

    @Test
    void registration_and_mail_are_off_by_default() {
        stranger.expect(403, "PUT /api/auth/user/", "username", "new", "password", Person.PASSWORD);
        stranger.expect(503, "POST /api/rest-auth/password/reset/", "email", "ada@example.org");
    }

    @Test
    void both_cookies_of_a_login_are_forwarded() {
        assertThat(stranger.send("POST", "/api/rest-auth/login/", "username", "ada", "password", Person.PASSWORD)
                .headers().allValues("Set-Cookie")).hasSize(2);
    }

    /** Submits Ada's consent form for a valid request, with these changes applied. Returns the redirect target. */
    private String consent(String... changes) {
        return ada.expect(200, "POST /oauth2/authorize/",
                changed(Map.of("client_id", clientId, "response_type", "code",
                "code_challenge", CHALLENGE, "code_challenge_method", "S256", "allow", "true"), changes))
                .get("location");
    }

    private Map<String, String> redeem(int status, String location, String... changes) {
        return app.expect(status, TOKEN, changed(Map.of("grant_type", "authorization_code", "code", code(location),
                "redirect_uri", REDIRECT, "code_verifier", VERIFIER), changes));
    }

    private static String code(String location) {
        return location.split("code=")[1].split("&")[0];
    }

    private static FormClient client(Map<String, String> tokens) {
        return stranger.bearer(tokens.get("access_token"));
    }

    private static String[] changed(Map<String, String> valid, String... changes) {
        Map<String, String> fields = new HashMap<>(valid);
        for (int i = 0; i < changes.length; i += 2) {
            fields.put(changes[i], changes[i + 1]);
        }
        return fields.keySet().stream().flatMap(name -> Stream.of(name, fields.get(name))).toArray(String[]::new);
    }
}
