package apidrive.api.pages;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** A link and a share through all their pages: those of the owner, a guest, a colleague and the administrator. */
class SharingPagesIT extends PageFixture {
    @Test
    void a_drop_folder_is_used_ended_and_reopened() throws IOException {
        TestClient admin = administrator(node);
        TestClient mara = invite(admin, "mara");
        admin.ok("PUT", "/api/admin/accounts/mara", "IsAdministrator", true);
        admin.ok("POST", "/api/admin/accounts", "Name", "tb", "DisplayName", "Tom Baker");
        admin.ok("POST", "/api/admin/accounts", "Name", "bakery", "DisplayName", "Bakery", "IsGroup", true);
        share(invite(admin, "jonas"), "jonas/", "With", "mara");
        mara.write(FILES + "mara/Inbox/", "");
        String link = createLink(mara, "mara/Inbox/", "Rights", List.of("add"));

        browser.open(node.uri(link));
        browser.find("#share-input").sendKeys(file("cv.pdf", 100, 1).toString());
        browser.awaitText("in the queue");
        browser.type("sender", "Zoë Kim", Keys.TAB);
        browser.awaitText("Added ·");
        browser.assertFitsAndIsAccessible("sharing-drop");

        browser.open(node.uri("/account/#notifications"));
        browser.type("name", "mara", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.clickOn("[name=MailsShares]");
        browser.click("Save");
        browser.awaitText("Saved.");
        browser.assertFitsAndIsAccessible("sharing-notifications");
        assertThat(mara.get("/api/drive/account/notifications").one("MailsShares")).isEqualTo("false");

        browser.driver.get(node.uri("/admin/#settings/links").toString());
        browser.clickOn("[name=password]");
        browser.type("days", "14", Keys.ENTER);
        browser.awaitText("1 link does not meet");
        browser.screenshot("sharing-rules");
        browser.click("End these links");
        browser.click("End links");
        browser.awaitText("1 link ended");
        browser.click("Shares");
        browser.awaitText("Anyone with the link Ended");
        browser.screenshot("sharing-admin");

        browser.open(node.uri("/drive/"));
        browser.awaitText("1 ended share");
        browser.click("News: 2");
        browser.awaitText("1 file arrived from “Zoë Kim”");
        browser.assertFitsAndIsAccessible("sharing-news");
        browser.click("Inbox");
        browser.click("Actions: cv.pdf");
        browser.click("Details and versions");
        browser.awaitText("sent by “Zoë Kim”");
        browser.click("Share folder");
        browser.click("With people");
        browser.type("name", "baker");
        browser.awaitText("Tom Baker");
        browser.screenshot("sharing-people");
        browser.type("name", Keys.ARROW_UP, Keys.ENTER, Keys.ENTER);
        browser.awaitElement(By.cssSelector("[aria-label='Edit: Tom Baker']"));
        browser.click("By link");
        browser.screenshot("sharing-ended");
        browser.click("Edit: Anyone with the link");
        browser.clickOn("dialog:last-of-type [name=password]");
        browser.driver.switchTo().activeElement().sendKeys("blue heron");
        browser.assertFitsAndIsAccessible("sharing-edit");
        browser.click("Save");
        browser.awaitText("with password");
        browser.screenshot("sharing-reopened");

        assertThat(mara.signedOut().basic("blue heron").write(link + "/second", "text")).isEqualTo(201);
        assertThat(browser.consoleWarnings()).allMatch(warning -> warning.contains("responded with a status of 4"));
    }
}
