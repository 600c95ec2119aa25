package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.backup.TestBackups;
import apidrive.backup.storage.BackupLocation;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The page Backups in a real browser. Another node serves the bucket. */
class BackupsPageIT {
    @Test
    void sets_up_backups_and_brings_back_a_deleted_file(@TempDir Path folder) {
        try (AdminBrowser browser = new AdminBrowser(folder); TestS3 s3 = TestS3.start();
             TestNode node = TestNode.start()) {
            TestClient ada = TestAccounts.invite(administrator(node), "ada");
            ada.put(FILES + "ada/Plans%20%231/Budget.ods", "figures".repeat(9_000)).ok();
            browser.signIn(node);
            setUp(browser, TestBackups.lockedBucket(s3));
            adminSession(node).delete("files/ada?path=Plans%20%231/").is(204);

            browser.show("overview");
            for (String link : List.of("Restore points", "Browse", "ada", "Plans #1")) {
                browser.await(link, () -> !browser.driver.findElements(By.linkText(link)).isEmpty());
                browser.follow(link);
            }
            browser.awaitText("Budget.ods");
            browser.click("Bring back");
            browser.screenshot("backups-bring-back");
            submit(browser, "1 file is back");
            browser.click("Done");

            assertThat(ada.read(FILES + "ada/Plans%20%231/Budget.ods")).isEqualTo("figures".repeat(9_000));
            assertThat(browser.layoutProblems(List.of("overview", "backups/1/ada/", "backups"), "backups")).isEmpty();
            browser.awaitText("Browse");
            browser.screenshot("backups-points");
            assertThat(browser.violations()).isEmpty();
        }
    }

    private static void setUp(AdminBrowser browser, BackupLocation bucket) {
        browser.show("backups");
        browser.click("Set up backups");
        Map.of("url", bucket.url(), "bucket", bucket.name(), "access", bucket.accessKey(), "secret", "wrong")
                .forEach((name, value) -> browser.find("dialog [name=" + name + "]").sendKeys(value));
        submit(browser, "refuses the secret key");
        browser.screenshot("backups-plan");
        browser.find("dialog [name=secret]").clear();
        browser.find("dialog [name=secret]").sendKeys(bucket.secretKey(), Keys.ENTER);
        browser.awaitText("Last good backup");
    }

    private static void submit(AdminBrowser browser, String answer) {
        browser.clickOn("dialog[open] [type=submit]");
        browser.await(answer, () -> browser.find("dialog[open]").getText().contains(answer));
    }
}
