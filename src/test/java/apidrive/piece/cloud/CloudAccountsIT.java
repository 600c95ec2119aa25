package apidrive.piece.cloud;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.unlock;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.chunked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.http.auth.AuthHeaders;
import apidrive.testing.Browser;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/**
 * Connects cloud accounts and signs in with them, as a browser does. The node calls itself localhost and the providers
 * are at 127.0.0.1, so that they are different sites.
 */
class CloudAccountsIT {
    private static final String NEXT = "/account/#storage";
    private static final String TEXT = chunked("a file in a cloud");
    private static final Map<String, String> SETTINGS = new HashMap<>(TestBucket.SETTINGS);

    /** A browser on its way back from a provider. It has the cookie of the request, and none of a session. */
    private record Return(TestClient browser, String path) {
        Reply complete() {
            return browser.get(path);
        }
    }

    private static final TestDropbox DROPBOX = new TestDropbox();
    private static final TestGoogleDrive GOOGLE = new TestGoogleDrive();
    private static final TestBox BOX = new TestBox();
    private static final List<TestProvider> PROVIDERS = List.of(DROPBOX, new TestOneDrive(), GOOGLE, BOX);
    private static TestNode node;
    private static TestNode withRegistration;
    private static String url;
    private static TestClient administrator;
    private static TestClient visitor;
    private static int people;

    private String name;
    private TestClient person;
    private TestProvider.Account account;

    @BeforeAll
    static void start() {
        int port = Ports.next();
        url = "http://localhost:" + port;
        PROVIDERS.forEach(provider -> SETTINGS.putAll(provider.settings()));
        SETTINGS.putAll(Map.of("url", url, "public-access", "none", "registration", "false"));
        node = TestNode.start(settingsWith("port", Integer.toString(port)));
        allowStores(node, true);
        withRegistration = TestNode.start(node.database(), settingsWith("registration", "true"));
        administrator = TestAccounts.administrator(node);
        visitor = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        withRegistration.close();
        node.close();
        PROVIDERS.forEach(TestProvider::close);
    }

    @BeforeEach
    void createPerson() {
        name = "person" + ++people;
        person = invite(administrator, name);
        account = TestProvider.Account.random();
        PROVIDERS.forEach(provider -> provider.user = account);
    }

    @Test
    void a_user_connects_each_provider_that_the_node_lists() {
        List<Document> listed = visitor.json("GET", "/api/drive/storage/providers").documents();
        assertThat(listed).extracting(one -> one.text("Url").orElseThrow()).containsExactlyElementsOf(
                Stream.of("dropbox", "onedrive", "google", "box").map(slug -> url + login(slug)).toList());

        PROVIDERS.forEach(provider -> connect(person, provider, ""));

        assertThat(storeNames(name)).containsExactlyElementsOf(Stream.of("Box", "Dropbox", "Google Drive", "OneDrive")
                .map(title -> title + " " + account.email).toList());
        assertThat(account.files).isEmpty();
    }

    @Test
    void without_permission_a_person_reconnects_a_store_but_adds_none() {
        connect(person, BOX, "");
        Stream.of(node, withRegistration).forEach(one -> allowStores(one, false));
        try {
            connect(person, BOX, "");

            assertThat(begin(person, DROPBOX, "").complete().text()).contains("only administrators add");
            assertThat(signIn(visitor, BOX)).hasValue(name);
            assertThat(signIn(visitor.at(withRegistration), DROPBOX)).isEmpty();
        } finally {
            Stream.of(node, withRegistration).forEach(one -> allowStores(one, true));
        }
    }

    @Test
    void answers_wrong_requests_as_cloudstrype_does() {
        assertThat(visitor.status("GET", login("amazon"))).isEqualTo(404);
        assertThat(visitor.read(login("box") + "complete/?code=a")).contains("Missing state");
        assertThat(location(visitor.get("/accounts/login/"))).isEqualTo(url + "/account/");

        BOX.user = null;
        assertThat(location(begin(person, BOX, "").complete())).isEqualTo(url + "/account/#provider-failed/denied");
    }

