package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminApi;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.language.UnknownWords;
import apidrive.common.text.Formats;
import apidrive.common.wire.Chunk;
import apidrive.parser.Sandbox;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The admin page in a real browser, on a real node. */
class AdminPageIT {
    private static final List<String> VIEWS = List.of("overview", "people", "files", "shares", "servers", "backups",
            "activity", "settings", "diagnostics");
    private static final int CHUNKS = 70;

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static AdminBrowser browser;

    @BeforeAll
    static void start() {
        browser = new AdminBrowser(folder);
        node = TestNode.start(Map.of("slots", "1000"));
        for (int i = 0; i < CHUNKS; i++) {
            store(bytes(i));
        }
        node.database().execute("UPDATE apidrive.chunk SET leased_until = now() + interval '1 day' WHERE id IN "
                + "(SELECT id FROM apidrive.chunk ORDER BY id LIMIT 12)");
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (node != null) {
            node.close();
        }
    }

    @BeforeEach
    void signIn() {
        browser.signIn(node);
    }

    @Test
    void each_view_links_to_a_guide_that_exists() {
        for (String view : VIEWS) {
            browser.show(view);
            TestClient.of(node).get(URI.create(browser.find("#help").getDomProperty("href")).getPath()).is(200);
        }
        browser.show("settings/mail");

        assertThat(browser.find("#help").getDomProperty("href")).endsWith("/docs/administer/email.html");
    }

    @Test
    void the_link_signs_in_once_and_leaves_no_trace_in_the_address() {
        assertThat(browser.driver.getCurrentUrl()).doesNotContain("apidrive_");
        assertThat(browser.driver.manage().getCookieNamed("apidrive_session").isHttpOnly()).isTrue();
        assertThat(browser.driver.executeScript("return document.cookie")).isEqualTo("");
        browser.clickOn("#me");
        browser.click("Sign out");
        browser.awaitView("sign-in");
        assertThat(browser.driver.manage().getCookieNamed("apidrive_session")).isNull();
        browser.find("#token").sendKeys("wrong", Keys.ENTER);
        browser.await("the refusal",
                () -> browser.find("#sign-in-error").getText().contains("the token is not valid"));
        browser.screenshot("admin-sign-in");
    }

    @Test
    void has_eight_views_whose_tabs_keep_the_focus() {
        assertThat(links("#places a")).isEqualTo(VIEWS);

        browser.show("diagnostics");
        browser.find(".sections [href='#diagnostics/jobs']").sendKeys(Keys.ENTER);

        browser.awaitText("Background work");
        assertThat(browser.driver.getTitle()).isEqualTo("Jobs · Diagnostics · API Drive");
        assertThat(links("[aria-current]")).containsExactly("diagnostics", "diagnostics/jobs");
        assertThat(links(":focus")).containsExactly("diagnostics/jobs");
    }

    @Test
    void pages_write_sizes_like_the_server() {
        List<Long> sizes = List.of(0L, 999L, 1_050L, 1_450L, 9_960L, 65_536L, 999_499L, 999_500L, 1L << 50);

        Object written = browser.driver.executeAsyncScript("""
                const [sizes, end] = arguments;
                import('../shared/format.js').then(({ bytes }) => end(sizes.map(Number).map(bytes)))""",
                sizes.stream().map(String::valueOf).toList());

        assertThat(written).isEqualTo(sizes.stream().map(Formats::bytes).toList());
    }

    @Test
    void says_whether_the_parser_is_confined_and_which_programs_run() {
        boolean isConfined = Sandbox.failure().isEmpty();
        browser.show("servers");

        browser.awaitText("heif-convert");
        browser.awaitText(isConfined ? "confined: it reads" : "not confined");
        browser.awaitText(isConfined ? "videos have thumbnails" : "videos get no thumbnails");
        browser.screenshot("admin-converters");
    }

    @Test
    void an_open_network_adds_a_server_without_a_token() {
        browser.show("servers");
        browser.click("Add a server");

        browser.await("the command", () -> browser.find("dialog input[readonly]").getDomProperty("value")
                .contains("--open-network true --network default --join http"));
        browser.click("Done");
    }

