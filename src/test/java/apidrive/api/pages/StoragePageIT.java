package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import apidrive.testing.TestReceiver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The Storage page and the admin overview in a real browser, with a real member and bucket. */
class StoragePageIT extends OwnNodePageFixture {
    private static TestBucket bucket;

    @BeforeAll
    static void start() {
        node = TestNode.start(TestDesktop.nodeSettings(TestBucket.SETTINGS));
        bucket = new TestBucket(node);
    }

    @AfterAll
    static void closeBucket() {
        if (bucket != null) {
            bucket.close();
        }
    }

    @Test
    void a_person_moves_files_to_a_computer_and_a_bucket_and_sees_the_computer_fail() {
        TestClient admin = administrator(node);
        TestClient mara = invite(admin, "mara");
        admin.ok("PUT", "/api/admin/accounts/mara", "IsAdministrator", true);
        mara.put(FILES + "mara/film.mp4", random(2_400_000));
        signIn("mara");
        browser.awaitText("Files are stored as 1 copy on this server.");

        browser.click("Add storage: My files");
        browser.click("A computer");
        browser.awaitText("apidrive member --space mara --size");
        browser.screenshot("storage-add-computer");
        browser.click("Back");
        addBucket();
        try (TestDesktop laptop = TestDesktop.register(node, mara, folder.resolve("Laptop"))) {
            browser.awaitText("1.1 GB free");
            choosePolicy();
            browser.awaitText("stored as 2 copies on your computers and in your cloud storage. They survive");
            browser.screenshot("storage-safe");
            laptop.close();
        }

        browser.awaitText("Waiting for repair\n3 parts of files");
        assertThat(browser.text()).contains("At risk", "Not working").doesNotContain("Safe");
        browser.assertFitsAndIsAccessible("storage-at-risk");
        browser.click("Remove: Laptop");
        browser.awaitText("Too little storage is left without it");
        browser.click("Cancel");
        assertAdministratorsSeeTheFailure(admin);
    }

    @Test
    void an_administrator_adds_reconnects_and_removes_a_shared_store() {
        TestClient admin = administrator(node);
        String password = invite(admin, "root").ok("POST", "/api/drive/account/credentials", "Kind", "app-password",
                "Name", "store").text("Secret").orElseThrow();
        admin.ok("PUT", "/api/admin/accounts/root", "IsAdministrator", true);
        signIn("root");

        browser.click("Add shared storage");
        browser.click("A WebDAV server");
        browser.type("Name", "Tom's NAS", Keys.TAB, node.uri("/dav/root/").toString(), Keys.TAB, "root", Keys.TAB,
                password, Keys.ENTER);
        browser.await("a failing store", () -> {  // the first health check may clear the error again
            node.database().execute("UPDATE directory.store SET failing_since = now(), error = 'refused' "
                    + "WHERE name = 'Tom''s NAS' AND error IS NULL");
            return browser.text().contains("Sign in again");
        });
        browser.click("Sign in again: Tom's NAS");
        browser.type("User", "root", Keys.TAB, password, Keys.ENTER);
        browser.click("Done");
        browser.click("Remove: Tom's NAS");
        browser.click("Remove");

        browser.await("the store is gone", () -> admin.read("/api/drive/storage/shared").equals("[]"));
    }

    @Test
    void a_person_leaves_the_object_store_and_returns_to_it() {
        try (TestNode other = TestNode.start(); TestBucket large = new TestBucket(node)) {
            large.useAsObjectStore(other);
            invite(administrator(other), "ada").put(FILES + "ada/film.mp4", random(2_400_000)).ok();
            signIn(other, "ada");
            browser.awaitText("Files of 1 MiB or more are in the storage for large files");
            browser.assertFitsAndIsAccessible("storage-object-store");

            browser.click("Choose where files go: My files");
            browser.assertFitsAndIsAccessible("storage-object-store-policy");
            browser.clickOn("[value=servers]");
            browser.click("Save");
            browser.awaitText("Files are stored as 1 copy on this server.");

            browser.click("Choose where files go: My files");
            browser.clickOn("[value=object_store]");
            browser.click("Save");
            browser.awaitText("Files of 1 MiB or more are in the storage for large files");
            browser.open(node.uri("/"));  // the page must not poll a node that has stopped
        }
    }

