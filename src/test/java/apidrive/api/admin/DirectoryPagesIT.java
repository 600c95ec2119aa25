package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages say while the directory is away. */
class DirectoryPagesIT {
    private static final String UNAVAILABLE = "The drive is unavailable";

    @Test
    void the_pages_explain_an_outage_and_go_on_after_it(@TempDir Path folder) {
        try (TestDatabase directory = TestDatabase.forDirectory();
             TestNode node = TestNode.start(directory.directorySettings());
             AdminBrowser browser = new AdminBrowser(folder)) {
            TestClient mara = invite(administrator(node), "mara");
            assertThat(mara.write(FILES + "mara/plan.txt", "a plan")).isEqualTo(201);
            URI link = node.uri(URI.create(share(mara, "mara/plan.txt").text("Url").orElseThrow()).getPath());
            browser.signIn(node);
            browser.awaitText("everything has one copy");

            directory.execute("UPDATE directory.identity SET is_behind = true");

            browser.awaitText("· directory unavailable\nFiles and accounts are unavailable");
            // A query that the outage has aborted shows as "not known" until the page repeats it.
            Awaitility.await().untilAsserted(() -> assertThat(browser.text())
                    .contains("apidrive directory adopt", "Servers").doesNotContain("not known"));
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.layoutProblems(List.of("overview"), "admin-away")).isEmpty();
            browser.size(1280, 900);
            browser.show("people");
            assertThat(browser.text()).contains("This needs the directory", "gone back in time");
            browser.show("diagnostics/jobs");
            assertThat(browser.text()).contains("waits for the directory");

            browser.driver.manage().deleteAllCookies();
            for (Map.Entry<String, URI> page : Map.of("admin", node.uri("/admin/"), "files", node.uri("/drive/"),
                    "account", node.uri("/account/")).entrySet()) {
                browser.driver.get(page.getValue().toString());
                awaitPage(browser, UNAVAILABLE);
                assertThat(browser.find("body").getText()).as(page.getKey()).doesNotContain("Password");
                browser.screenshot("away-" + page.getKey());
            }
            browser.open(link);
            awaitPage(browser, UNAVAILABLE);

            directory.execute("UPDATE directory.identity SET is_behind = false");
            awaitPage(browser, "plan.txt");
        }
    }

    private static void awaitPage(AdminBrowser browser, String words) {
        Awaitility.await().ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.find("body").getText()).contains(words));
    }
}
