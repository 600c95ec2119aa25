package apidrive.api.signon;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.unlock;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.config.KeyFile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.provider.SignInRules;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.oidc.OidcHttp;
import apidrive.http.oidc.OidcSettings;
import apidrive.http.oidc.PauseJob;
import apidrive.testing.OidcProvider;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sign-ins through a real provider. */
class OidcIT {
    private static final String SIGN_ON = "/api/drive/sign-on";
    private static final String OIDC = "/api/admin/oidc";
    private static final String RULES = "/api/admin/providers";

    private static TestNode node;
    private static OidcProvider provider;
    private static MasterKey masterKey;
    private static TestClient stranger;
    private static TestClient admin;

    /** A browser that is back from the provider. */
    private record Trip(TestClient browser, Document answer) {
        Reply complete() {
            return browser.json("POST", SIGN_ON + "/complete", answer);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start();
        masterKey = new MasterKey(new KeyFile(TestNode.MASTER_KEY_FILE));
        provider = new OidcProvider(node.uri("/account/"));
        stranger = TestClient.of(node);
        invite(administrator(node), "local");
        admin = stranger.session(stranger.json("POST", "/api/admin/session", "Token", linkToken(node)));
        admin.json("PUT", OIDC, provider.settings()).is(200);
        provider.put("1", "ada");
    }

    @AfterEach
    void repair() {
        Stream.of("idToken", "userInfo", "signature", "fault").forEach(fault -> provider.set(fault, null));
        admin.ok("PUT", RULES, "IsOnlyWayIn", false, "PauseDays", null);
    }

    @AfterAll
    static void stop() {
        if (provider != null) {
            provider.close();
        }
        node.close();
    }

    @Test
    void thirty_people_find_the_folders_of_their_groups() {
        List<String> teams = List.of("Design", "Finance", "Sales");

        List<Integer> statuses = TestClient.concurrently(30, i -> {
            provider.put("id-" + i, "person" + i, teams.get(i % 3));
            return signIn("id-" + i).write(FILES + teams.get(i % 3).toLowerCase() + "/from-" + i, "hello");
        });

        assertThat(statuses).containsOnly(201);
        TestClient designer = signIn("id-0");
        assertThat(designer.get("/api/drive/account").all("Spaces.Name")).containsOnly("person0", "design");
        assertThat(designer.read(FILES + "design/from-27")).isEqualTo("hello");
        assertThat(designer.status("GET", FILES + "finance/from-1")).isEqualTo(404);
    }

    @Test
    void a_person_leaves_without_a_lost_file_or_a_broken_link() {
        provider.put("11", "jan", "Support");
        provider.put("12", "kim", "Support");
        TestClient jan = signIn("11");
        TestClient kim = signIn("12");
        jan.put(FILES + "jan/notes", "own").is(201);
        jan.put(FILES + "support/manual", "common").is(201);
        String link = createLink(jan, "support/manual");
        assertThat(admin.json("GET", "/api/admin/accounts").all("Provider")).contains("Example");
        provider.put("11", "jan");
        signIn("11").get(FILES + "support/manual").is(404);
        stranger.get(link).is(404);

        admin.ok("POST", "/api/admin/accounts/jan/departure", "Files", "hand-over", "Successor", "kim",
                "Links", admin.get("/api/drive/shares/links?owner=jan").all("Entries.Id"));

        jan.get("/api/drive/account").is(401);
        assertThat(kim.read(FILES + "jan/notes")).isEqualTo("own");
        assertThat(stranger.read(link)).isEqualTo("common");
    }

    @Test
    void the_provider_answers_for_a_second_factor_that_the_drive_requires() {
        node.directory().execute("UPDATE directory.policy SET second_factor = 'everybody'");
        try {
            allowedProgram(signIn("1")).get("/api/drive/account").is(200);
            stranger.json("POST", "/api/drive/jwt", "Name", "local", "Password", PASSWORD).is(403);
        } finally {
            node.directory().execute("UPDATE directory.policy SET second_factor = DEFAULT");
        }
    }

    @Test
    void another_node_completes_the_sign_in() {
        Trip trip = trip("1");
        try (TestNode other = TestNode.start(node.database(), Map.of())) {
            new Trip(trip.browser().at(other), trip.answer()).complete().is(204);
        }
    }

    @Test
    void accepts_a_token_that_the_test_has_signed_again() {
        provider.set("idToken", new Document());

        trip("1").complete().is(204);
    }

