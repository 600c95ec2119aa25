package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** The section Object store in a real browser. Another node serves the buckets. */
class ObjectStorePageIT {
    private static final String SECTION = "settings/object-store";
    private static final byte[] FILM = random(2_400_000);

    @TempDir
    private static Path folder;
    private static AdminBrowser browser;
    private static TestNode host;

    @BeforeAll
    static void start() {
        browser = new AdminBrowser(folder);
        host = TestNode.start();
    }

    @AfterAll
    static void stop() {
        browser.close();
        host.close();
    }

    @Test
    void an_administrator_moves_files_to_a_bucket_and_back() {
        try (TestBucket bucket = new TestBucket(host); TestNode node = TestNode.start()) {
            TestClient ada = TestAccounts.invite(administrator(node), "ada");
            ada.put(FILES + "ada/film.mp4", FILM).ok();
            browser.signIn(node);
            check("new");
            assertThat(browser.text()).contains("Use the bucket for nothing else.");

            fill(bucket);
            type("SecretKey", "wrong");
            browser.click("Test");
            browser.awaitText("The store cannot be opened");
            fill(bucket);
            browser.click("Test");
            browser.awaitText("The store works");
            browser.screenshot("object-store-tested");
            assertThat(administrator(node).ok("GET", "/api/drive/storage/object-store").get("Store")).isEmpty();
            browser.click("Save");
            browser.awaitText("Large files are now as safe as that store.");
            browser.awaitText("Files and versions there\n2.4 MB");
            check("saved");

            browser.click("Move back to the servers");
            browser.click("Move back");
            browser.awaitText("No object store is set");
            assertThat(bucket.objects()).isEmpty();
            assertThat(ada.get(FILES + "ada/film.mp4").bytes()).isEqualTo(FILM);
        }
    }

    @Test
    void an_empty_bucket_replaces_a_lost_one_only_on_request() {
        try (TestBucket lost = new TestBucket(host); TestBucket empty = new TestBucket(host);
                TestNode node = TestNode.start()) {
            lost.useAsObjectStore(node);
            TestAccounts.invite(administrator(node), "ada").put(FILES + "ada/film.mp4", FILM).ok();
            TestClient bob = TestAccounts.invite(administrator(node), "bob");
            bob.ok("PUT", "/api/drive/storage/spaces/bob/policy", "Location", "servers", "Copies", 1);
            bob.put(FILES + "bob/film.mp4", FILM).ok();
            lost.setDisabled(true);
            bob.ok("PUT", "/api/drive/storage/spaces/bob/policy", "Location", "object_store");
            browser.signIn(node);
            browser.awaitText("The object store does not work");
            browser.awaitText("Another 2.4 MB of large files");
            browser.screenshot("object-store-overview");
            browser.follow("Show object store");
            browser.awaitText("Not working");
            browser.awaitText("Moving files there\n2.4 of 4.8 MB");
            check("failing");

            browser.click("Change address or keys");
            fill(empty);
            browser.click("Save");
            browser.await("a refusal", () -> browser.find("dialog[open]").getText().contains("not in this bucket"));
            browser.screenshot("object-store-change");
            assertThat(browser.violations()).isEmpty();
            browser.clickOn("[name=AcceptsMissing]");
            browser.click("Save");

            browser.awaitText("Bucket\n" + empty.name());
        }
    }

    @Test
    void a_store_that_the_settings_name_cannot_be_changed() {
        try (TestBucket bucket = new TestBucket(host); TestNode node = TestNode.start(bucket.objectStoreSettings())) {
            browser.signIn(node);
            check("settings");

            browser.awaitText("Bucket\n" + bucket.name());
            assertThat(browser.text()).contains("APIDRIVE_OBJECT_STORE_URL").doesNotContain("Move back", "Change");
        }
    }

    private static void check(String state) {
        assertThat(browser.layoutProblems(List.of(SECTION), state)).isEmpty();
        assertThat(browser.violations()).isEmpty();
        browser.size(1280, 900);
    }

    private static void fill(TestBucket bucket) {
        Map.of("Url", bucket.url(), "Bucket", bucket.name(), "AccessKey", bucket.s3().key().accessKeyId(),
                "SecretKey", bucket.s3().key().secretAccessKey()).forEach(ObjectStorePageIT::type);
    }

    private static void type(String name, String value) {
        WebElement field = browser.find("[name=" + name + "]");
        field.clear();
        field.sendKeys(value);
    }
}
