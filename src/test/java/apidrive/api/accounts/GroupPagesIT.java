package apidrive.api.accounts;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Roles and a departure in the browser. Mara's role changes, and at last she is an administrator. */
class GroupPagesIT extends OwnNodePageFixture {
    private static final String MARA = "/api/admin/accounts/marketing/members/mara?role=";

    private static TestClient admin;
    private static TestClient tom;

    @BeforeAll
    static void signIn() {
        node = TestNode.start(Map.of());
        admin = TestAccounts.administrator(node);
        tom = invite(admin, "tom");
        invite(admin, "mara");
        admin.ok("POST", "/api/admin/accounts", "Name", "jonas", "DisplayName", "Jonas Weber");
        admin.ok("PUT", "/api/admin/accounts/tom", "DisplayName", "Tom Baker");
        TestAccounts.createGroup(admin, "marketing", "tom:manager", "mara:viewer");
        for (String space : List.of("marketing", "tom")) {
            List.of("plan.txt", "draft.txt").forEach(name -> tom.write(FILES + space + "/" + name, "text"));
            tom.ok("POST", FILES + space + "/draft.txt?trash");
            TestFiles.createLink(tom, space + "/plan.txt");
        }
        browser.open(node.uri("/account/"));
        browser.type("name", "mara", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("marketing");
    }

    @Test
    void pages_offer_each_role_what_it_can_do_and_a_person_leaves() {
        viewerOnlyReads();
        editorDeletesNothingForGood();
        managerRunsTheMembers();
        noSlipChangesTheMembers();
        administratorLetsTomLeave();
    }

    private static void viewerOnlyReads() {
        show("/drive/#files/marketing/", "You are a viewer");
        browser.click("Actions: plan.txt");
        browser.awaitText("Download");
        assertThat(browser.text()).doesNotContain("Upload", "New", "Rename", "Move", "Delete", "Rewind",
                "\nShare\n");
        browser.screenshot("group-viewer");
        show("/account/#storage", "marketing");
        assertThat(browser.text()).containsOnlyOnce("Keep versions for");
    }

    private static void editorDeletesNothingForGood() {
        admin.ok("PUT", MARA + "editor");
        show("/drive/#trash/marketing", "draft.txt");
        assertThat(browser.text()).doesNotContain("Empty trash", "Rewind");
    }

    private static void managerRunsTheMembers() {
        admin.ok("PUT", MARA + "manager");
        show("/drive/#files/marketing/", "Rewind");
        browser.click("Members");
        browser.type("person", "nobody", Keys.ENTER);
        browser.awaitText("Choose a name from the list");
        browser.type("person", Keys.chord(Keys.CONTROL, "a"), "web");
        browser.awaitText("Jonas Weber");
        browser.assertFitsAndIsAccessible("group-add-member");
        browser.type("person", Keys.ARROW_DOWN, Keys.ENTER);
        browser.click("Add");
        browser.awaitElement(By.cssSelector("[aria-label='Role: Jonas Weber']")).sendKeys("Viewer");
        browser.await("the new role", () -> tom.read("/api/drive/groups/marketing/members").contains("viewer"));
        browser.assertFitsAndIsAccessible("group-members");
        assertThat(browser.driver.getCurrentUrl()).endsWith("/drive/#files/marketing/");
    }

    private static void noSlipChangesTheMembers() {
        admin.ok("POST", "/api/admin/accounts", "Name", "anna", "DisplayName", "Anna Weber");
        admin.ok("POST", "/api/admin/accounts", "Name", "aschmidt", "DisplayName", "Anna");
        String members = tom.read("/api/drive/groups/marketing/members");

        browser.type("person", "Jonas Weber", Keys.ENTER);  // the last one picked, and a member by now
        browser.awaitText("Choose a name from the list");
        browser.type("person", Keys.chord(Keys.CONTROL, "a"), "Anna", Keys.ENTER);
        browser.awaitText("Choose a name from the list");
        browser.find("[aria-label='Role: mara']").sendKeys(Keys.ARROW_UP);
        browser.awaitText("Stop being a manager?");
        browser.click("Cancel");

        assertThat(tom.read("/api/drive/groups/marketing/members")).isEqualTo(members);
    }

    private static void administratorLetsTomLeave() {
        admin.ok("PUT", MARA + "editor");
        admin.ok("PUT", "/api/admin/accounts/mara", "IsAdministrator", true);
        show("/admin/#people", "Last sign-in");
        browser.screenshot("people");
        browser.click("Edit marketing");
        browser.click("Members");
        browser.awaitText("Also decides");
        browser.assertFitsAndIsAccessible("people-group");
        show("/admin/#people", "Last sign-in");
        browser.click("Edit tom");
        browser.click("Open trash");
        browser.awaitText("draft.txt");
        browser.awaitText("Empty trash");
        browser.screenshot("people-trash");

        show("/admin/#people", "Last sign-in");
        browser.click("Edit tom");
        browser.click("Leaves…");
        browser.pick("successor", "ma", "mara");
        browser.pick("manager:marketing", "Jonas", "Jonas Weber");
        browser.assertFitsAndIsAccessible("people-leaves");
        browser.click("Let them leave");
        browser.awaitText("Tom Baker has left");

        show("/drive/#files/tom/", "plan.txt");
        assertThat(browser.text()).contains("Files of Tom Baker", "1 link");
        assertThat(admin.read("/api/admin/accounts")).contains("\"Managers\":[\"jonas\"]");
    }

    /** Loads a page anew, also if only its fragment differs. */
    private static void show(String page, String words) {
        browser.driver.get("about:blank");
        browser.driver.get(node.uri(page).toString());
        browser.awaitText(words);
    }
}