    @ParameterizedTest
    @CsvSource({"iss, https://evil.example.org, iss", "aud, another-client, aud", "nonce, another, nonce",
        "nonce, , nonce", "exp, 1000000000, Expired", "azp, another-client, azp", "nbf, 9000000000, nbf"})
    void refuses_an_id_token_with_a_wrong_claim(String claim, String value, String reason) {
        provider.set("idToken", new Document().with(claim, claim.matches("exp|nbf") ? Long.valueOf(value) : value));

        Reply refusal = trip("1").complete().is(502);

        assertThat(refusal.text()).contains("ID token is not valid").contains(reason);
        assertThat(refusal.header("Set-Cookie")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"other-key", "secret", "none"})
    void refuses_an_id_token_without_the_providers_signature(String signature) {
        provider.set("signature", signature);

        assertThat(trip("1").complete().is(502).text()).contains("ID token is not valid");
    }

    @ParameterizedTest
    @CsvSource({"idToken, no valid tokens", "userInfo, too many values"})
    void refuses_an_answer_with_thousands_of_arrays(String answer, String reason) {
        provider.set(answer, new Document().with("padding", Collections.nCopies(3_000, List.of())));

        assertThat(trip("1").complete().is(502).text()).contains(reason);
    }

    @Test
    void refuses_user_info_about_another_subject() {
        provider.set("userInfo", new Document().with("sub", "2"));

        assertThat(trip("1").complete().is(502).text()).contains("another subject");
    }

    @Test
    void an_answer_works_only_once_and_in_the_browser_that_asked() {
        Trip own = trip("1");
        Trip other = trip("1");
        Document stolenCode = new Document().with("State", other.answer().text("State").orElseThrow())
                .with("Code", trip("1").answer().text("Code").orElseThrow());

        new Trip(stranger, own.answer()).complete().is(403);
        new Trip(other.browser(), own.answer()).complete().is(403);
        assertThat(new Trip(other.browser(), stolenCode).complete().is(502).text()).contains("invalid_grant");
        new Trip(other.browser(), other.answer().with("Issuer", "https://evil.example.org")).complete().is(403);
        own.complete().is(204);
        assertThat(own.complete().is(502).text()).contains("invalid_grant");
    }

    @Test
    void sends_the_provider_only_a_redirect_uri_of_the_settings() {
        stranger.json("POST", SIGN_ON, "RedirectUri", "https://evil.example.org/account/").is(403);
    }

    @Test
    void says_that_the_provider_has_refused_the_person() {
        assertThat(trip("").complete().is(403).text()).contains("access_denied");
    }

    @Test
    void a_changed_address_keeps_the_account_and_gives_it_to_nobody_else() {
        provider.put("2", "bea");
        signIn("2").write(FILES + "bea/diary", "mine");
        provider.put("2", "beatrice");
        provider.put("3", "bea");

        assertThat(signIn("2").read(FILES + "beatrice/diary")).isEqualTo("mine");
        assertThat(signIn("3").status("GET", FILES + "bea/diary")).isEqualTo(404);
        assertThat(signIn("3").status("GET", FILES + "beatrice/diary")).isEqualTo(404);
        assertThat(addressOf("beatrice")).isEqualTo("beatrice@example.org");
        provider.set("userInfo", new Document().with("email", "boss@example.org").with("email_verified", false));
        signIn("2");
        assertThat(addressOf("beatrice")).isEqualTo("beatrice@example.org");
    }

    @Test
    void a_name_that_exists_here_needs_the_link_of_an_administrator() {
        invite(admin, "cleo").write(FILES + "cleo/diary", "mine");
        provider.put("4", "cleo");

        trip("4").complete().is(403);
        assertThat(admin.json("GET", RULES + "/oidc/people").all("Namesake")).contains("cleo");
        admin.ok("POST", RULES + "/oidc/link", "Subject", "4", "Account", "cleo");

        TestClient cleo = signIn("4");
        assertThat(cleo.read(FILES + "cleo/diary")).isEqualTo("mine");
        signInWithPassword("cleo").is(401);
        admin.ok("POST", RULES + "/oidc/unlink", "Subject", "4");
        cleo.get("/api/drive/account").is(401);
    }

    @Test
    void an_id_or_the_name_of_a_local_group_opens_nothing_until_it_is_mapped() {
        String id = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
        admin.ok("POST", "/api/admin/accounts", "Name", "board", "IsGroup", true);
        provider.put("5", "dan", "board", id);
        TestClient dan = signIn("5");
        assertThat(dan.get("/api/drive/account").all("Spaces.Name")).containsOnly("dan");
        assertThat(admin.json("GET", RULES + "/oidc/groups").documents())
                .filteredOn(group -> group.get("IsDecided").equals(Optional.of(false)))
                .extracting(group -> group.text("Name").orElseThrow()).contains("board", id);

        admin.ok("PUT", RULES + "/oidc/groups", "Name", "board", "Group", "board");
        admin.ok("PUT", RULES + "/oidc/groups", "Name", id, "Group", "research");
        assertThat(dan.get("/api/drive/account").all("Spaces.Name")).containsOnly("dan", "board", "research");

        admin.ok("PUT", RULES + "/oidc/groups", "Name", "board", "Group", null);
        assertThat(signIn("5").get("/api/drive/account").all("Spaces.Name")).containsOnly("dan", "research");
    }

