package apidrive.api.pages.documents;

import static apidrive.http.FileUrl.encoded;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Mara meets locks and opens files in programs. She manages the group "sales", and Jonas the group "team". */
class LockPagesIT extends DocumentPageFixture {
    private static final String BY_JONAS = "Locked by Jonas Weber since ";
    private static final String CANNOT_SAVE = "you cannot save changes";
    private static final byte[] LOCK_INFO = """
            <lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>"""
            .getBytes(UTF_8);
    /** Keeps the browser from starting a program, which a test could not end. */
    private static final String CATCH_LINK = """
            window.link = null;
            addEventListener('click', (event) => {
              if (event.target.href?.includes('|')) {
                event.preventDefault();
                window.link = event.target.href;
              }
            })""";

    private static TestClient jonas;

    @BeforeAll
    static void createGroups() {
        jonas = invite(administrator, "jonas");
        administrator.ok("PUT", "/api/admin/accounts/jonas", "DisplayName", "Jonas Weber");
        createGroup(administrator, "team", "jonas:manager", "mara:editor");
        createGroup(administrator, "sales", "mara:manager", "jonas:editor");
    }

    @Test
    void the_menu_locks_and_unlocks_a_file() {
        String file = open(jonas, "team/own/", "plan.txt");

        act("plan.txt", "Lock");

        awaitSign("Locked by you since ");
        assertThat(jonas.write(file, "by Jonas")).isEqualTo(423);
        browser.assertFitsAndIsAccessible("lock-own");

        act("plan.txt", "Unlock");

        awaitNoSign();
        assertThat(jonas.write(file, "by Jonas")).isEqualTo(200);
    }

    @Test
    void list_details_and_grid_follow_the_lock_of_a_colleague() {
        jonas.put(TestFiles.FILES + "team/seen/Notes%20of%20the%20meeting%20about%20the%20spring%20launch.txt", "");
        jonas.post(TestFiles.FILES + "team/seen/Notes%20of%20the%20meeting%20about%20the%20spring%20launch.txt?lock");
        String file = open(jonas, "team/seen/", "Agenda.txt");
        act("Agenda.txt", "Details and versions");
        browser.awaitText("Checksums");

        jonas.post(file + "?lock").ok();

        awaitTextIn("#panel", BY_JONAS);
        awaitTextIn("#file-rows > :first-child .lock-sign", "Jonas Weber");
        browser.assertFitsAndIsAccessible("lock-details");
        browser.click("Close: details");
        browser.assertFitsAndIsAccessible("lock-list");
        browser.clickOn("#columns [data-column=actions] button");
        awaitTextIn(".is-grid .lock-sign", "Jonas Weber");
        browser.assertFitsAndIsAccessible("lock-grid");

        jonas.post(file + "?unlock").is(204);

        awaitScript("document.querySelectorAll('.lock-sign').length === 1");
        browser.clickOn("#columns [data-column=actions] button");  // the browser remembers the grid
    }

    @Test
    void the_viewer_follows_the_lock_of_a_colleague() {
        String file = open(jonas, "team/viewed/", "plan.txt");
        browser.click("plan.txt");
        awaitTextIn(".viewer", "the first text");

        jonas.post(file + "?lock").ok();

        awaitTextIn(".viewer", BY_JONAS);
        browser.assertFitsAndIsAccessible("lock-viewer");
        jonas.post(file + "?unlock").is(204);
        awaitScript("!document.querySelector('.viewer').innerText.includes('Locked')");
    }

    @Test
    void the_editor_follows_a_lock_and_keeps_the_text_meanwhile() {
        String file = open(jonas, "team/edited/", "plan.txt");
        act("plan.txt", "Edit");
        browser.awaitElement(By.tagName("textarea")).sendKeys("Mara and ");

        jonas.post(file + "?lock").ok();

        awaitTextIn(".editor", BY_JONAS);
        awaitTextIn(".editor", CANNOT_SAVE);
        browser.assertFitsAndIsAccessible("lock-editor");
        browser.click("Save");
        browser.click("Cancel");
        browser.awaitText("Your text is not saved");
        browser.assertFitsAndIsAccessible("lock-editor-refused");
        assertThat(jonas.read(file)).isEqualTo("the first text");

        jonas.post(file + "?unlock").is(204);

        awaitScript("!document.querySelector('.editor').innerText.includes('" + CANNOT_SAVE + "')");
        browser.click("Save");
        browser.await("the saved text", () -> jonas.read(file).equals("Mara and the first text"));
        awaitTextIn(".editor", "Saved");
    }

