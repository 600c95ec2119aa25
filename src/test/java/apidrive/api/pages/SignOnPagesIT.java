package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.job.Background;
import apidrive.testing.OidcProvider;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;

/** An administrator sets single sign-on up, and people use it: a real browser, and a real provider. */
class SignOnPagesIT {
    private static final String BUTTON = "Sign in with Example";
    private static final String CONFIG = "XDG_CONFIG_HOME";

    private TestNode node;
    private OidcProvider provider;
    private PageBrowser browser;

    @Test
    void a_company_moves_to_single_sign_on(@TempDir Path folder) {
        try (TestNode started = TestNode.start(); OidcProvider real = new OidcProvider(started.uri("/account/"));
                PageBrowser chromium = new PageBrowser(folder)) {
            node = started;
            provider = real;
            browser = chromium;
            provider.put("1", "ada", "admins", "Design");
            provider.put("2", "ben", "Design", "7c9e6679-7425-40de-944b-e07fc1f90ae7");
            invite(administrator(node), "ada");
            administrator(node).ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", true);

            setUpAndLinkTheOwnAccount();
            connectASyncApp();
            useTheCommandLine(folder);
            closeTheOtherWays();
        }
    }

    private void setUpAndLinkTheOwnAccount() {
        browser.open(node.uri("/account/"));
        browser.type("name", "ada");
        browser.type("password", PASSWORD, Keys.ENTER);
        browser.awaitText("My files");
        browser.open(node.uri("/admin/#settings/sign-on"));
        Map.of("Name", "Example", "Issuer", provider.issuer(), "ClientId", "drive", "ClientSecret", "wrong",
                "administrators", "admins").forEach(browser::type);
        browser.click("Test");
        browser.awaitText("the secret is wrong");
        browser.assertFitsAndIsAccessible("sign-on-test");
        browser.type("ClientSecret", Keys.chord(Keys.CONTROL, "a"), OidcProvider.SECRET);
        browser.click("Save");

        browser.click("Try a sign-in");
        browser.type("login", "1", Keys.ENTER);
        browser.awaitText("lists Design, admins");
        browser.assertFitsAndIsAccessible("sign-on-trial");
        browser.click("Link: Ada");
        browser.screenshot("sign-on-link");
        browser.click("Link");
        browser.awaitText("Ada can sign in now");
    }

    private void connectASyncApp() {
        LoginFlow app = LoginFlow.start(TestClient.of(node));
        openAsStranger(app.page());
        browser.assertFitsAndIsAccessible("sign-on-button");
        browser.click(BUTTON);
        browser.type("login", Keys.ENTER);
        browser.awaitText("Example did not sign you in");
        browser.screenshot("sign-on-refused");
        browser.click("Try again");
        browser.type("login", "2", Keys.ENTER);
        browser.click("Connect");
        browser.awaitText("Your device is connected");

        assertThat(app.poll().one("loginName")).isEqualTo("ben");
        assertThat(browser.driver.getCurrentUrl()).doesNotContain("code=");
        browser.open(node.uri("/drive/"));
        browser.awaitText("Design");
    }

    private void useTheCommandLine(Path folder) {
        System.setProperty(CONFIG, folder.toString());
        try {
            assertThat(allow("login", node.uri(""))).contains("Logged in as ben");
            assertThat(allow("access-key", "laptop")).contains("AWS_ACCESS_KEY_ID=");
        } finally {
            System.clearProperty(CONFIG);
        }
        browser.open(node.uri("/account/#security"));
        browser.awaitText("Change your password there");
        browser.screenshot("sign-on-security");
    }

    private void closeTheOtherWays() {
        openAsStranger(node.uri("/admin/#settings/sign-on"));
        browser.screenshot("sign-on-admin-button");
        browser.click(BUTTON);
        browser.type("login", "1", Keys.ENTER);
        browser.click("Choose: 7c9e6679-7425-40de-944b-e07fc1f90ae7");
        browser.type("name", "research", Keys.ENTER);
        browser.awaitText("join research");
        browser.type("only", Keys.SPACE);
        TestAccounts.setSignInAge(node, "ada", Duration.ofHours(1));
        browser.type("days", "30", Keys.ENTER);
        confirmInAnotherTab("2");
        browser.awaitText("this page is open for another account");
        browser.assertFitsAndIsAccessible("sign-on-confirm");
        confirmInAnotherTab("1");
        browser.awaitText("The rules are saved");
        browser.clickOn("details.card > summary");
        browser.assertFitsAndIsAccessible("sign-on-settings");

        openAsStranger(node.uri("/account/"));
        assertThat(browser.text()).contains(BUTTON).doesNotContain("password");
    }

    private void confirmInAnotherTab(String subject) {
        browser.driver.executeCdpCommand("Storage.clearDataForOrigin",
                Map.of("origin", provider.issuer(), "storageTypes", "cookies"));
        String page = browser.driver.getWindowHandle();
        Set<String> known = browser.driver.getWindowHandles();
        browser.click(BUTTON);
        browser.await("a new tab", () -> !known.containsAll(browser.driver.getWindowHandles()));
        browser.driver.switchTo().window(browser.driver.getWindowHandles().stream()
                .filter(tab -> !known.contains(tab)).findFirst().orElseThrow());
        browser.type("login", subject);
        try {
            browser.find("[name=login]").sendKeys(Keys.ENTER);
        } catch (WebDriverException _) {
            // The tab can close itself before the driver answers. The caller checks the outcome.
        }
        browser.driver.switchTo().window(page);
    }

    /** Runs a command, allows its request in the browser, and returns its output. */
    private String allow(Object... arguments) {
        StringWriter err = new StringWriter();
        CompletableFuture<Cli.Run> run = Background.supply(() -> Cli.runShowingErrors(err, arguments));
        browser.await(() -> "a link in: " + err, () -> err.toString().matches("(?s).*#program/.*\n"));
        browser.clearLogsAndOpen(URI.create(err.toString().lines().reduce((one, last) -> last).orElseThrow()));
        browser.screenshot("sign-on-command-line");
        browser.click("Allow");
        assertThat(run.join().code()).as(run.join().err()).isZero();
        return run.join().out();
    }

    private void openAsStranger(URI page) {
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(page);
    }
}