    /** The addresses of all sections, and of the views without sections. */
    private static List<String> sections() {
        return VIEWS.stream().flatMap(view -> {
            browser.show(view);
            List<String> tabs = links(".sections a");
            return tabs.isEmpty() ? Stream.of(view) : tabs.stream();
        }).toList();
    }

    private static List<String> links(String selector) {
        return browser.driver.findElements(By.cssSelector(selector)).stream()
                .map(link -> link.getDomAttribute("href").substring(1)).toList();
    }

    @Test
    void only_the_technical_views_use_the_words_of_the_inner_workings() {
        List<String> lines = sections().stream()
                .filter(view -> !view.matches("servers|settings/server|activity/administration|diagnostics/.*"))
                .flatMap(view -> {
                    browser.show(view);
                    return browser.text().lines();
                }).toList();

        assertThat(lines).filteredOn(line -> !UnknownWords.in(line).isEmpty()).isEmpty();
    }

    @Test
    void every_view_fits_a_phone_without_errors_or_external_requests() {
        browser.recordRequests();
        browser.signIn(node);
        assertThat(browser.layoutProblems(sections(), "admin")).isEmpty();
        assertThat(browser.consoleWarnings()).isEmpty();
        browser.assertRequestsOnlyTo(node.uri("").toString());
    }

    @Test
    void every_view_passes_the_accessibility_checks() {
        for (String view : sections()) {
            browser.show(view);
            assertThat(browser.violations()).as(view).isEmpty();
        }
    }

    @Test
    void shows_used_slots_and_only_the_days_on_which_chunks_expire() {
        browser.show("servers");
        assertThat(browser.text()).contains(CHUNKS + " of 1,000 used, 7.0 %", "expiring by tomorrow: 12\n")
                .doesNotContain("Today", "within a week");
        assertThat(browser.driver.findElements(By.cssSelector(".slots .soon"))).hasSize(5);
    }

    @Test
    void blocking_a_chunk_by_keyboard_requires_typing_its_id() {
        String id = Chunk.of(bytes(0)).id().toString();
        browser.show("diagnostics/chunks");
        WebElement search = browser.find("input[type=search]");
        search.sendKeys(id.substring(0, 8), Keys.ENTER);
        browser.await("one row", () -> browser.rows() == 1);
        chooseBlock(id);
        assertThat(browser.find("#confirm-yes").isEnabled()).isFalse();
        browser.find("#confirm-input").sendKeys("wrong");
        assertThat(browser.find("#confirm-yes").isEnabled()).isFalse();
        browser.find("#confirm-input").sendKeys(Keys.ESCAPE);
        assertThat(node.database().number("SELECT count(*) FROM apidrive_view.blocks")).isZero();

        chooseBlock(id);
        browser.find("#confirm-input").sendKeys(id.substring(0, 8), Keys.ENTER);
        browser.await("that it is blocked", () -> browser.find("#notice").getText().contains("is blocked"));
        assertThat(node.database().number("SELECT count(*) FROM apidrive_view.blocks")).isOne();
        browser.screenshot("admin-blocked");
        browser.find("section:last-of-type button[aria-label='Unblock " + id + "']").sendKeys(Keys.ENTER);
        browser.await("that it is unblocked", () -> browser.find("#notice").getText().contains("is unblocked"));
        assertThat(node.database().number("SELECT count(*) FROM apidrive_view.blocks")).isZero();
        browser.show("activity/administration");
        assertThat(browser.text()).contains("unblock-chunk").contains(id);
    }

    @Test
    void the_log_of_changes_is_searched_and_exported_with_one_filter() {
        List.of("plan.txt", "notes.txt").forEach(name -> TestClient.of(node).write(FILES + "public/" + name, name));
        browser.show("activity");
        browser.awaitText("public/notes.txt");
        browser.screenshot("admin-changes");
        assertThat(browser.violations()).isEmpty();

        browser.find("input[name=path]").sendKeys("PLAN", Keys.ENTER);

        browser.await("one row", () -> browser.rows() == 1);
        assertThat(browser.text()).contains("public/plan.txt");
        assertThat(browser.find("a[download]").getDomProperty("href")).endsWith("/api/admin/changes.csv?path=PLAN");
    }

