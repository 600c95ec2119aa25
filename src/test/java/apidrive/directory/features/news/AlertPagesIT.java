package apidrive.directory.features.news;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import apidrive.api.pages.PageBrowser;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An alert under the bell, on the overview, and in the account. */
class AlertPagesIT {
    private static final String NEWS = "/api/drive/account/news";
    private static final String NOTIFICATIONS = "/api/drive/account/notifications";
    private static final String TITLE = "mara · The key “Photo script” has overwritten or deleted more than 50 files";

    @Test
    void an_alert_leads_to_the_undo_is_dismissed_and_turned_off(@TempDir Path folder) {
        try (TestNode node = TestNode.start(); PageBrowser browser = new PageBrowser(folder)) {
            TestClient mara = appoint(administrator(node), "mara");
            TestClient script = TestClient.of(node).basic(credential(mara, "app-password", "Name", "Photo script"));
            for (int number = 0; number < 51; number++) {
                mara.write(FILES + "mara/Photos/" + number, "old");
                script.write(FILES + "mara/Photos/" + number, "new");
            }
            browser.await("the alert", () -> !mara.get(NEWS).all("Alerts.Id").isEmpty());
            String actor = mara.get(NEWS).one("Alerts.Actor");
            String undo = "#undo=" + actor + "&since=" + mara.get(NEWS).one("Alerts.Since") + "&disconnect=1";

            browser.open(node.uri("/drive/"));
            browser.type("name", "mara", Keys.TAB, PASSWORD, Keys.ENTER);
            browser.click("News: 1");
            browser.awaitText(TITLE);
            browser.assertFitsAndIsAccessible("alert-news");
            assertThat(browser.find("dialog[open] a.named").getDomAttribute("href")).isEqualTo(undo);
            browser.click("Dismiss: " + TITLE);
            browser.await("no bell", () -> !browser.find("#news").isDisplayed());

            browser.driver.get(node.uri("/admin/#overview").toString());
            browser.awaitText(TITLE);
            browser.assertFitsAndIsAccessible("alert-overview");
            browser.click("Dismiss");
            browser.await("no alert", () -> !browser.text().contains(TITLE));

            browser.open(node.uri("/account/#notifications"));
            browser.clickOn("[name='" + actor + "']");
            browser.click("Save alerts");
            browser.awaitText("Saved.");
            browser.assertFitsAndIsAccessible("alert-account");
            assertThat(mara.get(NOTIFICATIONS).all("Muted")).containsExactly(actor);
            browser.clickOn("[name='" + actor + "']");
            browser.click("Save alerts");
            browser.awaitText("Saved.");
            assertThat(mara.get(NOTIFICATIONS).all("Muted")).isEmpty();
        }
    }
}