    @Test
    void a_manager_breaks_a_lock_after_a_question() {
        String file = open(jonas, "sales/broken/", "plan.txt");
        jonas.post(file + "?lock").ok();
        awaitSign(BY_JONAS);

        act("plan.txt", "Break the lock");
        awaitTextIn("dialog[open]", BY_JONAS);
        browser.assertFitsAndIsAccessible("lock-break");
        browser.click("Cancel");
        assertThat(mara.write(file, "by Mara")).isEqualTo(423);
        act("plan.txt", "Break the lock");
        browser.click("Break the lock");

        awaitNoSign();
        assertThat(mara.write(file, "by Mara")).isEqualTo(200);
    }

    @Test
    void the_owner_breaks_the_lock_on_a_shared_file() {
        String file = open(mara, "mara/lent/", "plan.txt");
        TestFiles.share(mara, "mara/lent/", "With", "jonas", "Rights", List.of("read", "change"));
        jonas.post(file + "?lock").ok();
        awaitSign(BY_JONAS);

        act("plan.txt", "Break the lock");
        browser.click("Break the lock");

        awaitNoSign();
    }

    @Test
    void a_member_is_offered_no_way_to_end_a_lock() {
        jonas.post(open(jonas, "team/kept/", "plan.txt") + "?lock").ok();
        awaitSign(BY_JONAS);

        assertThat(menuOf("plan.txt")).contains("Download").doesNotContain("Lock", "Unlock", "Break the lock");
    }

    @Test
    void locking_says_who_has_been_faster() {
        String file = open(jonas, "team/raced/", "plan.txt");
        browser.click("Actions: plan.txt");
        jonas.post(file + "?lock").ok();

        browser.click("Lock");

        awaitTextIn("#toast", BY_JONAS);
        awaitSign(BY_JONAS);
        browser.screenshot("lock-refused");
    }

    @Test
    void unlocking_asks_first_if_an_own_program_has_the_file() {
        open(jonas, "team/running/", "offer.docx");
        act("offer.docx", "Open in Word");
        program().call("LOCK", addressAfter("ms-word:ofe|u|"), LOCK_INFO).is(200);
        awaitSign("Locked by you in a program since ");

        act("offer.docx", "Unlock");
        awaitTextIn("dialog[open]", "Save and close it");
        browser.click("Unlock");

        awaitNoSign();
    }

    @Test
    void an_upload_cannot_replace_a_locked_file_but_can_keep_both() throws IOException {
        String file = open(jonas, "team/uploaded/", "plan.txt");
        jonas.post(file + "?lock").ok();

        upload("plan.txt");

        awaitTextIn("dialog[open]", BY_JONAS);
        assertThat(texts("dialog[open] .buttons button")).containsExactly("Skip", "Keep both");
        browser.assertFitsAndIsAccessible("lock-upload");
        browser.click("Keep both");
        String copy = file.replace("plan", "plan%20(2)");
        browser.await("the copy", () -> jonas.status("GET", copy) == 200);
        assertThat(List.of(jonas.read(file), jonas.read(copy))).containsExactly("the first text", "uploaded");
    }

    @Test
    void an_upload_replaces_a_file_with_an_own_lock_which_stays() throws IOException {
        String file = open(jonas, "team/returned/", "plan.txt");
        mara.post(file + "?lock").ok();

        upload("plan.txt");
        browser.click("Replace");

        browser.await("the new version", () -> jonas.read(file).equals("uploaded"));
        assertThat(jonas.get(file + "?info").ok().get("Lock", Document.class)).isPresent();
    }

    @Test
    void the_menu_offers_the_programs_that_fit_a_name() {
        List.of("a.docx", "b.ODS", "c.pptx", "d.csv", "e.docx/")
                .forEach(name -> mara.put(FILES + "kinds/" + name, ""));
        open(mara, "mara/kinds/", "f.txt");

        assertThat(programsOf("a.docx")).containsExactly("Open in Word", "Open in LibreOffice");
        assertThat(programsOf("b.ODS")).containsExactly("Open in Excel", "Open in LibreOffice");
        assertThat(programsOf("c.pptx")).containsExactly("Open in PowerPoint", "Open in LibreOffice");
        assertThat(programsOf("d.csv")).containsExactly("Open in LibreOffice");
        assertThat(programsOf("e.docx")).isEmpty();
        assertThat(programsOf("f.txt")).isEmpty();
        browser.click("Actions: a.docx");
        browser.assertFitsAndIsAccessible("program-menu");
    }

