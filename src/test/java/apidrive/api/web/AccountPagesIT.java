package apidrive.api.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.Ports;
import apidrive.TestNode;
import apidrive.admin.AdminCaller;
import apidrive.api.account.Person;
import apidrive.api.cloudstrype.auth.FormClient;
import apidrive.api.object.Web;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The pages for accounts, people and links in a real browser, on a node that is closed to the public. */
class AccountPagesIT {
    private static final String PASSWORD = "blue heron at dawn";
    private static final String MARKUP = "<img src=x> #1?.txt";

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static PageBrowser browser;
    private static String mara;

    @BeforeAll
    static void start() {
        browser = new PageBrowser(folder);
        String port = Integer.toString(Ports.next());
        node = TestNode.start(Map.of("port", port, "url", "http://127.0.0.1:" + port,
                "public-access", "none", "registration", "true"));
        mara = register("mara");
        for (String path : List.of("Plans/2027/%3Cimg%20src=x%3E%20%231%3F.txt", "Inbox/offer.txt", "Team/list.txt")) {
            assertThat(call(mara, "PUT", "files/mara/" + path, "by Mara").statusCode()).isEqualTo(201);
        }
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (node != null) {
            node.close();
        }
    }

    @BeforeEach
    void forgetSession() {
        browser.size(1280, 900);
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    @AfterEach
    void noScriptFailed() {
        assertThat(browser.consoleWarnings())
                .allMatch(complaint -> complaint.contains("responded with a status of 4"));
    }

    @Test
    void the_first_administrator_creates_an_account_and_manages_people() {
        open("/admin/#" + new AdminCaller(node).linkToken());
        click("Create your account");
        type("name", "ada", Keys.ENTER);
        type("password", PASSWORD, Keys.ENTER);
        awaitText("My files");
        assertThat(browser.driver.getCurrentUrl()).doesNotContain("apidrive_");

        open("/admin/#people");
        click("Invite a person");
        type("name", "ben", Keys.ENTER);
        URI invitation = URI.create(copyFieldValue());
        click("Done");
        awaitText("Invited");
        click("New group");
        type("member:ben", Keys.SPACE);
        type("name", "family", Keys.ENTER);
        click("Edit family");
        type("quota", "2.5");
        assertFitsAndIsAccessible("people");
        click("Save");
        awaitText("are saved");

        browser.clearLogsAndOpen(invitation);
        type("password", PASSWORD, Keys.ENTER);
        awaitText("0 B of 2.5 GB used");
        assertFitsAndIsAccessible("storage");
        browser.clearLogsAndOpen(invitation);
        awaitText("This link has ended");
        open("/admin/#people");
        awaitText("only for administrators");
        browser.find("#account").sendKeys("ada", Keys.TAB, PASSWORD, Keys.ENTER);
        click("Edit ben");
        type("disabled", Keys.SPACE);
        click("Save");
        awaitText("are saved");
        assertThat(call(null, "POST", "jwt", credentials("ben")).statusCode()).isEqualTo(401);
    }

    @Test
    void a_new_account_makes_a_token_and_changes_its_password() {
        open("/account/#register");
        type("name", "cleo", Keys.TAB, PASSWORD, Keys.ENTER);
        click("Apps and keys");
        click("New token");
        type("name", MARKUP, Keys.ENTER);
        String token = copyFieldValue();
        click("Done");
        awaitText(MARKUP);
        assertThat(call(token, "GET", "account", null).statusCode()).isEqualTo(200);
        click("Delete: " + MARKUP);
        click("Delete");
        click("Security");
        assertThat(call(token, "GET", "account", null).statusCode()).isEqualTo(401);

        awaitText("This browser");
        assertFitsAndIsAccessible("security");
        click("Change password");
        type("old", PASSWORD, Keys.TAB, PASSWORD + "!", Keys.ENTER);
        click("Done");
        click("Sign out");
        signIn("cleo");
        awaitText("The name or the password is wrong");
        assertFitsAndIsAccessible("sign-in");
        type("password", "!", Keys.ENTER);
        awaitText("My files");
    }

    @Test
    void a_link_opens_a_folder_after_its_password() {
        share("Plans");
        type("password", PASSWORD, Keys.ENTER);
        URI link = URI.create(copyFieldValue());
        click("Create another link");
        assertFitsAndIsAccessible("share");

        forgetSession();
        browser.clearLogsAndOpen(link);
        type("password", PASSWORD + "x", Keys.ENTER);
        awaitText("That is not the password");
        type("password", Keys.BACK_SPACE, Keys.ENTER);
        click("2027");
        awaitText(MARKUP);
        assertFitsAndIsAccessible("link-folder");
        click(MARKUP);
        awaitText("by Mara");
        browser.driver.get(link + "#%2E%2E/%2E%2E/api/drive/files/public/");
        awaitText("This is no longer here");

        open("/account/#shared");
        signIn("mara");
        click("Delete link: Plans");
        click("Delete link");
        click("Storage");
        browser.clearLogsAndOpen(link);
        awaitText("This link has ended");
    }

    @Test
    void opening_a_link_does_not_use_up_its_only_download() {
        browser.clearLogsAndOpen(link("'Path': 'Inbox/offer.txt', 'MaxDownloads': 1"));
        awaitText("1 download left");
        click("Download");
        assertThat(browser.download("offer.txt")).hasContent("by Mara");
        click("Download");
        awaitText("This link has ended");
    }

    @Test
    void a_link_collects_files_without_showing_the_folder() throws IOException {
        browser.clearLogsAndOpen(link("'Path': 'Inbox/', 'Rights': ['add']"));
        browser.choose("#share-input", Files.writeString(folder.resolve("reply #2.txt"), "by a guest"));
        browser.awaitState("done");

        assertThat(text()).doesNotContain("offer.txt");
        assertThat(Web.text(call(mara, "GET", "files/mara/Inbox/reply%20%232.txt", null))).isEqualTo("by a guest");
        assertFitsAndIsAccessible("link-add");
    }

    @Test
    void a_shared_file_is_replaced_only_after_confirmation() throws IOException {
        register("jonas");
        share("Team");
        click("With people");
        browser.find("[value$=delete]").click();
        type("name", "jonas", Keys.ENTER);
        awaitText("can see, download, add, change and delete");

        forgetSession();
        open("/account/#received");
        signIn("jonas");
        click("Team");
        awaitText("list.txt");
        browser.choose("#share-input", Files.writeString(folder.resolve("list.txt"), "by Jonas"));
        awaitText("already there");
        assertThat(Web.text(call(mara, "GET", "files/mara/Team/list.txt", null))).isEqualTo("by Mara");
        browser.press("Replace");
        browser.awaitState("done");
        assertThat(Web.text(call(mara, "GET", "files/mara/Team/list.txt", null))).isEqualTo("by Jonas");
    }

    @Test
    void a_closed_node_uploads_and_shows_files_after_a_sign_in() throws IOException {
        Path file = Files.writeString(folder.resolve("closed.txt"), "for members");
        open("/");
        click("Sign in to upload");
        signIn("mara");
        awaitText("Any size.");
        assertThat(browser.get(browser.put(file), "closed (1).txt")).hasContent("for members");
        browser.choose("#share-input", file);
        browser.awaitState("done");

        forgetSession();
        browser.clearLogsAndOpen(URI.create(browser.link("closed.txt")));
        awaitText("Sign in to open this file");
        browser.find("#sign-in").click();
        signIn("mara");
        awaitText("for members");
    }

    @Test
    void cs_41_a_person_refuses_connects_and_disconnects_an_application() {
        String id = new FormClient(Person.stranger(node)).bearer(mara).expect(201, "POST /oauth2/applications/",
                "name", MARKUP, "redirect_uris", node.uri("/").toString()).get("client_id");
        String request = "/oauth2/authorize/?response_type=code&state=a/b&client_id=" + id;

        open(request);
        signIn("mara");
        awaitText(MARKUP);
        assertFitsAndIsAccessible("consent");
        click("Cancel");
        browser.await("a refusal", () -> browser.driver.getCurrentUrl().endsWith("/?error=access_denied&state=a%2Fb"));
        open(request);
        click("Allow");
        browser.await("a code", () -> browser.driver.getCurrentUrl().contains("/?code="));

        open("/account/#apps");
        click("Delete: " + MARKUP);
        click("Delete");
        browser.await("no connected app", () -> !text().contains("Connected apps"));
    }

    @Test
    void cs_41_consent_applies_only_to_the_displayed_redirect_uri() {
        FormClient developer = new FormClient(Person.stranger(node)).bearer(mara);
        String id = developer.expect(201, "POST /oauth2/applications/", "name", "Bank",
                "redirect_uris", "https.evil://bank.example/").get("client_id");
        open("/oauth2/authorize/?response_type=code&REDIRECT_URI=&client_id=" + id);
        signIn("mara");
        awaitText("runs at https.evil");

        developer.expect(200, "POST /oauth2/applications/" + id + "/update/", "redirect_uris",
                node.uri("/").toString());
        click("Allow");

        awaitText("has not registered this address");
    }

    /** Opens the share dialog for one of Mara's folders. */
    private static void share(String name) {
        open("/account/#shared");
        signIn("mara");
        click("Share a file or folder");
        click(name);
        click("Choose this folder");
    }

    private static void open(String path) {
        browser.clearLogsAndOpen(node.uri(path));
    }

    private static void signIn(String name) {
        type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
    }

    private static void type(String field, CharSequence... keys) {
        awaitElement(By.name(field)).sendKeys(keys);
    }

    /** Clicks the button or link with this text or label, as soon as no dialog covers it. */
    private static void click(String label) {
        awaitElement(By.xpath("(//a | //button)[normalize-space() = '%1$s' or @aria-label = '%1$s']".formatted(label)
                + "[ancestor::dialog[@open] or not(//dialog[@open])]")).click();
    }

    /** The link or secret that a dialog offers to copy. */
    private static String copyFieldValue() {
        return awaitElement(By.cssSelector("dialog input[readonly]")).getDomProperty("value");
    }

    private static WebElement awaitElement(By locator) {
        browser.await(() -> locator + " in: " + text(), () -> browser.driver.findElement(locator).isDisplayed());
        return browser.driver.findElement(locator);
    }

    private static void awaitText(String words) {
        browser.await(() -> words + " in: " + text(), () -> text().contains(words));
    }

    private static String text() {
        return (String) browser.driver.executeScript("return document.body?.innerText ?? ''");
    }

    /** Checks the page in dark colours on a small phone, and in light colours on a wide screen. */
    private static void assertFitsAndIsAccessible(String name) {
        for (int width : List.of(320, 1280)) {
            browser.size(width, 900);
            browser.colours(width == 320 ? "dark" : "light");
            browser.screenshot("account-" + name + "-" + width);
            assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                    .as("width of " + name).isEqualTo(width);
            assertThat(browser.violations()).as("%s at %d", name, width).isEmpty();
        }
    }

    /** Creates an account and returns a JWT of it. */
    private static String register(String name) {
        call(null, "POST", "registration", credentials(name));
        return Web.document(call(null, "POST", "jwt", credentials(name))).text("AccessToken").orElseThrow();
    }

    private static String credentials(String name) {
        return "{'Name': '%s', 'Password': '%s'}".formatted(name, PASSWORD);
    }

    private static URI link(String members) {
        HttpResponse<byte[]> answer = call(mara, "POST", "shares", "{'Space': 'mara', " + members + "}");
        return URI.create(Web.document(answer).text("Url").orElseThrow());
    }

    /** Calls the API; single quotes in the body stand for double ones. */
    private static HttpResponse<byte[]> call(String token, String method, String route, String body) {
        byte[] bytes = body == null ? null : body.replace('\'', '"').getBytes(UTF_8);
        String[] headers = token == null ? new String[] {"Content-Type", "application/json"}
                : new String[] {"Content-Type", "application/json", "Authorization", "Bearer " + token};
        return new Web(node).call(method, "/api/drive/" + route, bytes, headers);
    }
}
