package apidrive.api.pages;

import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import apidrive.api.pages.samples.SampleFiles;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The Files page, used as a person uses it. Each test has a folder of its own. */
class DrivePageIT extends DrivePageFixture {
    private static final String ODD_NAME = "<img src=x> #1 & 2+?.txt";

    @Test
    void a_file_with_a_backslash_is_renamed_and_reached_by_its_id() {
        open("Odd", "draft.txt");
        act("draft.txt", "Rename");
        press("2025\\26", Keys.ENTER);
        awaitNames("2025\\26.txt");
        act("2025\\26.txt", "Rename");
        press("final", Keys.ENTER);
        awaitNames("final.txt");

        assertThat(browser.driver.executeScript(
                "return performance.getEntriesByType('resource').map((one) => one.name).join()"))
                .asString().containsPattern("/files/mara/\\?move=Odd%2Ffinal.txt&space=mara&id=\\d+");
    }

    @Test
    void creates_a_folder_and_uploads_renames_moves_and_copies_files() throws IOException {
        open("Work", "draft.txt");
        browser.click("New");
        browser.click("New folder");
        browser.type("name", "Offers?");
        browser.awaitText("Windows cannot");
        browser.screenshot("drive-new-folder");
        press(Keys.BACK_SPACE, Keys.ENTER);
        awaitNames("Offers", "draft.txt");
        browser.choose("#upload-files", Files.writeString(folder.resolve("roof.txt"), "tiles"));
        browser.awaitText("1 folder · 2 files");

        act("draft.txt", "Rename");
        press("roof", Keys.ENTER);
        browser.awaitText("This name is already used");
        browser.screenshot("drive-rename");
        press("s", Keys.ENTER);
        awaitNames("Offers", "roof.txt", "roofs.txt");
        act("roof.txt", "Copy");
        browser.awaitText("Copy here");
        browser.screenshot("drive-copy");
        browser.click("Copy here");
        browser.click("Select: roof (2).txt");
        browser.click("Select: roofs.txt");
        browser.click("Move");
        browser.click("Offers");
        browser.awaitText("Work › Offers");
        browser.screenshot("drive-move");
        browser.click("Move here");

        awaitNames("Offers", "roof.txt");
        assertThat(mara.read(FILES + "Work/Offers/roof%20(2).txt")).isEqualTo("tiles");
        browser.click("Undo");
        awaitNames("Offers", "roof (2).txt", "roof.txt", "roofs.txt");
    }

    @Test
    void shows_how_many_files_of_a_large_folder_are_copied() throws SQLException {
        open("Records", "Scans/first", "Scans/last");
        TestFiles.multiply(node.directory(), idOf("Records/Scans/first"), 1_198);
        browser.driver.navigate().refresh();

        try (Connection other = node.directory().owner().getConnection()) {
            other.setAutoCommit(false);
            Sql.rows(other, """
                    SELECT FROM directory.content JOIN directory.version USING (space, content)
                     WHERE entry = ? FOR UPDATE OF content""", row -> row, idOf("Records/Scans/last"));
            act("Scans", "Copy");
            browser.click("Copy here");

            browser.awaitText("Copying “Scans”… 1,000 of 1,200 files");
            browser.assertFitsAndIsAccessible("drive-copy-progress");
        }
        browser.awaitText("“Scans” copied");
    }

    @Test
    void the_page_of_a_link_adds_more_files_than_it_lists() throws IOException {
        mara.write(FILES + "Letterbox/", "");
        Path[] files = new Path[110];
        for (int number = 0; number < files.length; number++) {
            files[number] = Files.writeString(folder.resolve("scan " + number + ".txt"), "x");
        }
        browser.open(node.uri(TestFiles.createLink(mara, "mara/Letterbox/", "Rights", List.of("add"))));
        browser.awaitText("Choose files");

        browser.choose("#share-input", files);

        browser.awaitText("110 files added");
        assertThat(browser.driver.findElements(By.cssSelector("#upload-rows li"))).hasSize(100);
        assertThat(mara.get(FILES + "Letterbox/?info").one("Files")).isEqualTo("110");
        browser.assertFitsAndIsAccessible("link-many-files");
    }

