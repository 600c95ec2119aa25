package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.support.ui.Select;

/** Search on the Files page, and its switches on the admin page and the account page. */
class SearchPageIT extends PageFixture {
    private static TestClient mara;
    private static TestClient files;

    @BeforeAll
    static void signInAsAnAdministrator() {
        TestClient admin = TestAccounts.administrator(node);
        mara = TestAccounts.invite(admin, "mara");
        admin.ok("PUT", "/api/admin/accounts/mara", "IsAdministrator", true);
        files = mara.under(TestFiles.FILES + "mara/");
        browser.size(1280, 900);
        browser.open(node.uri("/account/"));
        browser.type("name", "mara");
        browser.type("password", TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("Upload your first files");
    }

    @AfterEach
    void noScriptFailed() {
        browser.size(1280, 900);
        browser.assertNoScriptFailed();
    }

    @Test
    void a_german_page_translates_an_error_by_its_reason_or_else_by_its_type() {
        String send = """
                const [method, route, done] = arguments;
                import('/shared/http.js').then(({ send, drive }) => send(method, drive(route)))
                  .catch((failure) => done(`${failure.problem} ${failure.message}`));""";
        files.write("Loop/inner/a.txt", "a");
        files.write("Records/first.txt", "a");
        node.directory().execute("""
                UPDATE directory.entry SET versioning = 'ENABLED', has_object_lock = true,
                       default_lock_mode = 'COMPLIANCE', default_lock_days = 30 WHERE key = 'Records/'""");
        files.write("Records/kept.txt", "b");
        browser.language("de-DE");
        try {
            browser.driver.navigate().refresh();

            assertThat(browser.driver.executeAsyncScript(send, "POST", "files/mara/Loop/?move=Loop/inner/Loop/"))
                    .asString().contains("into-itself", "in sich selbst");
            assertThat(browser.driver.executeAsyncScript(send, "GET", "files/mara/absent?info"))
                    .asString().contains("file-not-found", "Papierkorb");
            assertThat(browser.driver.executeAsyncScript(send, "POST", "files/mara/Records/kept.txt?trash"))
                    .asString().contains("retained").containsPattern("bis .*\\d{4}, \\d\\d:\\d\\d");
        } finally {
            browser.language("en-GB");
            browser.driver.navigate().refresh();
        }
    }

    @Test
    void passages_appear_after_the_switch_and_until_the_opt_out() {
        files.write("Flat/notice.txt", "Dear landlord");
        files.write("Flat/lease.txt", "Either party may end this lease in writing with a notice of <b>three months.");
        browser.open(node.uri("/admin/#settings/search"));
        browser.awaitText("in plain text");
        browser.clickOn("[name=contents]");
        browser.click("Save");
        browser.awaitText("Search in contents is on");
        browser.assertFitsAndIsAccessible("settings-search");
        browser.await("the index", () -> mara.read("/api/drive/search?q=notice").contains("lease.txt"));

        browser.open(node.uri("/drive/#search/notice"));

        awaitNames("notice.txt", "lease.txt");
        assertThat(browser.find(".passage mark").getText()).isEqualTo("notice");
        assertThat(browser.find(".passage").getText()).startsWith("… in writing with a notice of <b>three");
        browser.assertFitsAndIsAccessible("search-passages");

        browser.open(node.uri("/account/#storage"));
        browser.click("Search in contents…: My files");
        browser.clickOn("[name=contents]");
        browser.assertFitsAndIsAccessible("search-opt-out");
        browser.click("Save");
        browser.await("the opt-out", () -> !mara.read("/api/drive/search?q=notice").contains("lease.txt"));
    }

    @Test
    void filters_narrow_the_results_and_survive_a_reload() {
        files.write("Travel/trip.txt", "new");
        files.write("Travel/trip.zip", "new");
        files.put("Travel/trip-old.zip", "old", "Apidrive-Modified-At", "2011-01-01T00:00:00Z").ok();
        files.write("Travel/trip-large.zip", "x".repeat(1_000_001));
        files.write("trip-outside.zip", "new");
        browser.open(node.uri("/drive/#files/mara/Travel/"));
        browser.awaitText("4 files");
        browser.find("#search").sendKeys("trip");
        browser.awaitText("5 files");

        choose("folder", "In Travel", "4 files");
        choose("type", "Archives", "3 files");
        choose("changed", "Last 7 days", "2 files");
        choose("size", "Up to 1 MB", "1 file");
        browser.driver.navigate().refresh();

        awaitNames("trip.zip");
        browser.assertFitsAndIsAccessible("search-filters");
        choose("by", "By another person…", "Show files");
        browser.type("name", "jonas", Keys.ENTER);
        browser.awaitText("Nothing found");
        browser.click("Clear filters");
        browser.awaitText("5 files");
    }

    @Test
    void further_results_stay_after_a_change() {
        IntStream.range(0, 55).forEach(number -> files.write("Bills/invoice-" + number, ""));
        browser.open(node.uri("/drive/#search/invoice"));
        browser.awaitText("50 files");

        browser.click("Show more results");
        browser.awaitText("55 files");
        browser.driver.switchTo().activeElement().sendKeys(Keys.DELETE);

        browser.awaitText("54 files");
        assertThat(browser.find("#more-results").isDisplayed()).isFalse();
    }

    private static void choose(String filter, String choice, String expected) {
        new Select(browser.find("#filters [name=" + filter + "]")).selectByVisibleText(choice);
        browser.awaitText(expected);
    }

    private static void awaitNames(String... names) {
        browser.await(() -> List.of(names) + " in: " + browser.text(), () -> List.of(names).equals(browser.driver
                .executeScript("return [...document.querySelectorAll('.file-name')].map((name) => name.title)")));
    }
}
