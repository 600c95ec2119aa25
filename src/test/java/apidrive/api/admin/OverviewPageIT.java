package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The first line of the admin page, what needs attention, and the shares of all people. */
class OverviewPageIT {
    private static final String HEALTHY = " of 66 MB · 1 file · everything has one copy · healthy";
    @TempDir
    private static Path folder;
    private static TestNode node;
    private static AdminBrowser browser;
    private static TestClient admin;
    private static TestClient mara;

    @BeforeAll
    static void start() {
        browser = new AdminBrowser(folder);
        node = TestNode.startDurable(Map.of("slots", "1000"));
        admin = adminSession(node);
        admin.ok("PUT", "backup-plan", "Maker", "dba");
        mara = invite(administrator(node), "mara");
        assertThat(mara.write(FILES + "mara/Holiday/plan.txt", "x".repeat(950))).isEqualTo(201);
        browser.signIn(node);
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

    @Test
    void warns_of_local_links_and_plain_http_when_opened_by_another_name() {
        String link = node.uri("/admin/#" + linkToken(node)).toString();
        try {
            browser.driver.get(link.replaceFirst("//[^:]+", "//drive-test"));
            browser.awaitView("overview");
            browser.awaitText("Set APIDRIVE_URL");
            browser.awaitText("plain HTTP");
            browser.screenshot("admin-plain-http");
        } finally {
            browser.signIn(node);
        }
    }

    @Test
    void warns_of_a_space_with_too_many_files_and_raises_the_limit() {
        admin.json("POST", "accounts", "Name", "busy", "IsGroup", true);
        String addFiles = """
                INSERT INTO directory.ledger_difference (payer, files)
                SELECT 'space ' || space, ? FROM directory.space WHERE name = 'busy'""";
        node.directory().update(addFiles, 93_000_000);

        browser.show("overview");
        browser.awaitText("“busy” has little room for more files");
        browser.screenshot("admin-file-limit");
        browser.click(By.linkText("Raise the limit"));
        browser.await("the rules", () -> browser.find("[name=maxFiles]").isDisplayed());
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("admin-file-limit-rules");
        browser.find("[name=maxFiles]").clear();
        browser.find("[name=maxFiles]").sendKeys("1000000000");
        browser.click("Save");

        browser.await("the new limit",
                () -> node.directory().number("SELECT max_files FROM directory.policy") == 1_000_000_000);
        node.directory().update(addFiles, -93_000_000);
        admin.json("PUT", "policy", "MaxFiles", 100_000_000);
        admin.json("DELETE", "accounts/busy");
    }

    @Test
    void lists_each_problem_until_its_button_has_settled_it() {
        admin.json("PUT", "spaces/mara", "Quota", 1_000);
        admin.json("PUT", "network/state", "State", "read-only");

        browser.show("overview");
        browser.awaitText("The storage of “mara” is nearly full");
        assertThat(browser.text()).contains(" is read-only").doesNotContain("healthy");
        assertThat(browser.find("[data-key=membership] a").getDomProperty("href"))
                .endsWith("/docs/operate/health.html#membership");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("admin-attention");

        browser.click("Make it active");
        browser.awaitText(HEALTHY);
        browser.click("Change the limit");
        browser.await("the dialog", () -> browser.find("[name=quota]").isDisplayed());
        browser.find("[name=quota]").clear();
        browser.click("Save");
        browser.await("that the space has room", () -> !browser.text().contains("The storage of “mara”"));
    }

    @Test
    void lists_what_was_checked() {
        browser.show("overview");
        browser.awaitText(HEALTHY);
        browser.clickOn(".checks summary");

        browser.awaitText("No chunk lacks a copy");
        for (Screen screen : Screen.toCheck()) {
            browser.emulate(screen);
            browser.screenshot("admin-checks-" + screen);
            assertThat(browser.violations()).as("%s", screen).isEmpty();
        }
        browser.size(1280, 900);
    }

    @Test
    void reports_a_jump_of_the_clock_until_the_date_is_confirmed() {
        node.directory().execute("""
                INSERT INTO directory.guarded_clock (stops_at, compared_at) VALUES (now() - interval '40 days', now())
                    ON CONFLICT (only_one) DO UPDATE SET stops_at = excluded.stops_at""");

        browser.show("overview");
        browser.awaitText("The clock has jumped");
        browser.screenshot("admin-clock");
        admin.json("POST", "clock/confirm", "Now", "2020-01-01T00:00:00Z").is(400);
        browser.click("The date is right");

        browser.awaitText(HEALTHY);
    }

    @Test
    void counts_an_upload_without_a_path_as_a_file() {
        assertThat(mara.write("/api/drive/object", "an upload")).isBetween(200, 201);
        try {
            browser.show("overview");
            browser.awaitText("· 2 files ·");
            browser.show("files");
            browser.awaitText("1 upload outside folders");
            browser.screenshot("admin-uploads");

            node.database().execute("UPDATE directory.object_pin SET encrypted = true");  // on its way to a folder
            browser.show("overview");
            browser.awaitText("· 1 file ·");
        } finally {
            node.database().execute("DELETE FROM directory.object_pin");
        }
    }

    @Test
    void accounts_for_all_used_space_and_shows_who_did_what() {
        mara.put(FILES + "mara/Holiday/plan.txt", "y".repeat(950));  // the latest change, and an earlier version
        browser.show("overview");

        browser.awaitText("Everything else");
        browser.awaitText("plan.txt\nmara: saved");
        assertThat(browser.driver.executeScript("""
                const bars = [...document.querySelectorAll('[aria-label="Largest users of storage"] progress')];
                return bars.reduce((sum, bar) => sum + bar.value, 0) === bars.at(-1).max"""))
                .isEqualTo(true);
    }

    @Test
    void a_computer_is_offered_no_commands_while_no_port_is_open() {
        assertThat(mara.ok("GET", "/api/drive/storage/members").get("IsPortOpen")).contains(false);

        browser.driver.executeScript("""
                import('../account/views/storage/add-store.js')
                    .then(({ addStore }) => addStore({ scope: { IsShared: true }, providers: [] }))""");
        browser.clickOn("dialog .choose");

        browser.await("the reason", () -> browser.find("dialog[open]").getText().contains("accepts no computers"));
        browser.clickOn("dialog [aria-label^=Close]");
    }

    @Test
    void shows_the_small_files_in_the_directory_beside_the_slots() {
        browser.show("servers");

        assertThat(browser.text()).contains("Small files in the directory", " of 4.1 MB");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("admin-small-files");
    }

    @Test
    void lists_a_full_disk() {
        try (TestNode full = TestNode.start()) {  // a node reports a full disk for some minutes
            full.database().execute("""
                    CREATE FUNCTION apidrive.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                    CREATE TRIGGER fail BEFORE INSERT ON apidrive.chunk EXECUTE FUNCTION apidrive.fail()""");
            assertThat(TestClient.of(full).write(FILES + "public/more.txt", "more")).isEqualTo(507);

            browser.signIn(full);
            browser.show("overview");
            browser.awaitText("The disk of localhost:8080 is full");
        } finally {
            browser.signIn(node);
        }
    }

    @Test
    void is_not_healthy_while_a_chunk_is_damaged() {
        node.database().execute(
                "UPDATE apidrive.chunk SET damaged_at = now() WHERE id = (SELECT id FROM apidrive.chunk LIMIT 1)");
        try {
            browser.show("overview");
            browser.awaitText("· damaged data\n");
            browser.awaitText("1 chunk is damaged on localhost:8080");
        } finally {
            node.database().execute("UPDATE apidrive.chunk SET damaged_at = NULL");
        }
    }

    @Test
    void is_not_healthy_while_the_server_does_not_answer() {
        browser.show("overview");
        browser.awaitText(HEALTHY);

        browser.recordRequests();  // Chromium blocks only the requests that it records
        browser.driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of("*/api/*")));
        try {
            browser.awaitText("state unknown\nThe state of the drive is not known");
        } finally {
            browser.driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of()));
        }
    }

    @Test
    void lists_the_link_of_another_person_without_its_secret_and_deletes_it() {
        String link = URI.create(share(mara, "mara/Holiday/").text("Url").orElseThrow()).getPath();
        assertThat(TestClient.of(node).status("GET", link + "/plan.txt")).isEqualTo(200);
        assertThat(admin.get("shares").text()).contains("Holiday/").doesNotContain(link);

        browser.show("shares");
        assertThat(browser.text()).contains("Holiday\nin mara", "Anyone with the link");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("admin-shares");
        browser.clickOn("[aria-label='Delete link: Holiday']");
        browser.click("Delete link");

        browser.awaitText("Nothing is shared");
        assertThat(TestClient.of(node).status("GET", link + "/plan.txt")).isEqualTo(404);
    }
}
