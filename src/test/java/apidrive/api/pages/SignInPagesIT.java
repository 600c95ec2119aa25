package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.directory.base.secret.Totp;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Invitations, the second factor and a forgotten password, in a real browser and with a real mail server. */
class SignInPagesIT {
    private TestNode node;
    private PageBrowser browser;
    private TestMailServer smtp;

    @Test
    void a_team_is_invited_and_its_administrator_gets_in_only_with_a_code(@TempDir Path folder) {
        try (TestMailServer mails = new TestMailServer(); PageBrowser chromium = new PageBrowser(folder);
             TestNode started = TestNode.startWithMovableClock(mails.settings())) {
            node = started;
            browser = chromium;
            smtp = mails;
            TestClient admin = administrator(node);
            admin.ok("POST", "/api/admin/accounts", "Name", "ada", "Email", "ada@example.org", "IsAdministrator", true,
                    "SendsMail", true);
            openLinkIn(smtp.awaitTextTo("ada@example.org"));
            browser.type("password", "password123", Keys.ENTER);
            browser.awaitText("too common");
            browser.type("password", Keys.chord(Keys.CONTROL, "a"), PASSWORD, Keys.ENTER);
            browser.awaitText("My files");

            inviteThirty();
            Totp app = requireAndSetUpFactor();
            String recoveryCode = browser.find(".recovery-codes li").getText();
            browser.type("saved", Keys.SPACE, Keys.ENTER);
            browser.signOut();
            signInToAdminPage(app);
            resetForgottenPassword(recoveryCode);
            signInAndStay(app);
            removeFactorAsAdministrator();
        }
    }

    private void inviteThirty() {
        browser.open(node.uri("/admin/#people"));
        browser.click("Invite several");
        browser.driver.executeScript("arguments[0].value = arguments[1]", browser.awaitElement(By.name("list")),
                "Mar\u00eda L\u00f3pez\nADA@example.org\nNo Domain, nobody@\n"
                        + "\"Baker, Tom\" <tom@example.org>; Tom Two <tom@other.example>\n" + IntStream.range(0, 27)
                        .mapToObj(number -> "Person " + number + "\tp" + number + "@example.org\n")
                        .collect(Collectors.joining()));
        browser.click("Next");
        browser.click("Invite 31 people");
        browser.awaitText("Invited: 30 of 32. Send 1 link yourself");
        assertThat(browser.text()).contains("maria.lopez", "Baker, Tom", "tom2 ", "Has an account already",
                "e-mail address looks like");
        assertThat(smtp.textsTo("p26@example.org")).hasSize(1);
        browser.assertFitsAndIsAccessible("invite-many");
        browser.click("Done");
        browser.click("Invite a person");
        browser.type("name", "Maria");
        browser.type("email", "maria@example.org", Keys.ENTER);
        browser.awaitText("is sent to maria@example.org");
        browser.click("Done");
        browser.open(node.uri("/admin/#settings/mail"));
        browser.type("email", "it@example.org", Keys.ENTER);
        browser.awaitText("has accepted");
        browser.screenshot("settings-mail");
    }

    private Totp requireAndSetUpFactor() {
        browser.open(node.uri("/admin/#settings/second-factor"));
        browser.clickOn("[name=required][value=administrators]");
        browser.screenshot("settings-second-factor");
        node.advanceClock(Duration.ofMinutes(6));
        browser.click("Save");
        browser.type("password", PASSWORD, Keys.ENTER);
        Totp app = new Totp(browser.awaitElement(By.className("factor-key")).getText().replace(" ", ""));
        browser.assertFitsAndIsAccessible("second-factor-set-up");
        browser.type("code", nextCode(app), Keys.ENTER);
        browser.awaitText("I have saved these codes");
        browser.assertFitsAndIsAccessible("recovery-codes");
        return app;
    }

    private void signInToAdminPage(Totp app) {
        browser.awaitElement(By.id("account")).sendKeys("ada", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitElement(By.id("code")).sendKeys("wrong", Keys.ENTER);
        browser.awaitText("This code is wrong");
        browser.screenshot("admin-code");
        browser.find("#code").sendKeys(nextCode(app), Keys.ENTER);
        browser.signOut();
        browser.awaitElement(By.id("account"));
    }

    private void resetForgottenPassword(String recoveryCode) {
        browser.open(node.uri("/account/"));
        browser.click("Forgot your password?");
        browser.type("email", "ada@example.org", Keys.ENTER);
        browser.awaitText("a link is on its way");
        browser.await("a second e-mail", () -> smtp.textsTo("ada@example.org").size() == 2);
        openLinkIn(smtp.textsTo("ada@example.org").get(1));
        browser.type("password", PASSWORD + "!");
        browser.type("code", recoveryCode, Keys.ENTER);
        browser.awaitText("Your password is changed");
        browser.signOut();
    }

    private void signInAndStay(Totp app) {
        browser.awaitText("Stay signed in");
        browser.open(node.uri("/account/#security"));
        browser.type("name", "ada@example.org");
        browser.type("stay", Keys.SPACE);
        browser.type("password", PASSWORD + "!", Keys.ENTER);
        browser.type("code", nextCode(app));
        browser.screenshot("sign-in-code");
        browser.type("code", Keys.ENTER);
        browser.awaitText("9 recovery codes are left");
        browser.assertFitsAndIsAccessible("security-with-factor");
        assertThat(browser.driver.manage().getCookieNamed("apidrive_session").getExpiry())
                .isAfter(Instant.now().plus(Duration.ofDays(29)));
    }

    private void removeFactorAsAdministrator() {
        browser.open(node.uri("/admin/#people"));
        browser.click("Edit ada");
        browser.awaitText("Remove second factor");
        browser.screenshot("edit-with-factor");
        browser.click("Remove second factor");
        browser.click("Remove");
        browser.await("no factor", () -> node.directory().number("SELECT count(*) FROM directory.second_factor") == 0);
    }

    private void openLinkIn(String mail) {
        browser.open(node.uri("/account/#"
                + URI.create(mail.lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow())
                        .getFragment()));
    }

    private String nextCode(Totp app) {
        node.advanceClock(Duration.ofSeconds(30));
        return app.code(node.now());
    }
}
