package apidrive.api.pages.documents;

import static apidrive.testing.TestAccounts.invite;

import java.nio.file.Path;

import apidrive.api.pages.PageBrowser;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Base class for tests of reading and changing documents on the Files page. Mara is signed in. */
abstract class DocumentPageFixture {
    static final String FILES = TestFiles.FILES + "mara/";

    @TempDir
    static Path folder;
    @Shared
    static TestNode node;
    static PageBrowser browser;
    static TestClient administrator;
    static TestClient mara;

    @BeforeAll
    static void signIn() {
        administrator = TestAccounts.administrator(node);
        mara = invite(administrator, "mara");
        browser = new PageBrowser(folder);
        browser.size(1280, 900);
        browser.open(node.uri("/account/"));
        browser.type("name", "mara", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("Upload your first files");
    }

    @AfterEach
    void noScriptFailed() {
        browser.assertNoScriptFailed();
    }

    @AfterAll
    static void closeBrowser() {
        browser.close();
    }

    static void awaitScript(String condition) {
        browser.await(() -> condition + " in: " + browser.text(),
                () -> (Boolean) browser.driver.executeScript("return " + condition));
    }
}
