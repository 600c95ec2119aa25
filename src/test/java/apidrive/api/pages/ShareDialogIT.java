package apidrive.api.pages;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The share dialog of a group's folder, and the settings that decide what it offers. */
class ShareDialogIT extends PageFixture {
    private TestClient mara;

    @Test
    void shows_who_has_access_and_mails_a_link_until_links_are_forbidden() {
        createPeopleAndShares();
        browser.open(node.uri("/account/#notifications"));
        browser.type("name", "mara", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitElement(By.name("MailsShares"));
        String link;
        try (TestMailServer smtp = new TestMailServer()) {
            setUpMail(smtp);
            checkWhoHasAccess();
            link = createAndMailLink();
            assertThat(smtp.awaitTextTo("lee@example.com")).contains("Mara Lind", "Valid until May", link);
            assertThat(smtp.textsTo("kim@example.com")).hasSize(1);
        }
        visit(link);
        forbidLinks();

        mara.signedOut().get(link + "/").is(404);
        assertThat(browser.consoleWarnings()).isEmpty();
    }

    private void createPeopleAndShares() {
        TestClient admin = administrator(node);
        mara = invite(admin, "mara");
        TestClient jonas = invite(admin, "jw");
        invite(admin, "tb");
        invite(admin, "pn");
        createGroup(admin, "koeln", "mara:manager", "tb:viewer");
        createGroup(admin, "audit");
        Map.of("mara", "Mara Lind", "jw", "Jonas Weber", "tb", "Tom Bäcker", "pn", "Priya Nair", "koeln",
                "Projekte Köln", "audit", "Revision").forEach((name, shown) ->
                admin.ok("PUT", "/api/admin/accounts/" + name, "DisplayName", shown));
        admin.ok("PUT", "/api/admin/accounts/mara", "IsAdministrator", true);
        mara.write(FILES + "koeln/Clients/Offers/offer.txt", "Ten chairs");
        mara.write(FILES + "koeln/Other/", "");
        share(mara, "koeln/Clients/", "With", "audit");
        share(mara, "koeln/Other/", "With", "pn");
        share(mara, "koeln/Clients/Offers/", "With", "jw", "Note", "Please check the prices");
        createLink(mara, "koeln/Clients/Offers/offer.txt");
        jonas.write(FILES + "jw/Recipes/soup.txt", "leeks");
        share(jonas, "jw/Recipes/", "With", "mara", "Note", "For Friday");
    }

    private void setUpMail(TestMailServer smtp) {
        smtp.addUser("drive@example.org", "secret");
        browser.open(node.uri("/admin/#settings/mail"));
        browser.click("Set up e-mail");
        browser.type("host", "127.0.0.1");
        browser.type("scheme", "S");
        browser.type("port", Keys.chord(Keys.CONTROL, "a"), smtp.address().split(":")[1]);
        browser.type("user", "drive@example.org");
        browser.type("secret", "secret");
        browser.type("from", "drive@example.org");
        browser.assertFitsAndIsAccessible("share-mail-form");
        browser.click("Save");
        browser.awaitText("The mail server is saved");
        browser.type("email", "it@example.org", Keys.ENTER);
        browser.awaitText("has accepted");
        browser.assertFitsAndIsAccessible("share-mail-server");
    }

    private void checkWhoHasAccess() {
        browser.open(node.uri("/drive/#files/jw/Recipes/"));
        browser.awaitText("Jonas Weber: For Friday");
        browser.assertFitsAndIsAccessible("share-received-note");
        openTheDialog();
        assertThat(browser.find("dialog.sheet").getText()).contains("Projekte Köln", "Mara Lind\nManager",
                "Tom Bäcker\nViewer", "Jonas Weber", "Please check the prices", "Revision",
                "through the folder “Clients”", "1 item in this folder").doesNotContain("Priya");
    }

    private String createAndMailLink() {
        browser.clickOn("dialog.sheet summary");
        browser.type("note", "Valid until May");
        browser.type("label", "Kim & Lee");
        browser.clickOn("[name=hide]");
        browser.awaitText("does not prevent copying");
        browser.assertFitsAndIsAccessible("share-options");
        browser.click("Create link");
        String link = URI.create(browser.copyFieldValue()).getPath();
        browser.click("Send by e-mail");
        browser.type("email", "kim@example.com, lee@example.com");
        browser.assertFitsAndIsAccessible("share-mail");
        browser.click("Send");
        browser.awaitText("The link is sent to kim@example.com and lee@example.com");
        browser.click("Done");
        browser.click("Create another link");
        browser.clickOn("dialog.sheet summary");
        browser.driver.executeScript("document.querySelector('dialog.sheet').scrollTop = 9999");
        browser.assertFitsAndIsAccessible("share-access");
        return link;
    }

    private void visit(String link) {
        browser.open(node.uri(link));
        browser.awaitText("Valid until May");
        assertThat(browser.driver.findElements(By.cssSelector("a[download]"))).isEmpty();
        browser.click("offer.txt");
        browser.awaitText("Ten chairs");
        assertThat(browser.driver.findElements(By.cssSelector("a[download]"))).isEmpty();
        browser.assertFitsAndIsAccessible("share-link-page");
    }

    private void forbidLinks() {
        browser.open(node.uri("/admin/#settings/links"));
        browser.clickOn("[name=makers][value=groups]");
        browser.driver.findElement(By.xpath("//label[contains(., 'Revision')]")).click();
        browser.click("Save");
        browser.awaitText("The rules for links are saved");
        browser.assertFitsAndIsAccessible("share-link-groups");
        openTheDialog();
        assertThat(browser.text()).contains("does not allow you to make links", "Stopped")
                .doesNotContain("Create link");
        browser.assertFitsAndIsAccessible("share-no-links");
    }

    private void openTheDialog() {
        browser.open(node.uri("/drive/#files/koeln/Clients/Offers/"));
        browser.click("Share folder");
        browser.awaitText("Who has access");
    }
}