    @Test
    void the_login_form_leads_to_a_provider_and_limits_guessed_addresses() {
        connect(person, BOX, "");
        connect(person, DROPBOX, "");
        node.database().execute("UPDATE directory.account SET email = 'form@example.org' WHERE name = '" + name + "'");
        TestClient form = visitor.with("Content-Type", "application/x-www-form-urlencoded", "Accept", "text/html");

        assertThat(location(form.post("/accounts/login/", "provider=Google"))).isEqualTo(url + login("google"));
        form.post("/accounts/login/", "provider=//example.org").is(404);
        assertThat(location(form.post("/accounts/login/", "provider=&email=Form@example.org")))
                .isEqualTo(url + login("box"));
        assertThat(location(form.post("/accounts/login/", "email=other@example.org"))).isEqualTo(url + "/account/");
    }

    @Test
    void the_logout_link_ends_the_session_unless_a_page_abuses_it() {
        person.get("/accounts/logout/", "Sec-Fetch-Site", "same-site").is(302);
        person.get("/accounts/logout/", "Accept", "image/webp,*/*").is(302);
        person.get("/api/drive/account").is(200);

        assertThat(person.get("/accounts/logout/", "Accept", "text/html").is(302).header("Set-Cookie"))
                .contains("Max-Age=0");

        person.get("/api/drive/account").is(401);
        assertThat(location(person.get("/accounts/logout/"))).isEqualTo("/");
    }

    @Test
    void a_code_works_once_and_only_in_the_browser_that_asked_for_it() {
        Return mine = begin(person, DROPBOX, "");
        Return other = begin(visitor, DROPBOX, "");
        String otherCode = other.path().replaceAll(".*&code=", "");

        assertThat(visitor.status("GET", mine.path())).as("no cookie").isEqualTo(400);
        assertThat(other.browser().status("GET", mine.path())).as("another state").isEqualTo(400);
        assertThat(mine.browser().status("GET", mine.path().replaceAll("code=.*", "code=" + otherCode)))
                .as("another verifier").isEqualTo(400);
        assertThat(mine.browser().status("GET", mine.path().replace("dropbox", "box"))).isEqualTo(400);
        assertThat(storeNames(name)).isEmpty();

        assertThat(mine.complete().status()).isEqualTo(302);
        assertThat(mine.complete().status()).isEqualTo(400);
    }

    @Test
    void the_codes_and_look_ups_of_an_address_have_a_limit() {
        Return back = begin(visitor, DROPBOX, "");
        TestClient form = visitor.with("Content-Type", "application/x-www-form-urlencoded");
        back.browser().get(back.path() + "junk").is(400);
        form.post("/accounts/login/", "email=a@b.org");
        node.directory().execute("UPDATE directory.sign_in_failure SET failures = 250");
        try {
            back.browser().get(back.path() + "junk").is(429);
            form.post("/accounts/login/", "email=a@b.org").is(429);
        } finally {
            node.directory().execute("DELETE FROM directory.sign_in_failure");
        }
    }

    @Test
    void connects_nothing_after_the_session_has_ended() {
        Return back = begin(person, DROPBOX, "");

        person.ok("DELETE", "/api/drive/session");

        assertThat(back.complete().status()).isEqualTo(401);
        assertThat(storeNames(name)).isEmpty();
    }

    @Test
    void refuses_foreign_spaces_tokens_and_redirects_to_other_sites() {
        TestClient token = visitor.bearer(person.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name",
                "a").text("Secret").orElseThrow());

