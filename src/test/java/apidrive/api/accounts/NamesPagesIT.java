package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The pages show display names. All short names have "zz", so that a test finds any that a page shows. */
class NamesPagesIT extends OwnNodePageFixture {
    private static final String ACCOUNTS = "/api/admin/accounts/";
    private static final String TEAM = "zz%20team@koln";

    private static TestClient admin;

    @BeforeAll
    static void signIn() {
        node = TestNode.start(Map.of());
        admin = TestAccounts.administrator(node);
        TestAccounts.appoint(admin, "zzmara");
        TestClient tom = TestAccounts.invite(admin, "zztom");
        TestAccounts.createGroup(admin, "zzteam", "zztom:manager", "zzmara:manager");
        tom.write(FILES + "zzteam/offer.docx", "first");
        tom.write(FILES + "zzteam/offer.docx", "second");
        tom.write(FILES + "zzteam/draft.txt", "text");
        tom.ok("POST", FILES + "zzteam/draft.txt?trash");
        TestFiles.share(tom, "zzteam/offer.docx", "With", "zzmara");
        TestFiles.share(tom, "zztom/", "With", "zzmara");
        TestFiles.createLink(tom, "zzteam/offer.docx");
        admin.ok("PUT", ACCOUNTS + "zzmara", "DisplayName", "Mara Lind", "Name", "zz mara@example.org");
        admin.ok("PUT", ACCOUNTS + "zztom", "DisplayName", "Tom Bäcker", "Name", "zzthomas");
        admin.ok("PUT", ACCOUNTS + "zzteam", "DisplayName", "Projekte Köln", "Name", "zz team@koln");
        browser.open(node.uri("/account/"));
        browser.type("name", "ZZ Mara@example.org", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("Projekte Köln");
    }

    @Test
    void details_activity_trash_and_shares_show_no_short_name_or_media_type() {
        open("/drive/#trash", "Tom Bäcker", "Projekte Köln");
        open("/drive/#received", "Tom Bäcker");
        open("/drive/#shared", "Mara Lind");
        open("/drive/#files/" + TEAM + "/", "offer.docx");
        browser.click("Actions: offer.docx");
        browser.click("Details and versions");
        shows("The members of Projekte Köln", "Tom Bäcker", "Document (DOCX)");
        browser.assertFitsAndIsAccessible("names-details");
        browser.click("Activity");
        shows("Tom Bäcker\nShared “offer.docx” with Mara Lind");
        open("/drive/#undo=zzthomas", "Tom Bäcker");
        open("/account/#groups", "Projekte Köln");
        browser.click("Members: Projekte Köln");
        shows("Tom Bäcker");
    }

    @Test
    void the_admin_page_shows_no_short_name_or_id() {
        open("/admin/#overview", "Projekte Köln", "Tom Bäcker: shared");
        open("/admin/#shares", "in Projekte Köln", "Mara Lind");
        open("/admin/#files", "Projekte Köln");
        open("/admin/#files/" + TEAM + "/", "Projekte Köln", "offer.docx");
        open("/admin/#activity", "Projekte Köln/offer.docx", "Tom Bäcker", "with Mara Lind", "by a link");
        browser.assertFitsAndIsAccessible("names-activity");
        browser.open(node.uri("/admin/#people"));
        browser.click("Edit zzthomas");
        browser.click("Security check");
        browser.awaitText("Link to Projekte Köln/offer.docx");
        assertThat(browser.find("dialog[open]").getText()).contains("by Tom Bäcker").doesNotContain("zz");
    }

    @Test
    void an_administrator_creates_a_group_with_one_name_and_renames_it() {
        browser.clearLogsAndOpen(node.uri("/admin/#people"));
        browser.click("New group");
        browser.assertFitsAndIsAccessible("names-new-group");
        browser.type("displayName", "Geschäftsführung", Keys.ENTER);
        browser.click("Done");
        browser.click("Edit geschaftsfuhrung");
        browser.type("name", Keys.chord(Keys.CONTROL, "a"), "The Board");
        browser.assertFitsAndIsAccessible("names-rename");
        browser.click("Save");
        browser.awaitText("The changes to Geschäftsführung are saved");

        admin.get("/api/admin/spaces/the%20board").is(200);
    }

    private static void open(String address, String... texts) {
        browser.clearLogsAndOpen(node.uri(address));
        shows(texts);
    }

    private static void shows(String... texts) {
        for (String text : texts) {
            browser.awaitText(text);
        }
        assertThat(browser.text().replaceFirst("zz mara@example.org", ""))  // the page says who has signed in
                .doesNotContain("zz", "application/").doesNotContainPattern("[0-9a-f]{8}-");
    }
}