    @Test
    void the_keys_of_an_object_are_groups() {
        provider.set("people", new Document().with("60", new Document().with("preferred_username", "zita")
                .with("groups", new Document().with("pilots", new Document().with("1001", "example.org"))
                        .with("cooks", true).with("admins", false))));

        TestClient zita = signIn("60");

        assertThat(zita.get("/api/drive/account").all("Spaces.Name")).containsOnly("zita", "pilots", "cooks");
        zita.get(RULES).is(403);
    }

    @Test
    void refuses_a_person_whose_groups_the_provider_has_left_out() {
        provider.set("people", new Document().with("6", new Document().with("preferred_username", "eve")));
        provider.set("idToken", new Document().with("_claim_names", new Document().with("groups", "src1")));

        assertThat(trip("6").complete().is(403).text()).contains("more groups");
    }

    @Test
    void only_an_administrator_who_came_through_the_provider_closes_the_other_ways() {
        TestClient local = stranger.session(signInWithPassword("local"));
        TestClient program = stranger.basic(credential(local, "app-password"));
        admin.json("PUT", RULES, "IsOnlyWayIn", true).is(409);
        provider.put("7", "fay", "admins");

        signIn("7").ok("PUT", RULES, "IsOnlyWayIn", true);

        signInWithPassword("local").is(403);
        stranger.json("POST", "/api/drive/jwt", "Name", "local", "Password", PASSWORD).is(403);
        local.get("/api/drive/account").is(401);
        program.get("/api/drive/account").is(200);
        admin.json("DELETE", RULES + "/oidc").is(409);
        admin.json("PUT", OIDC, provider.settings().with("RequiredGroup", "nobody")).is(409);
        admin.json("PUT", OIDC, provider.settings().with("ClientSecret", "wrong")).is(409);
        provider.set("fault", "down");
        TestClient rescuer = stranger.session(stranger.json("POST", "/api/admin/session", "Token", linkToken(node)));
        rescuer.ok("PUT", RULES, "IsOnlyWayIn", false);
        signInWithPassword("local").is(200);
    }

    @Test
    void credentials_pause_in_every_protocol_but_not_while_the_provider_is_down() {
        provider.put("8", "gil");
        TestClient browser = signIn("8");
        browser.put(FILES + "gil/box/a", "hello").is(201);
        String link = createLink(browser, "gil/box/a");
        TestClient program = stranger.basic(credential(browser, "app-password"));
        String key = credential(browser, "access-key");
        AccessKeys keys = new AccessKeys(directory(), masterKey);
        List<String> paths = List.of(FILES + "gil/box/a", "/dav/gil/box/a", "/remote.php/webdav/box/a",
                "/api/v1/me/", "/api/drive/account");
        admin.ok("PUT", RULES, "PauseDays", 1);

        provider.set("fault", "down");
        Instant later = runPauseJob(node.now(), 25);
        provider.set("fault", null);
        later = runPauseJob(later, 20);
        assertThat(paths).allSatisfy(path -> program.get(path).is(200));

        runPauseJob(later, 6);
        assertThat(paths).allSatisfy(path -> assertThat(program.status("GET", path)).isIn(401, 403));
        assertThat(keys.find(TokenText.parse(key).orElseThrow().id().toString())).isEmpty();
        browser.get("/api/drive/account").is(401);
        stranger.get(link).is(200);
        signInWithPassword("local").is(200);

        signIn("8");
        assertThat(paths).allSatisfy(path -> program.get(path).is(200));
        assertThat(keys.find(TokenText.parse(key).orElseThrow().id().toString())).isPresent();
    }

    @Test
    void a_locked_person_signs_in_again_only_after_the_unlocking() {
        provider.put("9", "hal");
        TestClient thief = signIn("9");
        thief.put(FILES + "hal/a", "hello").is(201);
        TestClient program = stranger.basic(credential(thief, "app-password"));

        lock(admin, "hal");

        trip("9").complete().is(403);
        unlock(admin, "hal");
        assertThat(signIn("9").read(FILES + "hal/a")).isEqualTo("hello");
        thief.get("/api/drive/account").is(401);
        assertThat(program.status("GET", "/api/drive/account")).isEqualTo(401);
    }

    @Test
    void a_program_gets_a_session_that_ends_with_the_link() {
        provider.put("10", "ida");
        TestClient program = allowedProgram(signIn("10"));
        credential(program, "token");

        admin.ok("POST", RULES + "/oidc/unlink", "Subject", "10");

        program.get("/api/drive/account").is(401);
        provider.put("10", "another-name");
        trip("10").complete().is(403);
    }

