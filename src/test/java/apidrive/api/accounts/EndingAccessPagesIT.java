package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** A new password, the lock, the review, and links that lose their owner, in a real browser. */
class EndingAccessPagesIT extends OwnNodePageFixture {
    private static TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = TestAccounts.administrator(node);
        appoint(admin, "ada");
    }

    @Test
    void after_a_new_password_only_the_ticked_key_ends() {
        TestClient rita = invite(admin, "rita");
        TestClient laptop = rita.signedOut().basic(appPassword(rita));
        TestClient script = rita.signedOut().bearer(TestAccounts.credential(rita, "token"));
        String token = TestAccounts.tokenOf(admin.ok("POST", "/api/admin/accounts/rita/password-link"));
        browser.clearLogsAndOpen(node.uri("/account/#" + token));
        browser.type("password", PASSWORD + "!", Keys.ENTER);

        browser.tick("Token");
        browser.assertFitsAndIsAccessible("account-new-password");
        browser.click("End selected");
        browser.click("End");

        browser.await("the end of the token", () -> script.status("GET", FILES + "rita/") == 401);
        laptop.get(FILES + "rita/").is(200);
    }

    @Test
    void the_owner_removes_what_an_ended_key_has_made() {
        TestClient enzo = invite(admin, "enzo");
        TestClient thief = enzo.signedOut().basic(appPassword(enzo));
        String own = createLink(enzo, "enzo/");
        String stolen = createLink(thief, "enzo/");
        thief.ok("DELETE", "/api/drive/session");
        openAs("enzo", "/account/#security-check");

        browser.clickOn("[name=maker] [value*='App password']");
        browser.tick("Link to all files");
        browser.assertFitsAndIsAccessible("account-review");
        removeSelected("Removed 1 of 1");

        assertThat(statuses(List.of(own, stolen))).containsExactly(200, 404);
    }

    @Test
    void the_review_shows_what_it_could_not_remove() {
        invite(admin, "ines").ok("PUT", "/api/drive/account/email", "Email", "ines@example.org", "Password", PASSWORD);
        openAs("ines", "/account/#security-check");

        browser.tick("E-mail address");
        removeSelected("Removed 0 of 1");

        assertThat(browser.find("[role=status] .error").getText()).contains("ines@example.org");
    }

    @Test
    void an_administrator_locks_reviews_and_unlocks_an_account() {
        TestClient walt = appoint(admin, "walt");
        List<String> links = linkToFileAndToAll(walt, "walt");
        TestClient accomplice = appoint(walt, "xena");
        openAs("ada", "/admin/#people");

        browser.click("Edit walt");
        browser.awaitText("After a break-in");
        browser.assertFitsAndIsAccessible("people-edit");
        browser.click("Lock…");
        browser.click("Lock");
        browser.tick("Select all");
        browser.tick("Link to walt/offer.txt");
        assertThat(statuses(links)).containsExactly(404, 404);
        browser.assertFitsAndIsAccessible("people-review");
        removeSelected("Removed 3 of 3");
        browser.click("Done");
        browser.click("Edit walt");
        browser.click("Unlock…");
        browser.tick("Link to walt/offer.txt");
        browser.click("Unlock");
        browser.awaitText("First remove the ticked items");
        browser.tick("Link to walt/offer.txt");
        browser.assertFitsAndIsAccessible("people-unlock");
        browser.click("Unlock");

        assertThat(browser.copyFieldValue()).contains("/account/#");
        assertThat(statuses(links)).containsExactly(200, 404);
        List.of(walt, accomplice).forEach(client -> client.get("/api/drive/account").is(401));
    }

    @Test
    void a_manager_takes_links_over_at_a_removal_and_later() {
        invite(admin, "mara");
        TestClient tom = invite(admin, "tom");
        createGroup(admin, "sales", "mara:manager", "tom:editor");
        List<String> links = linkToFileAndToAll(tom, "sales");
        openAs("mara", "/account/#groups");
        browser.click("Members: sales");

        browser.click("Remove: tom");
        browser.awaitText("sales/offer.txt");
        browser.assertFitsAndIsAccessible("group-remove-member");
        browser.click("Remove");
        awaitStatuses(links, 200, 404);

        browser.open(node.uri("/drive/"));
        browser.click("News: 1");
        browser.screenshot("news-stopped-links");
        browser.click("sales");
        browser.awaitText("1 link stopped");
        browser.assertFitsAndIsAccessible("drive-stopped-links");
        browser.click("Take over: stopped links");
        browser.click("Take over");
        awaitStatuses(links, 200, 200);
    }

    @Test
    void a_manager_takes_links_over_from_a_new_viewer() {
        invite(admin, "nora");
        TestClient olaf = invite(admin, "olaf");
        createGroup(admin, "legal", "nora:manager", "olaf:editor");
        List<String> links = linkToFileAndToAll(olaf, "legal");
        openAs("nora", "/account/#groups");
        browser.click("Members: legal");

        browser.awaitElement(By.cssSelector("[aria-label='Role: olaf']")).sendKeys("V");
        browser.click("Change role");

        awaitStatuses(links, 200, 404);
    }

    @Test
    void an_administrator_hands_links_over_at_a_removal_and_later() {
        TestClient pia = invite(admin, "pia");
        createGroup(admin, "press", "pia:editor");
        List<String> links = linkToFileAndToAll(pia, "press");
        openAs("ada", "/admin/#people");

        browser.click("Edit press");
        browser.click("Members");
        browser.click("Remove: pia");
        browser.click("Remove");
        browser.awaitText("No members yet");
        assertThat(statuses(links)).containsExactly(200, 404);
        browser.click("Done");
        browser.click("Close: press");

        browser.open(node.uri("/admin/#shares"));
        browser.awaitText("Stopped");
        browser.assertFitsAndIsAccessible("admin-stopped-links");
        browser.click("Take over: press");
        browser.click("Take over");
        awaitStatuses(links, 200, 200);
    }

    @Test
    void an_administrator_without_an_account_picks_and_removes_a_member() {
        admin.ok("POST", "/api/admin/accounts", "Name", "quinn", "DisplayName", "Zoë Quast");
        createGroup(admin, "audit");
        browser.driver.get("about:blank");
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(node.uri("/admin/#" + linkToken(node)));
        browser.click("People");
        browser.click("Edit audit");
        browser.click("Members");

        browser.pick("person", "zoe", "Zoë Quast");
        browser.click("Add");
        browser.awaitText("Zoë Quast is a member now");
        assertThat(admin.read("/api/drive/groups/audit/members")).contains("quinn");

        browser.click("Remove: Zoë Quast");
        browser.click("Remove");
        browser.awaitText("No members yet");
    }

    private static void openAs(String name, String page) {
        browser.driver.get("about:blank");
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(node.uri("/account/#security"));
        browser.type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("This browser");
        browser.clearLogsAndOpen(node.uri(page));
    }

    private static void removeSelected(String outcome) {
        browser.click("Remove selected");
        browser.click("Remove");
        browser.awaitText(outcome);
    }

    private static List<String> linkToFileAndToAll(TestClient owner, String space) {
        owner.write(FILES + space + "/offer.txt", "an offer");
        return List.of(createLink(owner, space + "/offer.txt"), createLink(owner, space + "/"));
    }

    private static List<Integer> statuses(List<String> links) {
        return links.stream().map(link -> admin.signedOut().status("GET", link)).toList();
    }

    private static void awaitStatuses(List<String> links, Integer... expected) {
        browser.await(() -> "other answers than " + statuses(links), () -> statuses(links).equals(List.of(expected)));
    }
}