    @Test
    void a_program_gets_an_encoded_address_that_reads_and_saves() {
        String name = "Büro #1 | A+B & C?.xlsx";
        String file = open(jonas, "team/opened/", name);

        act(name, "Open in LibreOffice");

        String address = addressAfter("vnd.libreoffice.command:ofe|u|");
        assertThat(address).endsWith("/B%C3%BCro%20%231%20%7C%20A+B%20&%20C%3F.xlsx");
        assertThat(program().read(address)).isEqualTo("the first text");
        program().put(address, "saved").is(204);
        assertThat(jonas.read(file)).isEqualTo("saved");
    }

    @Test
    void the_help_shows_the_address_that_the_program_got() {
        open(jonas, "team/helped/", "budget.xlsx");
        act("budget.xlsx", "Open in Excel");
        String address = addressAfter("ms-excel:ofe|u|");
        browser.assertFitsAndIsAccessible("program-opening");

        browser.click("Nothing opens?");

        assertThat(browser.copyFieldValue()).isEqualTo(node.uri(address).toString());
        browser.assertFitsAndIsAccessible("program-help");
    }

    @Test
    void a_locked_file_opens_only_to_read_after_a_question() {
        jonas.post(open(jonas, "team/taken/", "budget.xlsx") + "?lock").ok();

        act("budget.xlsx", "Open in Excel");

        awaitTextIn("dialog[open]", BY_JONAS);
        assertThat(browser.driver.executeScript("return window.link")).isNull();
        browser.assertFitsAndIsAccessible("program-locked");
        browser.click("Open to read");
        String address = addressAfter("ms-excel:ofv|u|");
        assertThat(program().read(address)).isEqualTo("the first text");
        assertThat(program().write(address, "saved")).isEqualTo(423);
    }

    @Test
    void a_file_with_an_own_lock_opens_to_edit() {
        mara.post(open(jonas, "team/reserved/", "talk.pptx") + "?lock").ok();

        act("talk.pptx", "Open in PowerPoint");

        assertThat(program().write(addressAfter("ms-powerpoint:ofe|u|"), "saved")).isEqualTo(204);
    }

    @Test
    void a_reader_cannot_lock_and_opens_only_to_read() {
        jonas.put(TestFiles.FILES + "jonas/shown/", "");
        TestFiles.share(jonas, "jonas/shown/", "With", "mara", "Rights", List.of("read"));
        open(jonas, "jonas/shown/", "offer.docx");
        assertThat(menuOf("offer.docx")).doesNotContain("Lock");

        act("offer.docx", "Open in Word");

        String address = addressAfter("ms-word:ofv|u|");
        assertThat(program().read(address)).isEqualTo("the first text");
        assertThat(program().write(address, "saved")).isEqualTo(403);
    }

    /** Writes a file, opens its folder in Mara's browser, and returns the URL of the file. */
    private static String open(TestClient writer, String spaceAndFolder, String name) {
        String file = TestFiles.FILES + spaceAndFolder + encoded(name);
        writer.put(file, "the first text").is(201);
        browser.clearLogsAndOpen(node.uri("/drive/#files/" + spaceAndFolder));
        browser.awaitText(name);
        browser.driver.executeScript(CATCH_LINK);
        return file;
    }

    private static void act(String name, String action) {
        browser.click("Actions: " + name);
        browser.click(action);
    }

    private static void upload(String name) throws IOException {
        browser.find("input[type=file]").sendKeys(Files.writeString(folder.resolve(name), "uploaded").toString());
    }

    private static List<String> menuOf(String name) {
        browser.click("Actions: " + name);
        List<String> entries = texts(".menu:popover-open button");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ESCAPE);
        return entries;
    }

    private static List<String> programsOf(String name) {
        return menuOf(name).stream().filter(entry -> entry.startsWith("Open in")).toList();
    }

    private static List<String> texts(String selector) {
        return browser.driver.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
    }

    /** A client without a password. */
    private static TestClient program() {
        return TestClient.of(node);
    }

    /** Waits for the link that starts a program, and returns the path of the URL that follows the command. */
    private static String addressAfter(String command) {
        awaitScript("window.link !== null");
        String link = (String) browser.driver.executeScript("return window.link");
        assertThat(link).startsWith(command + node.uri("/dav/"));
        return link.substring(link.indexOf("/dav/"));
    }

    private static void awaitTextIn(String selector, String text) {
        awaitScript("document.querySelector('" + selector + "')?.innerText.includes('" + text + "') === true");
    }

    private static void awaitSign(String label) {
        awaitScript("document.querySelector('.lock-sign')?.ariaLabel.startsWith('" + label + "') === true");
    }

    private static void awaitNoSign() {
        awaitScript("!document.querySelector('.lock-sign')");
    }
}
