package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.setSignInAge;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The dialogs that confirm a sign-in and that erase a device, in a real browser. */
class CredentialPagesIT {
    @TempDir
    private static Path folder;
    private static TestNode node;
    private static PageBrowser browser;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of());
        browser = new PageBrowser(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void asks_for_password_and_code_and_then_goes_on() {
        TestClient ada = appoint(administrator(node), "ada");
        TestFactor factor = TestFactor.setUp(node, ada);
        typePassword("ada");
        browser.type("code", factor.nextCode(), Keys.ENTER);
        browser.awaitText("Connect a device");
        setSignInAge(node, "ada", Duration.ofHours(1));
        browser.open(node.uri("/admin/#settings/tokens"));
        browser.click("Create…");
        dialogField("name").sendKeys("backup", Keys.ENTER);
        dialogField("password").sendKeys(Keys.ESCAPE);
        browser.awaitText("This step was not done");

        browser.click("Create");
        dialogField("password").sendKeys(PASSWORD, Keys.ENTER);
        dialogField("code").sendKeys(factor.recoveryCodes().get(0));
        browser.assertFitsAndIsAccessible("confirm-sign-in");
        browser.click("Confirm");

        browser.awaitText("Copy it now");
        assertThat(ada.read("/api/admin/tokens")).containsOnlyOnce("backup");
    }

    @Test
    void an_administrator_erases_the_laptop_of_a_colleague() {
        TestClient lovelace = invite(administrator(node), "lovelace");
        credential(lovelace, "access-key", "Name", "Nightly backup");
        String laptop = connect(lovelace);
        appoint(administrator(node), "boss");
        typePassword("boss");
        browser.awaitText("Connect a device");
        browser.open(node.uri("/admin/#people"));
        browser.click("Edit lovelace");
        browser.awaitText("Storage limit");
        browser.screenshot("admin-person");
        browser.click("Devices, keys and sessions");
        browser.awaitText("Nightly backup");
        browser.assertFitsAndIsAccessible("admin-clients");

        erase();

        browser.awaitText("Disconnected, not erased yet");
        TestClient.of(node).post("/index.php/core/wipe/check", "token=" + laptop).is(200);
    }

    @Test
    void a_person_erases_their_own_laptop() {
        String laptop = connect(invite(administrator(node), "ilse"));
        typePassword("ilse");
        browser.awaitText("ada-laptop");
        browser.assertFitsAndIsAccessible("account-erase");

        erase();

        browser.await("no device", () -> !browser.text().contains("ada-laptop"));
        TestClient.of(node).post("/index.php/core/wipe/check", "token=" + laptop).is(200);
    }

    private static void erase() {
        browser.click("Disconnect and erase: ada-laptop (Linux)");
        browser.clickOn("dialog.sheet [type=submit]");
    }

    private static WebElement dialogField(String name) {
        return browser.awaitElement(By.cssSelector("dialog [name=" + name + "]"));
    }

    private static void typePassword(String name) {
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(node.uri("/account/#devices"));
        browser.type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
    }

    private static String connect(TestClient person) {
        LoginFlow flow = LoginFlow.start(TestClient.of(node));
        flow.allow(person).is(200);
        return flow.poll().one("appPassword");
    }
}
