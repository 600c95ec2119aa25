package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Groups, shares and restricted folders among the files in the browser. */
class MountsPageIT extends DrivePageFixture {
    private static final String OF_JONAS = TestFiles.FILES + "jonas/";

    @Test
    void a_share_is_renamed_filed_away_removed_and_taken_back() {
        List.of("Project/plan.txt", "notes.txt").forEach(path -> jonas.write(OF_JONAS + path, "text of Jonas"));
        List.of("Project/", "notes.txt").forEach(path -> TestFiles.share(jonas, "jonas/" + path, "With", "mara",
                "Rights", List.of("read", "change", "delete")));
        open("Work", "own.txt");
        browser.click("My files");
        awaitNames("family", "Project", "Work", "notes.txt");
        browser.assertFitsAndIsAccessible("mounts");
        browser.size(1280, 900);

        act("Project", "Rename");
        press("Bridge", Keys.ENTER);
        awaitNames("Bridge", "family", "Work", "notes.txt");
        act("Bridge", "Move");
        browser.awaitElement(By.xpath("//dialog//button[normalize-space()='Work']")).click();
        browser.awaitText("There are no folders in here.");
        browser.click("Move here");
        awaitNames("family", "Work", "notes.txt");
        open("Work");
        awaitNames("Bridge", "own.txt");

        act("Bridge", "Remove from my files");
        awaitNames("own.txt");
        browser.click("Shared with me");
        browser.awaitText("Removed from your files");
        browser.screenshot("mounts-declined");
        act("Bridge", "Add to my files");
        awaitNames("Project", "notes.txt");
        open("Work");
        browser.click("Bridge");
        awaitNames("plan.txt");
        assertThat(jonas.read(OF_JONAS + "Project/plan.txt")).isEqualTo("text of Jonas");

        browser.click("My files");
        browser.click("notes.txt");
        browser.awaitText("text of Jonas");
        endedShareKeepsItsNameUntilItIsRemoved();
    }

    private static void endedShareKeepsItsNameUntilItIsRemoved() {
        jonas.ok("POST", OF_JONAS + "Project/?trash");
        open("Work");
        browser.awaitText("No longer shared with you");
        browser.screenshot("mounts-ended");
        act("Bridge", "Remove from my files");
        awaitNames("own.txt");
        mara.put(FILES + "Work/Bridge/own.txt", "text").is(201);
    }

    @Test
    void a_manager_restricts_a_folder_sees_its_members_and_opens_it_again() {
        TestClient administrator = TestAccounts.administrator(node);
        TestClient lena = TestAccounts.invite(administrator, "lena");
        List.of("mara?role=manager", "jonas?role=editor", "lena?role=viewer")
                .forEach(member -> administrator.status("PUT", "/api/admin/accounts/family/members/" + member));
        administrator.ok("PUT", "/api/admin/spaces/family", "Quota", 1_000_000);
        jonas.write(TestFiles.FILES + "family/Salaries/2027.txt", "text");
        browser.open(node.uri("/drive/#files/family/"));
        awaitNames("Salaries");

        act("Salaries", "Restrict access");
        browser.pick("person", "le", "lena");
        browser.assertFitsAndIsAccessible("restrict");
        browser.size(1280, 900);
        browser.click("Restrict");
        browser.awaitText("Restricted");

        assertThat(lena.read(TestFiles.FILES + "family-salaries/2027.txt")).isEqualTo("text");
        jonas.get(TestFiles.FILES + "family-salaries/2027.txt").is(404);
        browser.click("Actions: Salaries");
        browser.screenshot("restrict-menu");
        browser.click("Change members");
        browser.awaitText("Add a member");
        assertThat(browser.find("dialog[open]").getText()).contains("Salaries", "lena").doesNotContain("jonas");
        browser.click("Done");

        browser.open(node.uri("/drive/#files/family/"));
        act("Salaries", "Open to the whole group again");
        browser.assertFitsAndIsAccessible("unrestrict");
        browser.click("Open to the group");
        browser.await("the folder", () -> jonas.status("GET", TestFiles.FILES + "family/Salaries/2027.txt") == 200);
    }
}