    private static long idOf(String file) {
        return Long.parseLong(mara.get(FILES + file + "?info").one("Id"));
    }

    @Test
    void hides_the_files_of_finder() {
        open("Mac", ".DS_Store", "._a.txt", ".profile", "a.txt");

        awaitNames(".profile", "a.txt");
    }

    @Test
    void sorts_files_and_downloads_one_or_several_as_a_zip() throws IOException {
        open("Bills", "9.txt", "10.txt", "old/1.txt");
        awaitNames("old", "9.txt", "10.txt");
        browser.click("Size");
        awaitNames("old", "10.txt", "9.txt");
        browser.screenshot("drive-sorted");
        browser.click("Name");
        act("9.txt", "Download");
        assertThat(browser.download("9.txt")).hasContent("text of 9.txt");

        browser.click("Select all");
        browser.click("Select: 9.txt");
        browser.assertFitsAndIsAccessible("drive-selected");
        browser.click("Download");

        try (ZipFile zip = new ZipFile(browser.download("Bills.zip").toFile())) {
            assertThat(zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
                    .containsExactlyInAnyOrder("10.txt", "old/1.txt");
        }
    }

    @Test
    void deleted_files_come_back_by_undo_or_from_the_trash() {
        open("Notes", "a.txt", "b.txt", "c.txt");
        act("a.txt", "Delete");
        awaitNames("b.txt", "c.txt");
        browser.screenshot("drive-deleted");
        browser.click("Undo");
        awaitNames("a.txt", "b.txt", "c.txt");
        browser.find("a.file-name").sendKeys(Keys.SPACE);
        press(Keys.DOWN, Keys.SPACE, Keys.DELETE);
        awaitNames("c.txt");

        browser.click("Trash");
        browser.click("Restore: Notes: a.txt and b.txt");
        browser.awaitText("2 items restored");
        mara.ok("POST", FILES + "Notes/a.txt?trash");
        mara.ok("POST", FILES + "Notes/b.txt?trash");
        browser.awaitText("Notes: a.txt and b.txt");
        browser.assertFitsAndIsAccessible("drive-trash");
        browser.click("Notes: a.txt and b.txt");
        awaitNames("a.txt", "b.txt");
        mara.write(FILES + "Notes/a.txt", "newer");
        browser.click("Restore all");
        browser.awaitText("“a (2).txt”");
        browser.screenshot("drive-trash-name-taken");
        browser.click("Keep both");
        awaitNames();
        assertThat(mara.read(FILES + "Notes/a%20(2).txt")).isEqualTo("text of a.txt");
        assertThat(mara.read(FILES + "Notes/b.txt")).isEqualTo("text of b.txt");
    }

    @Test
    void moves_files_between_spaces_and_empties_no_trash_of_a_group() {
        open("Taxes", "due.txt");
        act("due.txt", "Copy");
        pickTopFolder(2, "family");
        browser.click("Copy here");
        browser.awaitText("copied to “family”");
        act("due.txt", "Delete");
        awaitNames();
        browser.click("family");
        act("due.txt", "Move");
        pickTopFolder(1, "Public files");
        browser.awaitText("earlier versions do not move here");
        browser.screenshot("drive-move-to-another-space");
        browser.click("Move here");
        awaitNames();
        assertThat(jonas.read(TestFiles.FILES + "public/due.txt")).isEqualTo("text of due.txt");

        browser.click("Trash");
        browser.click("Empty trash");
        browser.awaitText("Deleted files of groups and of other people stay");
        browser.click("Delete forever");
        browser.awaitText("deleted forever");
        awaitNames("due.txt");

        assertThat(mara.read(FILES + "?trash")).doesNotContain("Number");
        browser.click("Restore: due.txt");
        browser.awaitText("The trash is empty");
        assertThat(mara.read(TestFiles.FILES + "family/due.txt")).isEqualTo("text of due.txt");
    }

    @Test
    void the_move_dialog_names_the_shares_that_end() {
        jonas.write(TestFiles.FILES + "jonas/Inbox/note", "note");
        String inbox = jonas.ok("POST", "/api/drive/shares", "Space", "jonas", "Path", "Inbox/", "With", "mara",
                "Rights", List.of("read", "add")).text("Id").orElseThrow();
        mara.write(FILES + "Bids/offer.txt", "offer");
        mara.ok("POST", "/api/drive/shares", "Space", "mara", "Path", "Bids/offer.txt");
        mara.ok("POST", "/api/drive/shares", "Space", "mara", "Path", "Bids/offer.txt", "With", "family");
        open("Bids");
        act("offer.txt", "Move");
        pickTopFolder(2, "Inbox");

        browser.awaitText("Anyone with the link: “offer.txt”");
        browser.awaitText("family: “offer.txt”");
        browser.screenshot("drive-move-ends-shares");
        browser.size(390, 800);
        browser.colours("dark");
        browser.screenshot("drive-move-ends-shares-phone-dark");
        browser.colours("light");
        browser.click("Move here");

        awaitNames();
        assertThat(jonas.read(TestFiles.FILES + "jonas/Inbox/offer.txt")).isEqualTo("offer");
        assertThat(mara.read("/api/drive/shares")).doesNotContain("offer.txt");
        jonas.ok("DELETE", "/api/drive/shares/" + inbox);
    }

    @Test
    void keys_rename_select_delete_and_undo() {
        open("Keys", "a.txt", "b.txt", "c.txt");
        browser.find("a.file-name").sendKeys(Keys.F2);
        press("d", Keys.ENTER);
        awaitNames("b.txt", "c.txt", "d.txt");
        pressWith(Keys.SHIFT, Keys.UP);
        browser.awaitText("2 selected");
        pressWith(Keys.CONTROL, "a");
        press(Keys.DELETE);
        awaitNames();

        pressWith(Keys.CONTROL, "z");

        awaitNames("b.txt", "c.txt", "d.txt");
    }

    @Test
    void a_link_gets_single_rights_an_end_and_a_download_limit() {
        open("Drafts", "one.txt");
        browser.click("Share folder");
        browser.clickOn("[name=rights][value=custom]");
        browser.type("read", Keys.SPACE);
        browser.type("delete", Keys.SPACE);
        browser.clickOn("[name=days] [value='7']");
        browser.type("limit", "3");
        browser.screenshot("drive-share-rights");
        browser.click("Create link");

        browser.awaitText("0 of 3 downloads used");
        assertThat(browser.text()).contains("can see, download and delete · until");
        browser.click("Close: Share “Drafts”");
    }

    @Test
    void details_show_checksums_and_restore_or_delete_an_earlier_version() {
        mara.write(FILES + "Letters/letter.txt", "first");
        open("Letters", "letter.txt");
        act("letter.txt", "Details and versions");
        browser.click("Restore: version 1");

        awaitScript("document.querySelector('.checksums')?.textContent.includes('%s') === true"
                .formatted(Digest.of("first".getBytes(UTF_8))));
        assertThat(mara.read(FILES + "Letters/letter.txt")).isEqualTo("first");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("drive-details");

        browser.click("Delete: version 2");
        browser.click("Delete version");
        browser.await("the deletion", () -> mara.status("GET", FILES + "Letters/letter.txt?version=2") == 404);
    }

    @Test
    void a_locked_file_says_until_when_and_cannot_be_deleted() {
        mara.write(FILES + "Backups/base.tar", "first");
        node.directory().execute("""
                UPDATE directory.entry SET versioning = 'ENABLED', has_object_lock = true,
                       default_lock_mode = 'COMPLIANCE', default_lock_days = 30 WHERE key = 'Backups/'""");
        open("Backups", "log.txt");
        act("log.txt", "Details and versions");
        browser.awaitText("Protected until");
        assertThat(browser.find(".shield-mark").getAccessibleName()).startsWith("Protected until");

        act("log.txt", "Delete");

        browser.awaitText("in compliance mode");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("drive-locked");
    }

    @Test
    void finds_a_file_whose_bookmark_works_after_a_sign_in() {
        open("Archive", "2026 #1/" + ODD_NAME);
        press("/", "IMG src");
        awaitNames(ODD_NAME);
        browser.screenshot("drive-search");
        act(ODD_NAME, "Show in folder");
        browser.awaitText("1 selected");
        press(Keys.ENTER);
        browser.awaitText("text of 2026");
        URI bookmark = URI.create(browser.driver.getCurrentUrl());
        browser.driver.navigate().back();
        browser.signOut();
        browser.awaitText("Password");

        browser.open(bookmark);
        signIn();

        browser.awaitText("text of 2026");
        browser.screenshot("drive-bookmark");
        browser.click("Close");
        awaitScript("!location.hash.includes('open')");
        browser.click("Archive");
        awaitNames("2026 #1");
    }

    @Test
    void shows_thumbnails_and_previews_of_five_kinds_of_files() throws IOException {
        Map.of("image/png", SampleFiles.picture(), "video/webm", SampleFiles.film(browser, 2, 0),
                "audio/wav", SampleFiles.sound(1, 8_000), "application/pdf", SampleFiles.pdf())
                .forEach((type, bytes) -> mara.with("Content-Type", type)
                        .put(FILES + "Lake/lake." + type.split("/")[1], bytes));
        open("Lake", "lake.txt");
        awaitScript("document.querySelector('#files img').naturalWidth > 0");
        browser.screenshot("drive-thumbnails");

        browser.click("lake.pdf");
        awaitPreviewAndGoOn("pdf", "canvas", "textContent === 'Lake house'");
        awaitPreviewAndGoOn("png", "img", "naturalWidth === 1600");
        awaitPreviewAndGoOn("txt", "pre", "textContent === 'text of lake.txt'");
        awaitPreviewAndGoOn("wav", "audio", "duration === 1");
        awaitPreviewAndGoOn("webm", "video", "videoWidth === 320");
        press(Keys.ESCAPE);
        awaitScript("location.hash === '#files/mara/Lake/'");
    }

    @Test
    void shares_a_folder_by_link_with_a_password_and_with_a_person() {
        open("Plans", "floor.txt");
        browser.click("Share folder");
        browser.type("password", "blue heron", Keys.ENTER);
        String file = URI.create(browser.copyFieldValue()).getPath() + "/floor.txt";
        browser.awaitElement(By.cssSelector(".qr path"));
        browser.awaitText("works only on the computer that runs the drive");
        browser.assertFitsAndIsAccessible("drive-share");
        browser.click("With people");
        browser.type("name", "jonas", Keys.ENTER);
        browser.awaitElement(By.cssSelector("[aria-label='Stop sharing: Plans']"));
        browser.click("Close: Share “Plans”");
        browser.awaitText("Shared with jonas · Shared with anyone with the link");
        browser.click("Shared by me");

        browser.awaitText("jonas, 1 link");
        assertThat(mara.signedOut().status("GET", file)).isEqualTo(401);
        assertThat(mara.signedOut().basic("blue heron").read(file)).isEqualTo("text of floor.txt");
        assertThat(jonas.read(FILES + "Plans/floor.txt")).isEqualTo("text of floor.txt");
    }

    @Test
    void a_phone_offers_only_what_a_received_share_allows() {
        jonas.write(TestFiles.FILES + "jonas/Private/Recipes/soup.txt", "leeks");
        share(jonas, "jonas/Private/Recipes/", "With", "mara", "Rights", List.of("read"));
        browser.size(390, 800);
        browser.open(node.uri("/drive/#files/jonas/Private/"));
        browser.awaitText("This folder is not here");

        browser.click("Menu");
        browser.click("Shared with me");
        browser.click("Recipes");
        browser.click("Actions: soup.txt");

        assertThat(browser.text()).contains("Download", "Copy").doesNotContain("Rename", "Delete", "Private");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("drive-phone-menu");
        press(Keys.ESCAPE);
    }

    @Test
    void recent_leads_to_a_file_and_its_activity_says_who_did_what() {
        open("Minutes", "march.txt", "Old/may.txt");
        TestFiles.share(mara, "mara/Minutes/", "With", "jonas", "Rights", List.of("read", "change"));
        jonas.ok("POST", FILES + "Minutes/march.txt?move=Minutes/zoo.txt");
        TestAccounts.administrator(node).read(FILES + "Minutes/Old/may.txt");
        browser.click("Activity");
        browser.awaitText("jonas\nRenamed “march.txt” to “zoo.txt”");
        assertThat(browser.text())
                .contains("Opened “may.txt” as an administrator", "You\nShared “Minutes” with jonas");
        browser.assertFitsAndIsAccessible("drive-activity");
        press(Keys.ESCAPE);

        browser.size(1280, 900);
        browser.click("Recent");
        browser.await("the newest first", () -> names().indexOf("zoo.txt") == 0 && names().indexOf("may.txt") == 1);
        browser.screenshot("drive-recent");
        act("may.txt", "Show in folder");
        awaitNames("may.txt");
        act("may.txt", "Activity");
        browser.awaitText("You\nSaved “may.txt”");
        press(Keys.ESCAPE);
    }

    @Test
    void a_long_list_has_only_the_rows_near_the_screen() {
        IntStream.rangeClosed(1, 80).forEach(day -> mara.status("PUT", FILES + "Diary/" + day + "/"));
        open("Diary");
        assertThat(names()).contains("2").doesNotContain("80");

        browser.find("a.file-name").sendKeys(Keys.END);
        browser.await("the end of the list", () -> names().contains("79") && !names().contains("2"));
        press(Keys.ENTER);
        browser.awaitText("This folder is empty");
        browser.driver.navigate().back();

        browser.await("the same place in the list", () -> names().contains("79"));
    }

    @Test
    void a_received_folder_follows_changes_and_keeps_the_selection_and_the_focus() {
        String shared = TestFiles.FILES + "jonas/Live/";
        jonas.write(shared + "b.txt", "stays");
        jonas.write(shared + "c.txt", "goes");
        share(jonas, "jonas/Live/", "With", "mara", "Rights", List.of("read"));
        browser.open(node.uri("/drive/#files/jonas/Live/"));
        browser.click("Select: b.txt");
        browser.driver.executeScript("document.querySelector('#selection button').focus()");

        jonas.write(shared + "a.txt", "comes");
        jonas.ok("POST", shared + "c.txt?trash");

        awaitNames("a.txt", "b.txt");
        assertThat(browser.find("[aria-label='Select: b.txt']").isSelected()).isTrue();
        assertThat(browser.driver.switchTo().activeElement().getText()).isEqualTo("Download");
    }

    /** Goes up in the dialog for moving and copying, and opens the top folder of another space. */
    private static void pickTopFolder(int stepsUp, String title) {
        for (int step = 0; step < stepsUp; step++) {
            WebElement place = browser.awaitElement(By.className("place"));
            browser.click("Back: the folder above");
            browser.await("the folder above", () -> !browser.find(".place").equals(place));
        }
        browser.click(title);
    }

    private static void awaitPreviewAndGoOn(String extension, String element, String condition) {
        awaitScript("document.querySelector('dialog " + element + "')?." + condition);
        assertThat(browser.driver.getCurrentUrl()).endsWith("?open=lake." + extension);
        browser.screenshot("drive-preview-" + extension);
        press(Keys.RIGHT);
    }
}
