package apidrive.api.pages;

import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;

import apidrive.client.Computer;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Encrypted spaces on the Files page, together with the command line. */
class EncryptedPagesIT extends PageFixture {
    private static final String PASSWORD = "what the server never sees";
    private static TestClient administrator;

    @BeforeAll
    static void findAdministrator() {
        administrator = TestAccounts.administrator(node);
        browser.size(1280, 900);
    }

    @AfterEach
    void noScriptFailed() {
        browser.assertNoScriptFailed("Cross-Origin-Opener-Policy");
    }

    @Test
    void the_code_of_the_browser_matches_the_vectors() throws IOException {
        Path resources = Path.of("src/test/resources");
        browser.open(node.uri("/"));

        assertThat((List<?>) browser.driver.executeAsyncScript(
                Files.readString(resources.resolve("encryption-vectors.js")),
                Files.readString(resources.resolve("encryption-vectors.json")))).isEmpty();
    }

    @Test
    void the_browser_and_the_command_line_read_what_the_other_wrote() throws IOException {
        browser.recordRequests();
        TestClient mara = signInAsNew("mara", node.uri("/account/"));
        browser.click("Encrypt my files");
        browser.awaitText("lost forever");
        browser.assertFitsAndIsAccessible("encryption-start");
        String recoveryKey = choosePassword();
        browser.awaitText("Encrypted in your browser");
        browser.click("New");
        browser.click("New folder");
        browser.type("name", "secret-folder", Keys.ENTER);
        Path large = file("secret-large.bin", (4 << 20) + 1, 1);
        browser.choose("#upload-files", Files.writeString(folder.resolve("secret-draft.txt"), "secret-text"), large);
        browser.awaitText("1 folder · 2 files");
        browser.choose("#upload-files", Files.writeString(folder.resolve("secret-draft.txt"), "secret-text again"));
        browser.awaitText("You changed this file");
        browser.click("Replace");
        browser.awaitText("17 B");
        act("secret-draft.txt", "Rename");
        browser.type("name", "secret-letter", Keys.ENTER);
        act("secret-letter.txt", "Move");
        browser.click("secret-folder");
        browser.awaitText("My files › secret-folder");
        browser.click("Move here");
        browser.awaitText("1 folder · 1 file");
        Path empty = Files.createDirectory(folder.resolve("secret-empty"));
        List.of("dragEnter", "dragOver", "drop").forEach(step -> drag(step, empty));
        browser.awaitText("2 folders · 1 file");
        Path batch = Files.createDirectory(folder.resolve("secret-folder"));
        Files.writeString(batch.resolve("secret-one.txt"), "secret-text 1");
        Files.writeString(batch.resolve("secret-two.txt"), "secret-text 2");
        browser.choose("#upload-folder", batch);
        browser.awaitText("2 files uploaded");

        Computer computer = Computer.login(folder, node.uri(""), "mara");
        computer.ok(computer.encryption(PASSWORD, "unlock"));
        Path copy = folder.resolve("copy");
        computer.ok("sync", "drive:/", copy);
        assertThat(copy.resolve("secret-folder/secret-two.txt")).hasContent("secret-text 2");
        assertThat(copy.resolve("secret-folder/secret-letter.txt")).hasContent("secret-text again");
        assertThat(Files.mismatch(copy.resolve("secret-large.bin"), large)).isEqualTo(-1);
        Path reply = file("secret-reply.bin", 3 * CHUNK + 1, 2);
        ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB), "png", copy.resolve("a.png").toFile());
        computer.ok("cp", reply, copy.resolve("a.png"), "drive:/");
        computer.ok("cp", computer.file("secret-answer"), "drive:/b.txt");

        browser.driver.navigate().refresh();
        browser.awaitText("These files are encrypted");
        browser.assertFitsAndIsAccessible("encryption-locked");
        browser.click("Unlock");
        browser.type("encryption", "a wrong password", Keys.ENTER);
        browser.awaitText("That is not your encryption password");
        browser.click("Use recovery key");
        browser.type("recovery", recoveryKey, Keys.TAB, "a second password", Keys.TAB, "a second password",
                Keys.ENTER);
        act("secret-reply.bin", "Download");
        assertThat(Files.mismatch(browser.download("secret-reply.bin"), reply)).isEqualTo(-1);
        browser.assertFitsAndIsAccessible("encryption-files");
        browser.click("a.png");
        browser.await("the picture", () -> (Boolean) browser.driver.executeScript(
                "return document.querySelector('.file-preview img')?.naturalWidth === 40"));
        browser.click("Next file");
        browser.awaitText("secret-answer");
        browser.click("Edit");
        browser.awaitElement(By.tagName("textarea")).sendKeys("secret-edit ");
        browser.click("Save");
        browser.awaitText("Saved");
        browser.click("Close: editor");
        browser.awaitText("secret-edit secret-answer");
        browser.click("Close");
        act("b.txt", "Delete");
        browser.awaitText("2 folders · 3 files");
        browser.click("Undo");
        browser.awaitText("2 folders · 4 files");
        Instant beforeDeletion = node.now();
        act("secret-folder", "Delete");
        browser.awaitText("moved to the trash");
        browser.driver.executeScript("location.hash = arguments[0]", "#past/" + beforeDeletion + "/mara/");
        browser.awaitText("You are looking back");
        browser.click("secret-folder");
        browser.click("secret-letter.txt");
        browser.awaitText("secret-text");
        browser.click("Close");
        browser.click("Rewind to this time");
        browser.clickOn(".effects summary");
        browser.await("a plain name", () -> browser.find(".effects").getText().contains("secret-letter.txt"));
        browser.click("Rewind");
        browser.awaitText("“secret-folder” was rewound to");
        computer.ok(computer.encryption("a second password", "password", "--new-password-file",
                computer.file(PASSWORD)));

        String damaged = FILES + "mara/" + "A".repeat(59) + node.database().texts("""
                SELECT '.' || left(encode(key_id, 'hex'), 8) || '.e1/' FROM directory.space WHERE name = 'mara'""")
                .get(0);
        mara.ok("PUT", damaged);
        mara.ok("POST", damaged + "?trash");
        browser.click("Trash");
        browser.awaitText("1 name could not be decrypted");
        undoShowsPlainNamesOnlyWhileUnlocked();
        browser.open(node.uri("/drive/#trash"));
        browser.awaitText("“My files” has deleted files that are encrypted");
        assertThat(browser.text()).doesNotContain("The trash is empty", "Empty trash");

        List<String> requests = browser.driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
                .map(LogEntry::getMessage).filter(message -> message.contains("\"Network.requestWillBeSent"))
                .map(message -> message.replaceAll("#(files|past)/[^\"]*", "")).toList();  // fragments are not sent
        assertThat(requests).anyMatch(request -> request.contains(".e1"))
                .noneMatch(request -> request.contains("secret-") || request.contains(PASSWORD));
    }

    private static void undoShowsPlainNamesOnlyWhileUnlocked() {
        browser.click("My files");
        String page = "/drive/#undo=mara&since=" + node.now();
        act("secret-reply.bin", "Delete");
        browser.awaitText("moved to the trash");
        browser.driver.get(node.uri(page).toString());
        browser.clickOn(".effects summary");
        browser.await("a plain name", () -> browser.find(".effects").getText().contains("secret-reply.bin"));
        browser.driver.get("about:blank");
        browser.open(node.uri(page));
        browser.clickOn(".effects summary");
        browser.awaitText("(encrypted file)");
    }

    @Test
    void members_pass_the_key_on_and_notice_when_encryption_disappears() throws IOException {
        browser.recordRequests();
        administrator.json("POST", "/api/admin/accounts", "Name", "family", "IsGroup", true);
        Computer jonas = member("jonas");
        String jonasPrint = fingerprint(jonas.ok(jonas.encryption(PASSWORD, "setup")));
        Computer nina = member("nina");
        String ninaPrint = fingerprint(nina.ok(nina.encryption(PASSWORD, "setup")));
        signInAsNew("lea", node.uri("/account/"));
        administrator.status("PUT", "/api/admin/accounts/family/members/lea");
        browser.driver.get(node.uri("/drive/#files/family/").toString());
        browser.awaitText("This folder is empty");
        // A hidden page does not follow changes, and so does not notice the encryption.
        browser.driver.executeScript("Object.defineProperty(document, 'hidden', {value: true})");
        jonas.ok(jonas.encryption(PASSWORD, "start", "drive:@family/"));
        jonas.ok("mkdir", "drive:@family/Holidays");
        browser.choose("#upload-files", Files.writeString(folder.resolve("secret-stale.txt"), "secret-text"));
        browser.awaitText("Open them in the sidebar");
        assertThat(browser.driver.manage().logs().get(LogType.PERFORMANCE).getAll()).isNotEmpty()
                .noneMatch(entry -> entry.getMessage().contains("secret-stale"));
        browser.driver.navigate().refresh();
        browser.click("Choose a password");
        choosePassword();
        browser.awaitText("You do not have the key yet");
        browser.assertFitsAndIsAccessible("encryption-waiting");
        String leaPrint = fingerprint(browser.text());

        jonas.ok(jonas.encryption(PASSWORD, "give", "drive:@family/", "lea", leaPrint));
        browser.click("Check again");
        browser.click("Compare fingerprint");
        confirm(jonasPrint, "Accept key");
        browser.awaitText("Holidays");
        browser.click("Encryption");
        browser.awaitText("Needs the key");
        browser.assertFitsAndIsAccessible("encryption-members");
        browser.click("Give key: nina");
        confirm(ninaPrint, "Give key");
        browser.awaitText("nina can now accept the key");
        assertThat(browser.text()).contains("Needs the key");
        nina.ok(nina.encryption(PASSWORD, "accept", "drive:@family/", leaPrint));
        assertThat(nina.ok("ls", "drive:@family/")).contains("Holidays/");

        node.database().execute("UPDATE directory.space SET key_id = NULL WHERE name = 'family'");
        browser.driver.navigate().refresh();
        browser.awaitText("The encryption here has changed");
        browser.screenshot("encryption-changed");
        assertThat(browser.text()).doesNotContain("Upload");
    }

    @Test
    void offers_encryption_to_a_member_of_a_group_and_says_that_it_needs_https() {
        signInAsNew("otto", URI.create(node.uri("/account/").toString().replaceFirst("//[^:]+", "//drive-test")));
        administrator.ok("POST", "/api/admin/accounts", "Name", "choir", "IsGroup", true);
        administrator.status("PUT", "/api/admin/accounts/choir/members/otto");
        browser.driver.navigate().refresh();
        browser.awaitText("1 folder");
        browser.assertFitsAndIsAccessible("drive-only-a-group");
        browser.click("Encrypt my files");

        browser.awaitText("only on a page that comes over https");
    }

    private static TestClient signInAsNew(String name, URI page) {
        TestClient person = invite(administrator, name);
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.open(page);
        browser.type("name", name, Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("Upload your first files");
        return person;
    }

    private static Computer member(String name) throws IOException {
        invite(administrator, name);
        administrator.status("PUT", "/api/admin/accounts/family/members/" + name + "?role=manager");
        return Computer.login(folder, node.uri(""), name);
    }

    /** Fills in the dialog for a first password, and returns the recovery key. */
    private static String choosePassword() {
        browser.type("first", PASSWORD, Keys.TAB, PASSWORD, Keys.ENTER);
        String recoveryKey = browser.awaitElement(By.cssSelector(".recovery code")).getDomProperty("textContent");
        browser.screenshot("encryption-recovery-key");
        browser.clickOn("[name=kept]");
        browser.click("Finish");
        return recoveryKey;
    }

    private static void confirm(String fingerprint, String label) {
        browser.click(By.name("compared"));
        assertThat(browser.find("dialog code").getDomProperty("textContent")).isEqualTo(fingerprint);
        browser.click(label);
    }

    private static void act(String name, String action) {
        browser.click("Actions: " + name);
        browser.click(action);
    }

    private static String fingerprint(String text) {
        return Pattern.compile("(\\p{XDigit}{4} ){9}\\p{XDigit}{4}").matcher(text).results().findFirst().orElseThrow()
                .group();
    }
}
