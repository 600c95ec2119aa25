package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.setSignInAge;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The pages that confirm a sign-in, erase a device, and show who read what, in a real browser. */
class CredentialPagesIT extends OwnNodePageFixture {
    private static final String LAPTOP = "ada-laptop (Linux)";

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of());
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
        browser.click("Add an existing S3 key…");
        dialogField("Name").sendKeys("Web shop", Keys.TAB, "shop", Keys.TAB, "from-minio");
        browser.assertFitsAndIsAccessible("admin-given-key");
        browser.click("Add key");
        browser.awaitText("Web shop");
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

    @Test
    void a_person_sees_what_a_laptop_read_also_after_disconnecting_it() {
        TestClient ines = invite(administrator(node), "ines");
        TestClient laptop = TestClient.of(node).basic(connect(ines));
        IntStream.rangeClosed(0, 100).mapToObj(number -> FILES + "ines/Contracts/offer-" + number + ".pdf")
                .forEach(path -> writeAndRead(ines, laptop, path));
        signIn("ines");
        browser.awaitText(LAPTOP);
        browser.assertFitsAndIsAccessible("reads-devices");
        browser.click("What it read: " + LAPTOP);
        browser.awaitText("offer-100.pdf");
        browser.assertFitsAndIsAccessible("reads-device");
        browser.click("Done");

        browser.click("Disconnect: " + LAPTOP);
        browser.clickOn("dialog.sheet [type=submit]");
        browser.await("no device", () -> !browser.text().contains(LAPTOP));
        browser.click("See what they read");
        browser.awaitText("Disconnected");
        browser.assertFitsAndIsAccessible("reads-readers");
        browser.click("What it read: " + LAPTOP);
        browser.click("Show more");

        browser.awaitText("offer-0.pdf");
        browser.assertNoScriptFailed();
    }

    @Test
    void a_person_sees_the_reads_of_a_key_and_the_visits_of_a_link() {
        TestClient omar = invite(administrator(node), "omar");
        writeAndRead(omar, omar.signedOut().bearer(credential(omar, "token")), FILES + "omar/Press/photo.txt");
        TestClient.of(node).get(createLink(omar, "omar/Press/") + "/photo.txt").is(200);
        signIn("omar");
        browser.click("Apps and keys");
        browser.awaitText("Access keys");
        browser.assertFitsAndIsAccessible("reads-keys");
        browser.click("What it read: test");
        browser.awaitText("photo.txt");

        browser.open(node.uri("/drive/#files/omar/Press/"));
        browser.click("Share folder");
        browser.awaitText("Anyone with the link\n");
        browser.assertFitsAndIsAccessible("reads-share");
        browser.click("Visits: Press");

        browser.awaitText("from 127.0.0.1");
        browser.assertNoScriptFailed();
    }

    @Test
    void an_administrator_follows_a_file_to_a_device_and_turns_the_log_off() {
        TestClient tom = invite(administrator(node), "tom");
        TestClient laptop = TestClient.of(node).basic(connect(tom));
        writeAndRead(tom, laptop, FILES + "tom/salaries.txt");
        writeAndRead(tom, laptop, FILES + "tom/plans.txt");
        TestClient.of(node).get(createLink(tom, "tom/salaries.txt")).is(200);
        tom.ok("POST", FILES + "tom/salaries.txt?move=pay.txt");
        TestClient chief = appoint(administrator(node), "chief");
        signIn("chief");
        browser.open(node.uri("/admin/#files/tom/"));
        browser.awaitText("pay.txt");
        browser.assertFitsAndIsAccessible("reads-admin-files");

        browser.click("Reads of pay.txt");
        browser.awaitText("tom/salaries.txt");
        assertThat(browser.text()).contains("A link").doesNotContain("plans.txt");
        browser.assertFitsAndIsAccessible("reads-admin");
        browser.click(LAPTOP);
        browser.awaitText("tom/plans.txt");

        browser.open(node.uri("/admin/#people"));
        browser.click("Edit tom");
        browser.click("Devices, keys and sessions");
        browser.awaitText(LAPTOP);
        browser.assertFitsAndIsAccessible("reads-admin-clients");
        browser.click("What it read: " + LAPTOP);
        browser.awaitText("tom/plans.txt");

        browser.click("Kept for 90 days");
        browser.type("days", Keys.chord(Keys.CONTROL, "a"), "0");
        browser.assertFitsAndIsAccessible("reads-settings");
        browser.click("Save");
        browser.click("Delete entries");
        browser.awaitText("The log of reads is off");
        assertThat(chief.get("/api/admin/policy").one("ReadLogDays")).isEqualTo("0");
        chief.ok("PUT", "/api/admin/policy", "ReadLogDays", 90);
    }

    private static void writeAndRead(TestClient owner, TestClient reader, String path) {
        owner.write(path, "text");
        reader.get(path).is(200);
    }

    private static void signIn(String name) {
        typePassword(name);
        browser.awaitText("Connect a device");
    }

    private static void erase() {
        browser.click("Disconnect and erase: " + LAPTOP);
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
