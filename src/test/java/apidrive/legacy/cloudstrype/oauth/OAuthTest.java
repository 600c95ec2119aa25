package apidrive.legacy.cloudstrype.oauth;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.createUser;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.sendForm;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestClient.concurrently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The OAuth 2.0 provider. */
class OAuthTest {
    private static final String REDIRECT = "https://app.example/back";
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";  // RFC 7636, appendix B
    private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";
    private static final String ME = "GET /api/auth/me";
    private static final String TOKEN = "POST /oauth2/token/";
    private static final String REGISTER = "POST /oauth2/applications/register/";

    @Shared
    private static TestNode node;
    private static TestClient stranger;
    private static TestClient admin;
    private static TestClient maker;
    private static TestClient ada;

    private String clientId;
    private TestClient app;

    @BeforeAll
    static void start() {
        stranger = TestClient.of(node);
        admin = administrator(node);
        maker = createUser(admin, "maker");
        ada = createUser(admin, "ada");
        expect(admin, 200, "PATCH /api/auth/user/ada", "is_admin", "true");
    }

    @BeforeEach
    void registerApplication() {
        Map<String, String> made = expect(maker, 201, REGISTER, "name", "Photos", "redirect_uris", REDIRECT);
        clientId = made.get("client_id");
        String pair = (clientId + ":" + made.get("client_secret")).replace("-", "%2D");  // as strict clients do
        app = stranger.with("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    @Test
    void a_code_works_once_and_its_reuse_ends_the_grant() {
        String location = consent("state", "a&b c");
        assertThat(location).startsWith(REDIRECT + "?code=").endsWith("&state=a%26b+c");

        TestClient client = client(redeem(200, location));

        assertThat(expect(client, 200, ME)).containsEntry("username", "ada");
        assertThat(redeem(400, location)).containsEntry("error", "invalid_grant");
        expect(client, 401, ME);
    }

    @Test
    void a_code_expires_and_needs_its_verifier_redirect_uri_and_application() {
        redeem(400, consent(), "code_verifier", CHALLENGE);
        redeem(400, consent(), "code_verifier", "");
        redeem(400, consent("code_challenge", ""));
        redeem(200, consent("code_challenge", ""), "code_verifier", "");
        redeem(400, consent(), "redirect_uri", REDIRECT + "/other");
        expect(app, 400, TOKEN, "grant_type", "refresh_token", "refresh_token", code(consent()));
        assertThat(expect(stranger, 401, TOKEN, "client_id", clientId)).containsEntry("error", "invalid_client");
        assertThat(expect(app, 400, TOKEN, "grant_type", "password")).containsEntry("error", "unsupported_grant_type");
        String late = consent();
        node.database().texts(
                "UPDATE directory.credential SET ends_at = ends_at - interval '1 min' RETURNING id");
        redeem(400, late);
        String foreign = consent();
        registerApplication();
        redeem(400, foreign);
    }

    @Test
    void one_concurrent_refresh_succeeds_and_the_others_revoke_the_grant() {
        Map<String, String> tokens = expect(app, 200, TOKEN, "grant_type", "refresh_token",
                "refresh_token", redeem(200, consent()).get("refresh_token"));
        expect(client(tokens), 200, ME);

        assertThat(concurrently(4, _ -> sendForm(app, "POST", "/oauth2/token/", "grant_type", "refresh_token",
                "refresh_token", tokens.get("refresh_token")).status())).containsExactlyInAnyOrder(200, 400, 400, 400);
        expect(client(tokens), 401, ME);
    }

    @Test
    void a_wrong_refresh_token_does_not_revoke_the_grant() {
        String token = redeem(200, consent()).get("refresh_token");
        String guess = new TokenText(TokenText.parse(token).orElseThrow().id(), Secret.random()).text();

        expect(app, 400, TOKEN, "grant_type", "refresh_token", "refresh_token", guess);
        expect(app, 200, TOKEN, "grant_type", "refresh_token", "refresh_token", token);
    }

    @Test
    void an_administrators_application_neither_administers_nor_creates_credentials() {
        Map<String, String> tokens = redeem(200, consent("scope", "read write groups"));
        expect(admin, 201, "PUT /api/auth/group", "name", "others");

        expect(client(tokens), 404, "GET /api/auth/group/others");
        Stream.of("GET /api/auth/user/", "PUT /api/auth/user/", "PATCH /api/auth/user/me", "DELETE /api/auth/user/me",
                "PUT /api/auth/group/", "POST /api/rest-auth/password/change/", "POST /oauth2/authorize/", REGISTER)
                .forEach(request -> expect(client(tokens), 403, request));
        Stream.of("admin/tokens", "drive/account/credentials", "drive/shares").forEach(route ->
                assertThat(client(tokens).status("POST", "/api/" + route)).as(route).isEqualTo(401));
        expect(stranger.bearer(tokens.get("refresh_token")), 401, ME);
        expect(stranger, 401, "POST /api/auth/refresh", "refresh_token", tokens.get("refresh_token"));
    }

    @Test
    void a_token_has_only_its_scopes() {
        TestClient reader = client(redeem(200, consent("scope", "read")));
        TestClient writer = client(redeem(200, consent("scope", "write")));

        expect(reader, 200, "GET /api/v1/me/");
        expect(writer, 403, "GET /api/v1/me/");
        expect(reader, 403, "GET /api/auth/group/");
        expect(reader, 403, "POST /api/v1/me/dirs/by-path:/a:");
        expect(writer, 200, "POST /api/v1/me/dirs/by-path:/a:");
        expect(reader, 200, "GET /api/filesystem/info?path=/a");
        expect(writer, 403, "POST /api/v1/me/dirs/by-path:/a:/share/");
        expect(reader, 403, "GET /api/v1/me/shares/");
        expect(reader, 404, "GET /api/filesystem/info?path=/&space=maker");
        String chunk = "/api/chunk/" + writer.put("/api/chunk/", "text").document().text("chunk_id").orElseThrow();
        assertThat(reader.read(chunk)).isEqualTo("text");
        expect(writer, 403, "GET " + chunk);
    }

    @Test
    void refusals_go_only_to_a_registered_uri() {
        assertThat(consent("allow", "false")).isEqualTo(REDIRECT + "?error=access_denied");
        assertThat(consent("scope", "admin")).endsWith("?error=invalid_scope");
        assertThat(consent("response_type", "token")).endsWith("?error=unsupported_response_type");
        assertThat(consent("code_challenge_method", "plain")).endsWith("?error=invalid_request");
        String query = "response_type=code&allow=true&client_id=" + clientId;
        assertThat(ada.post("/oauth2/authorize/?" + query).header("Location"))
                .isEqualTo(REDIRECT + "?error=access_denied");
        assertThat(ada.get("/oauth2/authorize/?" + query).header("Location"))
                .isEqualTo("/account/#authorize/" + query);
        expect(ada, 400, "POST /oauth2/authorize/?" + query + "&redirect_uri=" + REDIRECT + "/x", "allow", "true");
        Stream.of("javascript:alert(1)", "http://app.example/", "http://localhost.evil.example/", REDIRECT + "#a",
                "/a").forEach(uri -> expect(maker, 400, REGISTER, "name", "Bad", "redirect_uris", uri));
    }

    @Test
    void a_public_client_needs_pkce_and_may_choose_its_loopback_port() {
        clientId = expect(maker, 201, REGISTER, "name", "Desktop", "client_type", "public",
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
        TestClient own = app;
        registerApplication();

        assertThat(expect(app, 200, "POST /oauth2/introspect/", token)).isEqualTo(Map.of("active", "false"));
        expect(app, 200, "POST /oauth2/revoke_token/", token);
        assertThat(expect(own, 200, "POST /oauth2/introspect/", token)).containsEntry("scope", "read write");
        expect(own, 200, "POST /oauth2/revoke_token/", "token", tokens.get("refresh_token"));
        expect(client(tokens), 401, ME);
    }

    @Test
    void access_ends_with_the_grant_and_with_the_application() {
        TestClient first = client(redeem(200, consent()));
        TestClient second = client(redeem(200, consent()));
        List<Document> grants = sendForm(ada, "GET", "/oauth2/authorized_tokens/").documents();
        String newest = "POST /oauth2/authorized_tokens/" + grants.getLast().text("id").orElseThrow();
        String application = "POST /oauth2/applications/" + clientId;

        assertThat(ada.json("GET", "/api/drive/account/credentials").text()).contains("grant");
        expect(maker, 404, newest + "/delete/");
        expect(ada, 204, newest + "/delete/");
        expect(second, 401, ME);
        expect(ada, 404, application + "/update/", "redirect_uris", "https://evil.example/");
        expect(maker, 200, application + "/update/", "name", "Pictures");
        assertThat(maker.read("/oauth2/applications/")).contains("Pictures").doesNotContain("secret");
        expect(first, 200, ME);
        expect(maker, 204, application + "/delete/");
        expect(first, 401, ME);
    }

    @Test
    void registration_and_mail_are_off_by_default() {
        expect(stranger, 403, "PUT /api/auth/user/", "username", "new", "password", PASSWORD);
        expect(stranger, 503, "POST /api/rest-auth/password/reset/", "email", "ada@example.org");
    }

    @Test
    void a_login_sets_both_cookies() {
        assertThat(sendForm(stranger, "POST", "/api/rest-auth/login/", "username", "ada", "password", PASSWORD)
                .headers().allValues("Set-Cookie")).hasSize(2);
    }

    /** Submits Ada's consent form for a valid request, with these changes applied. Returns the redirect target. */
    private String consent(String... changes) {
        return expect(ada, 200, "POST /oauth2/authorize/",
                changed(Map.of("client_id", clientId, "response_type", "code",
                "code_challenge", CHALLENGE, "code_challenge_method", "S256", "allow", "true"), changes))
                .get("location");
    }

    private Map<String, String> redeem(int status, String location, String... changes) {
        return expect(app, status, TOKEN, changed(Map.of("grant_type", "authorization_code", "code", code(location),
                "redirect_uri", REDIRECT, "code_verifier", VERIFIER), changes));
    }

    private static String code(String location) {
        return location.split("code=")[1].split("&")[0];
    }

    private static TestClient client(Map<String, String> tokens) {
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