    @ParameterizedTest
    @CsvSource({"down, cannot be reached", "endless, too long"})
    void a_provider_that_fails_ends_no_session(String fault, String reason) {
        TestClient ada = signIn("1");
        Trip trip = trip("1");
        provider.set("fault", fault);

        assertThat(trip.complete().is(502).text()).contains(reason);
        stranger.json("POST", SIGN_ON, "RedirectUri", node.uri("/account/").toString()).is(502);
        ada.get("/api/drive/account").is(200);
    }

    @Test
    void the_test_names_the_setting_that_is_wrong() {
        assertThat(admin.json("POST", OIDC + "/test", provider.settings()).all("Steps.Outcome")).hasSize(4)
                .containsOnly("passed");
        assertThat(failure("Issuer", provider.issuer() + "/")).contains("Issuer", "calls itself");
        assertThat(failure("Issuer", provider.issuer() + "/realms/none")).contains("Issuer", "404");
        assertThat(failure("Issuer", provider.issuer().replace("http", "https"))).contains("Issuer", "TLS");
        assertThat(failure("ClientId", "other")).contains("Client ID", "invalid_client");
        assertThat(failure("ClientSecret", "wrong")).contains("Client ID", "secret is wrong");
        assertThat(failure("RedirectUris", List.of("https://example.org/account/"))).contains("Redirect URI");
        admin.json("POST", OIDC + "/test", provider.settings().with("Issuer", "http://id.example.org")).is(400);
    }

    @Test
    void the_secret_is_never_returned_and_goes_to_no_other_issuer() {
        Document withoutSecret = new Document();
        provider.settings().members().forEach((name, value) -> {
            if (!name.equals("ClientSecret")) {
                withoutSecret.with(name, value);
            }
        });
        Optional<Provider> stored = new Providers(directory(), masterKey).find(ProviderKind.OIDC);

        assertThat(admin.json("GET", OIDC).text() + admin.read("/api/admin/audit")).doesNotContain("100%");
        assertThat(OidcSettings.parse(withoutSecret, stored).secret()).contains(OidcProvider.SECRET);
        assertThat(OidcSettings.parse(withoutSecret.with("Issuer", "https://example.org"), stored).secret()).isEmpty();
    }

    /** Runs the job once for each hour after {@code start}, and returns the time of the last run. */
    private static Instant runPauseJob(Instant start, int hours) {
        try (OidcHttp http = new OidcHttp()) {
            PauseJob job = new PauseJob(new Providers(directory(), masterKey), new SignInRules(directory()), http);
            IntStream.rangeClosed(1, hours).forEach(hour -> job.step(start.plus(Duration.ofHours(hour))));
        }
        return start.plus(Duration.ofHours(hours));
    }

    /** Returns a program whose request the browser has allowed. Before that, its refresh token must not work. */
    private static TestClient allowedProgram(TestClient browser) {
        Reply started = stranger.json("POST", SIGN_ON + "/program", "Name", "a terminal");
        Document poll = new Document().with("RefreshToken", started.one("RefreshToken"));
        stranger.json("POST", "/api/drive/jwt", poll).is(401);
        browser.ok("POST", SIGN_ON + "/program/allow", "Request", started.one("Request"));
        browser.json("POST", SIGN_ON + "/program/allow", "Request", started.one("Request")).is(404);
        return stranger.bearer(stranger.json("POST", "/api/drive/jwt", poll).one("AccessToken"));
    }

    private static String failure(String member, Object value) {
        Reply report = admin.json("POST", OIDC + "/test", provider.settings().with(member, value));
        List<String> names = report.all("Steps.Name");
        assertThat(report.one("HasPassed")).as(report.text()).isEqualTo("false");
        return names.getLast() + ": " + report.all("Steps.Detail").get(names.size() - 1);
    }

    private static Trip trip(String subject) {
        Reply begun = stranger.json("POST", SIGN_ON, "RedirectUri", node.uri("/account/").toString());
        return new Trip(stranger.with("Cookie", begun.cookie()), provider.signIn(begun.one("Url"), subject));
    }

    private static TestClient signIn(String subject) {
        String cookie = trip(subject).complete().is(204).cookie();
        return stranger.with("Cookie", cookie, "X-CSRF-Token", AuthHeaders.csrfToken(cookie.split("=")[1]));
    }

    private static Reply signInWithPassword(String name) {
        return stranger.json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD);
    }

    private static String addressOf(String name) {
        return new Accounts(directory()).get(name).email().orElse(null);
    }

    private static Database directory() {
        return new Database(node.directory().runner());
    }
}
