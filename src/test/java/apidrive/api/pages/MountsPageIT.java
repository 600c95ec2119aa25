package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Groups and shares among the files in the browser. */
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
}