        assertThat(person.status("GET", login("box") + "?space=public")).isEqualTo(404);
        assertThat(person.status("GET", login("box") + "?space=%00")).isEqualTo(404);
        assertThat(person.status("GET", login("box") + "?shared=true")).isEqualTo(403);
        assertThat(visitor.status("GET", login("box") + "?space=" + name)).isEqualTo(401);
        assertThat(token.status("GET", login("box"))).isEqualTo(403);
        assertThat(List.of("https://a.example/", "//a.example", "/%5Ca.example", "/%09/a.example", "/%0D%0Aa:b"))
                .allMatch(next -> person.status("GET", login("box") + "?next=" + next) == 400);
    }

    @Test
    void adds_no_store_in_a_full_account() {
        account.capacity = 1;

        assertThat(begin(person, DROPBOX, "").complete().text()).contains("no room");
        assertThat(storeNames(name)).isEmpty();
    }

    @Test
    void a_visitor_signs_in_only_with_the_same_provider_and_uid() {
        connect(person, DROPBOX, "");

        assertThat(signIn(visitor, DROPBOX)).contains(name);
        assertThat(signIn(visitor, BOX)).as("the same uid at another provider").isEmpty();
        DROPBOX.user = new TestProvider.Account("other", account.email);
        assertThat(signIn(visitor, DROPBOX)).as("the same e-mail address").isEmpty();
        assertThat(storeNames(name)).hasSize(1);
    }

    @Test
    void only_a_store_that_its_owner_connected_allows_a_sign_in() {
        administrator.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        administrator.ok("PUT", "/api/admin/accounts/team/members/" + name + "?role=manager");
        TestClient boss = invite(administrator, "boss");
        administrator.ok("PUT", "/api/admin/accounts/boss", "IsAdministrator", true);

        connect(person, DROPBOX, "&space=team");
        connect(boss, DROPBOX, "&shared=true");
        connect(boss, DROPBOX, "&space=" + name);
        assertThat(signIn(visitor, DROPBOX)).isEmpty();
        node.database().execute("DELETE FROM directory.store WHERE space IS NULL AND kind = 'dropbox'");

        connect(person, DROPBOX, "");
        connect(boss, DROPBOX, "");
        assertThat(signIn(visitor, DROPBOX)).as("the first to connect it").contains(name);

        administrator.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", true);
        assertThat(signIn(visitor.at(withRegistration), DROPBOX)).isEmpty();
    }

    @Test
    void a_provider_account_signs_in_after_a_new_password_but_not_after_a_lock() {
        connect(person, DROPBOX, "");
        TestClient earlier = session(begin(visitor, DROPBOX, "").complete());
        person.ok("PUT", "/api/drive/account/password", "OldPassword", PASSWORD, "Password", "a new password");
        assertThat(earlier.status("GET", "/api/drive/account")).isEqualTo(401);
        assertThat(signIn(visitor, DROPBOX)).contains(name);

        lock(administrator, name);
        unlock(administrator, name);

        assertThat(signIn(visitor, DROPBOX)).isEmpty();
        assertThat(storeNames(name)).hasSize(1);
    }

    @Test
    void a_visitor_gets_an_account_only_if_registration_is_open() {
        BOX.user = new TestProvider.Account("77", name + "@example.org");
        assertThat(signIn(visitor, BOX)).isEmpty();

        String created = signIn(visitor.at(withRegistration), BOX).orElseThrow();

        assertThat(created).startsWith(name).isNotEqualTo(name);
        assertThat(storeNames(created)).containsExactly("Box " + name + "@example.org");
        assertThat(signIn(visitor, BOX)).contains(created);

        BOX.user = new TestProvider.Account("78", name + "@example.org");
        Reply duplicate = begin(visitor.at(withRegistration), BOX, "").complete();
        assertThat(duplicate.status()).isEqualTo(400);
        assertThat(duplicate.text()).contains("sign in first");
    }

    @Test
    void a_user_without_a_password_cannot_remove_the_last_way_to_sign_in() {
        TestClient browser = session(begin(visitor.at(withRegistration), BOX, "").complete());
        person = browser.with("X-CSRF-Token", browser.ok("GET", "/api/drive/session").text("Csrf").orElseThrow());
        name = signIn(visitor, BOX).orElseThrow();
        String box = statusPath() + "/stores/" + store().text("Id").orElseThrow();

        assertThat(person.json("DELETE", box).text()).contains("only way to sign in");

        connect(person, DROPBOX, "");
        person.ok("DELETE", box);
    }

    @Test
    void two_nodes_refresh_a_rotating_token_once_and_save_it_encrypted() {
        String file = storeFileIn(BOX);

        for (int round = 1; round <= 2; round++) {
            BOX.expireAccessTokens();
            assertThat(concurrently(6, number -> person.at(number % 2 == 0 ? node : withRegistration)
                    .status("GET", file))).containsOnly(200);
            assertThat(account.refreshes).hasValue(round);
        }
        assertThat(node.database().texts("SELECT s::text FROM directory.store s") + person.read(statusPath()))
                .doesNotContain(BOX.tokens());
    }

    @Test
    void connecting_again_repairs_a_store_whose_grant_was_revoked() {
        String file = storeFileIn(GOOGLE);
        Optional<String> id = store().text("Id");

        GOOGLE.revoke(account);
        assertThat(person.status("GET", file)).isEqualTo(503);
        try (TestNode started = TestNode.start(node.database(), SETTINGS)) {  // a node checks all stores at its start
            await().until(() -> store().text("Error").isPresent());
            assertThat(store().text("Error").orElseThrow()).endsWith("connect the account again");

            GOOGLE.lacksDriveScope = true;
            assertThat(begin(person, GOOGLE, "").complete().text()).contains("grants no access to the drive");
            GOOGLE.lacksDriveScope = false;
            connect(person, GOOGLE, "");

            assertThat(store().text("Id")).isEqualTo(id);
            await().until(() -> person.at(started).read(file).equals(TEXT));
        }
    }

    @Test
    void the_user_sees_the_quota_and_use_that_each_provider_reports() {
        for (TestProvider provider : PROVIDERS) {
            provider.user = TestProvider.Account.random();  // else a store could count the test piece of the next one
            provider.user.capacity = 5_000_000_000L;
            provider.user.files.put("holiday", new byte[1_234]);
            connect(person, provider, "");
        }

        await().untilAsserted(() -> assertThat(stores()).hasSize(4).allSatisfy(store -> {
            assertThat(store.number("Capacity")).hasValue(5_000_000_000L);
            assertThat(store.number("Used")).hasValue(1_234);
        }));
    }

    @Test
    void a_browser_connects_signs_in_and_is_told_why_it_cannot(@TempDir Path folder) {
        try (Browser browser = new Browser(folder)) {
            browser.open(URI.create(url + "/account/#security"));
            assertThat(browser.violations()).isEmpty();
            browser.screenshot("sign-in-providers");
            assertThat(browser.driver.findElement(By.linkText("Dropbox")).getDomAttribute("href"))
                    .as("a fragment can have names from an encrypted space").doesNotContain("security");
            consent(browser, () -> browser.click(By.linkText("Dropbox")));
            browser.await("the explanation", () -> text(browser).contains("No account here signs in"));

            browser.open(URI.create(url + "/account/#security"));
            browser.await("the form", () -> text(browser).contains("Dropbox"));
            browser.find("[name=name]").sendKeys(name);
            browser.find("[name=password]").sendKeys(PASSWORD + "\n");
            browser.await("the sign-in", () -> browser.find("#me").isDisplayed());
            browser.clickOn("[href='#storage']");
            browser.await("the Storage page", () -> browser.find("[aria-label^='Add storage']").isDisplayed());
            browser.clickOn("[aria-label^='Add storage']");
            browser.await("the hint", () -> text(browser).contains("can also sign you in"));
            consent(browser, () -> browser.click(By.xpath("//button[.='Dropbox']")));
            browser.await("the new store", () -> text(browser).contains("Dropbox · unused"));
            assertThat(storeNames(name)).hasSize(1);

            browser.driver.manage().deleteAllCookies();
            browser.driver.navigate().refresh();
            browser.await("the form", () -> text(browser).contains("Dropbox"));
            consent(browser, () -> browser.click(By.linkText("Dropbox")));
            browser.await("the sign-in", () -> browser.find("#me").isDisplayed());
            assertThat(browser.driver.getCurrentUrl()).isEqualTo(url + "/account/#storage");
        }
    }

    /** Connects the provider, and returns the path of a file whose only copy is there. */
    private String storeFileIn(TestProvider provider) {
        String file = FILES + name + "/a.txt";
        connect(person, provider, "");
        person.write(file, TEXT);
        person.ok("PUT", statusPath() + "/policy", "Location", "clouds", "Copies", 1);
        await().until(() -> status().number("MovedBytes").orElseThrow() > 0);
        assertThat(account.files).hasSize(1);
        return file;
    }

    private String statusPath() {
        return "/api/drive/storage/spaces/" + name;
    }

    private Document status() {
        return person.ok("GET", statusPath());
    }

    /** The clouds of the person's space. */
    private List<Document> stores() {
        List<?> all = status().get("Stores", List.class).orElseThrow();
        return all.stream().map(Document.class::cast)
                .filter(store -> !store.text("Kind").orElseThrow().equals("server")).toList();
    }

    private Document store() {
        assertThat(stores()).hasSize(1);
        return stores().get(0);
    }

    private static Map<String, String> settingsWith(String setting, String value) {
        Map<String, String> all = new HashMap<>(SETTINGS);
        all.put(setting, value);
        return all;
    }

    private static void consent(Browser browser, Runnable leave) {
        leave.run();
        browser.await("the consent page", () -> text(browser).equals("Allow"));
        browser.clickOn("a");
    }

    private static String text(Browser browser) {
        return (String) browser.driver.executeScript("return document.body?.innerText ?? ''");
    }

    private static Return begin(TestClient browser, TestProvider provider, String parameters) {
        Reply answer = browser.get(login(provider.provider.kind().text()) + "?next=" + CloudRequest.encode(NEXT)
                + parameters);
        URI back = provider.consent(URI.create(location(answer)));
        assertThat(back.toString()).startsWith(url + login(provider.provider.kind().text()) + "complete/?");
        return new Return(browser.signedOut().with("Cookie", answer.header("Set-Cookie").split(";")[0]),
                back.getRawPath() + "?" + back.getRawQuery());
    }

    private static void connect(TestClient user, TestProvider provider, String parameters) {
        assertThat(location(begin(user, provider, parameters).complete())).isEqualTo(NEXT);
    }

    /** Returns the name of the account that is then signed in; empty if the node refuses. */
    private static Optional<String> signIn(TestClient browser, TestProvider provider) {
        Reply answer = begin(browser, provider, "").complete();
        return answer.status() == 403 ? Optional.empty()
                : Optional.of(session(answer).ok("GET", "/api/drive/account").text("Name").orElseThrow());
    }

    private static TestClient session(Reply answer) {
        assertThat(location(answer)).isEqualTo(NEXT);
        return visitor.with("Cookie", answer.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith(AuthHeaders.SESSION + "=")).findFirst().orElseThrow()
                .split(";")[0]);
    }

    private static List<String> storeNames(String space) {
        return node.database().texts("SELECT store.name FROM directory.store JOIN directory.space USING (space) "
                + "WHERE space.name = '" + space + "' ORDER BY 1");
    }

    private static String location(Reply answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(302);
        return answer.header("Location");
    }

    private static String login(String slug) {
        return "/accounts/login/" + slug + "/";
    }
}