    private static void chooseBlock(String id) {
        browser.find("button[aria-label='Actions: " + id + "']").sendKeys(Keys.ENTER);
        browser.find(".menu [aria-label=Block]").sendKeys(Keys.ENTER);
    }

    @Test
    void settings_are_grouped_searched_and_reduced_to_the_changed_ones() {
        browser.show("settings/server");
        assertThat(browser.text()).contains("APIDRIVE_SLOTS", "Copies and repair").doesNotContain("APIDRIVE_COPIES");

        browser.clickOn("#view [type=checkbox]");
        assertThat(browser.text()).contains("APIDRIVE_SLOTS\n1000").doesNotContain("APIDRIVE_SMTP_URL");

        browser.clickOn("#view [type=checkbox]");
        browser.find("#view [type=search]").sendKeys("smtp");
        assertThat(browser.text()).contains("APIDRIVE_SMTP_URL").doesNotContain("APIDRIVE_SLOTS");
    }

    @Test
    void empty_expiry_partitions_take_one_line() {
        browser.show("diagnostics/database");

        assertThat(browser.text()).containsPattern("\\d\\d partitions are empty");
        assertThat(browser.driver.findElements(By.cssSelector("[aria-label='Expiry partitions'] tbody tr")))
                .hasSizeBetween(1, 3);  // single chunks, which may span midnight, and those of objects
    }

    @Test
    void charts_follow_the_theme_when_it_is_switched() {
        String light = "rgb(84, 97, 101) on rgb(217, 214, 204)";
        String dark = "rgb(163, 176, 177) on rgb(45, 56, 61)";
        browser.colours("light");
        browser.show("diagnostics/requests");
        browser.await("the charts", () -> light.equals(chartColours()));

        browser.colours("dark");
        browser.await("the system's dark theme", () -> dark.equals(chartColours()));
        browser.clickOn("#me");
        browser.click("Appearance");
        browser.clickOn("[value=light]");
        browser.await("the light theme", () -> light.equals(chartColours()));
        browser.clickOn("[value=dark]");
        browser.await("the dark theme", () -> dark.equals(chartColours()));
        browser.clickOn("[value=system]");
        browser.click("Done");
    }

    /** The colours of text and grid lines, which all charts share. */
    private static Object chartColours() {
        return browser.driver.executeScript(
                "return [...new Set(Object.values(Chart.instances).map(({ options: { scales } }) => "
                + "`${scales.x.ticks.color} on ${scales.y.grid.color}`))].join()");
    }

    @Test
    void lists_chunks_page_by_page() {
        browser.show("diagnostics/chunks");
        assertThat(browser.rows()).isEqualTo(50);
        browser.click("Next");
        browser.await("the second page", () -> browser.rows() < 50);
        browser.click("Previous");
        browser.await("the first page", () -> browser.rows() == 50);
    }

    @Test
    void only_unpinned_chunks_show_an_expiry_date() {
        TestClient web = TestClient.of(node);
        byte[] object = "an object of the admin page's test".getBytes(StandardCharsets.UTF_8);
        String chunks = "SELECT count(*) FROM apidrive.chunk";
        long before = node.database().number(chunks);
        String root = storeObject(web, object);
        try {
            assertThat(retentionOf(Chunk.of(object))).isEqualTo("until deleted");
            assertThat(retentionOf(Chunk.of(bytes(1)))).matches("until .*\\d.*");
        } finally {
            adminSession(node).delete("objects/" + root);
            browser.await("that its chunks are deleted", () -> node.database().number(chunks) <= before);
        }
    }

    private static String retentionOf(Chunk chunk) {
        browser.show("diagnostics/chunks");
        browser.find("input[type=search]").sendKeys(chunk.id().toString(), Keys.ENTER);
        browser.await("one row", () -> browser.rows() == 1);
        return browser.find("tbody td:nth-child(3)").getText();
    }

