package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.invite;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.List;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Base class for tests of the Files page. Mara is signed in, and each test has a folder of its own. */
abstract class DrivePageFixture extends PageFixture {
    static final String FILES = TestFiles.FILES + "mara/";
    static TestClient mara;
    static TestClient jonas;

    @BeforeAll
    static void signInAsANewUser() {
        TestClient administrator = TestAccounts.administrator(node);
        mara = invite(administrator, "mara");
        jonas = invite(administrator, "jonas");
        administrator.json("POST", "/api/admin/accounts", "Name", "family", "IsGroup", true);
        browser.size(1280, 900);
        browser.open(node.uri("/account/"));
        signIn();
        browser.awaitText("Upload your first files");
        browser.screenshot("drive-empty");
        administrator.status("PUT", "/api/admin/accounts/family/members/mara");
    }

    @AfterEach
    void noScriptFailed() {
        browser.size(1280, 900);
        browser.assertNoScriptFailed("Indexing all PDF objects");
    }

    static void signIn() {
        browser.type("name", "mara", Keys.TAB, PASSWORD, Keys.ENTER);
    }

    /** Writes text files into one of Mara's folders, and opens it. */
    static void open(String name, String... files) {
        for (String file : files) {
            String path = URLEncoder.encode(file, UTF_8).replace("+", "%20").replace("%2F", "/");
            assertThat(mara.write(FILES + name + "/" + path, "text of " + file)).isBetween(200, 201);
        }
        browser.open(node.uri("/drive/#files/mara/" + name + "/"));
        browser.await(name, () -> browser.find("h1").getText().equals(name));
    }

    /** Chooses an action in the menu of a row. */
    static void act(String name, String action) {
        browser.click("Actions: " + name);
        browser.click(action);
    }

    static void pressWith(Keys modifier, CharSequence key) {
        new Actions(browser.driver).keyDown(modifier).sendKeys(key).keyUp(modifier).perform();
    }

    static void press(CharSequence... keys) {
        new Actions(browser.driver).sendKeys(keys).perform();
    }

    static List<String> names() {
        return ((String) browser.driver.executeScript(
                "return Array.from(document.querySelectorAll('.file-name'), (name) => name.textContent).join('\\n')"))
                .lines().toList();
    }

    static void awaitNames(String... names) {
        browser.await(() -> List.of(names) + " in: " + browser.text(), () -> names().equals(List.of(names)));
    }

    static void awaitScript(String condition) {
        browser.await(condition, () -> (Boolean) browser.driver.executeScript("return " + condition));
    }
}
