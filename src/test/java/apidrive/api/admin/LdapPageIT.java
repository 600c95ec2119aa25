package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.testing.Slapd;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** An administrator sets up OpenLDAP in a browser, and a person signs in with it. */
class LdapPageIT {
    @Test
    void a_person_signs_in_through_the_server_that_an_administrator_has_set_up(@TempDir Path folder) {
        try (Slapd slapd = new Slapd(folder); AdminBrowser browser = new AdminBrowser(folder);
                TestNode node = TestNode.start()) {
            slapd.group(Slapd.ROOT, "Design", slapd.person(Slapd.ROOT, "ada", "displayName: Ada Lovelace"));
            slapd.person(Slapd.ROOT, "bob");
            invite(administrator(node), "bob");

            setUp(browser, node, slapd);
            findExistingAccount(browser);
            signIn(browser, node);
            browser.signIn(node);
            lockAndUnlock(browser, node);
            confirmRemoval(browser, node, slapd);

            slapd.close();
            browser.show("settings/ldap");
            browser.click("Compare now");
            browser.awaitText("disabled no account");
            assertThat(browser.layoutProblems(List.of("settings/ldap"), "ldap")).isEmpty();
            browser.show("overview");
            browser.awaitText("accepts no connection");
        }
    }

    private static void lockAndUnlock(AdminBrowser browser, TestNode node) {
        administrator(node).ok("POST", "/api/admin/accounts/ada/lock");

        browser.show("people");
        browser.click(By.cssSelector("[aria-label='Edit ada']"));
        browser.click("Unlock…");
        browser.click("Unlock");
        browser.click("Done");

        TestClient.of(node).ok("POST", "/api/drive/session", "Name", "ada", "Password", Slapd.PASSWORD);
    }

    private static void confirmRemoval(AdminBrowser browser, TestNode node, Slapd slapd) {
        List<String> groups = IntStream.range(0, 11)
                .mapToObj(number -> slapd.group(Slapd.ROOT, "Project " + number, "uid=ada," + Slapd.ROOT)).toList();
        TestClient.of(node).ok("POST", "/api/drive/session", "Name", "ada", "Password", Slapd.PASSWORD);
        groups.forEach(slapd::delete);

        browser.show("settings/ldap");
        browser.click("Compare now");
        browser.awaitText("would end 11 of 12 memberships (of ada)");
        assertThat(browser.layoutProblems(List.of("settings/ldap"), "ldap-stopped")).isEmpty();
        browser.click("Confirm…");
        browser.click("Remove access");
        browser.awaitText("Last comparison");
    }

    private static void setUp(AdminBrowser browser, TestNode node, Slapd slapd) {
        browser.signIn(node);
        browser.show("settings/ldap");
        type(browser, "Url", slapd.url());
        type(browser, "BindDn", Slapd.READER);
        type(browser, "BindPassword", "wrong");
        type(browser, "Base", Slapd.ROOT);
        browser.click("Test");
        browser.awaitText("refuses the bind DN or its password");

        type(browser, "BindPassword", Slapd.READER_PASSWORD);
        browser.click(By.xpath("//summary[text()='Test a person']"));
        type(browser, "TestName", "ada");
        type(browser, "TestPassword", Slapd.PASSWORD);
        browser.click("Test");
        browser.awaitText("can sign in. Groups: Design.");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("ldap-test");

        browser.click("Save");
        browser.awaitNotice("People can now sign in");
        assertThat(browser.consoleWarnings()).isEmpty();
    }

    private static void findExistingAccount(AdminBrowser browser) {
        browser.click("Find people");
        browser.await("the dialog", () -> !browser.driver.findElements(By.name("names")).isEmpty());
        browser.screenshot("ldap-find");
        browser.click("Find");
        browser.awaitText("bob");
    }

    private static void signIn(AdminBrowser browser, TestNode node) {
        browser.driver.manage().deleteAllCookies();
        browser.open(node.uri("/account/"));
        type(browser, "name", "ada");
        type(browser, "password", Slapd.PASSWORD);
        browser.click("Sign in");
        browser.await("the session", () -> browser.driver.findElements(By.name("password")).isEmpty());
        browser.open(node.uri("/drive/"));
        browser.await("the folder of the group", () -> browser.find("body").getText().contains("Design"));
    }

    private static void type(AdminBrowser browser, String field, String text) {
        browser.find("[name=" + field + "]").clear();
        browser.find("[name=" + field + "]").sendKeys(text);
    }
}
