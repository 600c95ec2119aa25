package apidrive.api.admin;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.postgres.embedded.UnpackedPrograms;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;

/**
 * Takes the two pictures of the README. When a page has changed, copy them from target/screenshots to
 * src/site/resources/images.
 */
@Thorough
class ReadmePicturesIT {
    private static final Map<String, Integer> FILES = Map.of("mara/Holiday in Lisbon.mp4", 6_300_000,
            "mara/Invoice December.pdf", 184_000, "mara/Slides for Monday.pptx", 2_120_000, "mara/Budget.xlsx", 48_000,
            "mara/Website.zip", 1_800_000, "mara/Documents/Lease.pdf", 92_000, "mara/Photos/2026.zip", 450_000,
            "mara/Projects/Plan.pdf", 31_000, "jonas/Interview.mp3", 4_200_000);

    @TempDir
    private Path folder;

    @Test
    void shows_the_files_page_and_the_admin_page() throws IOException {
        try (TestNode berlin = TestNode.startDurable(settings("berlin", ""));
             TestNode oslo = TestNode.startDurable(settings("oslo", berlin.uri("").toString()));
             TestNode porto = TestNode.startDurable(settings("porto", berlin.uri("").toString()));
             AdminBrowser browser = new AdminBrowser(folder)) {
            browser.colours("light");
            browser.signIn(berlin);
            browser.awaitText(oslo.uri("").getAuthority());
            browser.awaitText(porto.uri("").getAuthority());
            createAccountAsTheReadmeSays(browser);
            TestClient admin = TestAdmin.adminSession(berlin);
            addFiles(TestClient.of(berlin).bearer(TestAdmin.createToken(admin, "token")));
            admin.post("master-key/saved").is(204);
            admin.ok("PUT", "backup-plan", "Maker", "dba");

            browser.size(1100, 720);
            browser.clearLogsAndOpen(berlin.uri("/drive/"));
            browser.await("the files", () -> browser.find("body").getText().contains("3 folders · 5 files"));
            saveScreenshot(browser, "files-page.png");

            browser.open(berlin.uri("/admin/"));
            browser.awaitText("9 files · 3 copies · names have 3 copies · healthy");
            browser.awaitText("Any one machine may fail now");
            saveScreenshot(browser, "admin-page.png");
        }
    }

    private Map<String, String> settings(String zone, String seed) throws IOException {
        Path data = folder.resolve(zone);
        UnpackedPrograms.copyInto(data);
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        settings.putAll(Map.of("zone", zone, "join", seed, "data", data.toString(), "directory-embedded", "true",
                "master-key-file", TestNode.MASTER_KEY_FILE.toString()));
        return settings;
    }

    private static void createAccountAsTheReadmeSays(AdminBrowser browser) {
        browser.await("the offer of an account", () -> browser.find("#create-account").isDisplayed());
        browser.click("Create your account");
        browser.clickOn("dialog[open] [name=name]");
        browser.find("dialog[open] [name=name]").sendKeys("mara", Keys.ENTER);
        browser.await("the password field", () -> browser.find("[autocomplete=new-password]").isDisplayed());
        browser.find("[autocomplete=new-password]").sendKeys(PASSWORD, Keys.ENTER);
        browser.await("the Files page", () -> browser.driver.getCurrentUrl().contains("/drive/"));
    }

    private static void addFiles(TestClient administrator) {
        invite(administrator, "jonas");
        FILES.forEach((path, size) -> assertThat(
                administrator.write(TestFiles.FILES + path.replace(" ", "%20"), "x".repeat(size))).isEqualTo(201));
    }

    /** Saves a screenshot of the window, not of the whole page. */
    private static void saveScreenshot(AdminBrowser browser, String file) throws IOException {
        Path pictures = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(pictures.resolve(file), browser.driver.getScreenshotAs(OutputType.BYTES));
    }
}