    @Test
    void a_person_adds_a_webhook_sees_it_fail_and_retries() {
        TestClient admin = administrator(node);
        TestClient noor = invite(admin, "noor");
        admin.ok("PUT", "/api/admin/accounts/noor", "IsAdministrator", true);
        noor.write(FILES + "noor/photos/old.jpg", "old");
        signIn("noor");
        browser.click("Webhooks");
        browser.awaitText("No webhooks");
        try (TestReceiver receiver = new TestReceiver()) {
            browser.click("New webhook");
            browser.type("url", receiver.url("/thumbnails"));
            browser.type("folder", "photos");
            browser.type("suffix", ".jpg");
            browser.assertFitsAndIsAccessible("webhook-new");
            browser.click("Create webhook");
            browser.awaitText("Copy the secret now");
            assertThat(browser.copyFieldValue()).startsWith("whsec_");
            browser.click("Done");
            browser.click("Send a test: My files › photos");
            browser.awaitText("has accepted the test message");
            browser.click("Done");

            node.directory().execute("UPDATE directory.webhook SET failures = 10");  // so that the pauses are long
            receiver.answer(500);
            noor.write(FILES + "noor/photos/new.jpg", "new");
            browser.awaitText("answers with status 500");
            browser.assertFitsAndIsAccessible("webhook-failing");
            receiver.answer(204);
            browser.click("Retry now: My files › photos");
            browser.awaitText("Active");
            browser.click("Pause: My files › photos");
            browser.awaitText("Paused");
            browser.click("Delete: My files › photos");
            browser.click("Delete webhook");
            browser.awaitText("No webhooks");
        }
    }

    private static void signIn(String name) {
        signIn(node, name);
    }

    private static void signIn(TestNode server, String name) {
        browser.size(1280, 900);
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(server.uri("/account/#storage"));
        browser.type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
    }

    /** Types a wrong secret first. */
    private static void addBucket() {
        browser.click("An S3 bucket");
        browser.type("Name", "Photos bucket", Keys.TAB, bucket.url(), Keys.TAB, bucket.name(), Keys.TAB, Keys.TAB,
                bucket.s3().key().accessKeyId(), Keys.TAB, "x", Keys.ENTER);
        browser.await("an error", () -> !browser.find("dialog .error").getText().isEmpty());
        browser.assertFitsAndIsAccessible("storage-add-bucket");
        browser.type("SecretKey", Keys.BACK_SPACE, bucket.s3().key().secretAccessKey(), Keys.ENTER);
        browser.awaitText("S3 bucket · unused");
    }

    private static void choosePolicy() {
        browser.click("Choose where files go: My files");
        browser.clickOn("[value=external]");
        browser.clickOn("[value=pieces]");
        browser.awaitText("10 GB of files take 15 GB. They survive the loss of any 2 places.");
        browser.awaitText("Needed: 6 places. Available: 2.");
        browser.assertFitsAndIsAccessible("storage-policy");
        browser.clickOn("[value=copies]");
        browser.type("copies", Keys.ARROW_DOWN);
        browser.awaitText("10 GB of files take 20 GB.");
        browser.click("Save");
    }

    private static void assertAdministratorsSeeTheFailure(TestClient admin) {
        browser.open(node.uri("/admin/#overview"));
        browser.awaitText("3 parts of files lack a copy or piece");
        assertThat(browser.text()).contains("· pieces missing", "1 store does not work", "“Laptop” of mara");
        browser.screenshot("admin-stores");
        assertThat(admin.read("/metrics")).contains("apidrive_stores_failing 1.0", "apidrive_stripes_degraded 3.0",
                "apidrive_stripes_unreadable 0.0");
        assertThat(node.database()
                .texts("SELECT name || ' ' || pieces FROM apidrive_view.stores WHERE space = 'mara'"))
                .containsExactlyInAnyOrder("Laptop 3", "Photos bucket 3");
    }
}