    @Test
    void removes_what_an_address_has_stored_after_a_confirmation() {
        String id = TestClient.of(node).put("/api/drive/chunk", "of a stranger").ok().text("Id").orElseThrow();
        node.database().execute("UPDATE apidrive.lease_owner SET owner = 'address 2001:db8::/64' WHERE chunk = '" + id
                + "'");
        browser.show("diagnostics/clients");

        browser.clickOn("button[aria-label='Remove all that 2001:db8::/64 stored']");
        browser.find("#confirm-input").sendKeys("remove", Keys.ENTER);

        browser.awaitNotice("is removed");
        TestClient.of(node).get("/api/drive/chunk/" + id).is(404);
    }

    @Test
    void sets_and_clears_a_client_limit() {
        browser.show("diagnostics/clients");
        browser.find("form input:not([type])").sendKeys("192.0.2.99");
        browser.find("form input[type=number]").sendKeys("5", Keys.ENTER);
        browser.awaitNotice("192.0.2.99 may now store 5 chunks");
        assertThat(node.database()
                .number("SELECT chunks FROM apidrive.client_limit WHERE client = '192.0.2.99'")).isEqualTo(5);
        browser.clickOn("button[aria-label='Use default for 192.0.2.99/32']");
        browser.awaitNotice("has the default limit again");
        browser.find("form input:not([type])").sendKeys("nonsense", Keys.ENTER);
        browser.awaitNotice("is not an IPv4 or IPv6 address");
    }

    @Test
    void runs_a_job_and_creates_and_revokes_a_token() {
        browser.show("diagnostics/jobs");
        browser.clickOn("button[aria-label='Run now: expiry']");
        browser.awaitNotice("expiry is scheduled to run now");

        browser.show("settings/tokens");
        browser.click("Create…");
        browser.find("dialog [name=name]").sendKeys("of the page test", Keys.ENTER);
        browser.await("the token", () -> browser.find("dialog [readonly]").isDisplayed());
        String token = browser.find("dialog [readonly]").getDomProperty("value");
        browser.screenshot("admin-token");
        browser.click("Done");
        assertThat(adminApi(node).bearer(token).get("node").status()).isEqualTo(200);
        browser.show("settings/tokens");
        assertThat(browser.text()).contains("of the page test").doesNotContain(token);
        browser.clickOn("button[aria-label='Revoke of the page test']");
        browser.find("#confirm-input").sendKeys("revoke", Keys.ENTER);
        browser.awaitNotice("is revoked");
        assertThat(adminApi(node).bearer(token).get("node").status()).isEqualTo(401);
    }

    @Test
    void creates_a_token_that_only_makes_backups() {
        browser.show("settings/tokens");
        browser.click("Create…");
        browser.clickOn("dialog [value=backup-token]");
        browser.screenshot("admin-backup-token");
        browser.find("dialog [name=name]").sendKeys("nightly", Keys.ENTER);
        browser.awaitText("nightly");
        browser.click("Done");

        assertThat(node.directory().texts("SELECT kind FROM directory.credential WHERE name = 'nightly'"))
                .containsExactly("backup-token");
    }

    @Test
    void a_session_that_ended_leads_back_to_the_sign_in() {
        node.database().execute("DELETE FROM directory.session");
        browser.driver.executeScript("location.hash = '#diagnostics/jobs'");
        browser.awaitView("sign-in");
        assertThat(browser.find("#sign-in-error").getText()).contains("The session has ended");
    }

    @Test
    void stored_names_are_shown_as_text_never_as_markup() {
        TestClient admin = adminSession(node);
        admin.json("POST", "tokens", "Name", "<img src=x onerror=alert(1)>");
        browser.show("settings/tokens");

        assertThat(browser.text()).contains("<img src=x onerror=alert(1)>");
        assertThat(browser.driver.findElements(By.cssSelector("#view img"))).isEmpty();
    }

    private static void store(byte[] chunk) {
        TestClient.of(node).put("/api/drive/chunk", chunk);
    }

    private static byte[] bytes(int number) {
        return ("a chunk of the admin page's test, number " + number).getBytes(StandardCharsets.UTF_8);
    }
}
