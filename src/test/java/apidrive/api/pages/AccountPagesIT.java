package apidrive.api.pages;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.linkToken;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.DocumentedCommands;
import apidrive.api.s3.TestS3;
import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** The pages for accounts, people and links in a real browser, on a node that is closed to the public. */
class AccountPagesIT extends OwnNodePageFixture {
    private static final String PASSWORD = "blue heron at dawn";
    private static final String MARKUP = "<img src=x> #1?.txt";

    private static String mara;

    @BeforeAll
    static void start() {
        String port = Integer.toString(Ports.next());
        node = TestNode.start(Map.of("port", port, "url", "http://127.0.0.1:" + port,
                "public-access", "none", "registration", "true"));
        mara = register("mara");
        for (String path : List.of("Plans/2027/%3Cimg%20src=x%3E%20%231%3F.txt", "Inbox/offer.txt", "Team/list.txt")) {
            assertThat(call(mara, "PUT", "files/mara/" + path, "by Mara").status()).isEqualTo(201);
        }
    }

    @BeforeEach
    void forgetSession() {
        browser.size(1280, 900);
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    @Test
    void an_internal_link_leads_to_its_file_after_the_sign_in() {
        TestClient ida = TestAccounts.invite(administrator(node), "ida");
        ida.write(TestFiles.FILES + "ida/Notes/linked.txt", "text");

        open("/index.php/f/" + ida.get(TestFiles.FILES + "ida/Notes/linked.txt?info").one("Id"));
        browser.type("name", "ida", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);

        browser.awaitText("linked.txt");
    }

    @Test
    void the_owner_sees_an_unfinished_upload_and_discards_it() {
        String path = "backups/" + MARKUP;
        try (TestS3 s3 = TestS3.on(node, "sam")) {
            administrator(node).ok("PUT", "/api/admin/spaces/sam", "Quota", 1_000_000);
            s3.client().createBucket(request -> request.bucket("backups"));
            String id = s3.client().createMultipartUpload(start -> start.bucket("backups").key(MARKUP)).uploadId();
            s3.client().uploadPart(part -> part.bucket("backups").key(MARKUP).uploadId(id).partNumber(1),
                    RequestBody.fromBytes(new byte[250_000]));
        }
        open("/account/#storage");
        browser.type("name", "sam", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("Unfinished uploads 250");
        browser.assertFitsAndIsAccessible("account-unfinished-uploads");

        browser.click("Discard: " + path);
        browser.click("Discard upload");

        browser.awaitText("0 B of 1");
    }

    @Test
    void the_first_administrator_creates_an_account_and_manages_people() {
        open("/admin/#" + linkToken(node));
        browser.click("Create your account");
        browser.type("name", "ada", Keys.ENTER);
        browser.type("password", PASSWORD, Keys.ENTER);
        browser.awaitText("My files");
        assertThat(browser.driver.getCurrentUrl()).doesNotContain("apidrive_");
        TestAccounts.administrator(node).ok("PUT", "/api/admin/policy", "DefaultQuota", null);  // for the other tests

        open("/admin/#people");
        browser.click("Invite a person");
        browser.type("name", "ben", Keys.ENTER);
        URI invitation = URI.create(browser.copyFieldValue());
        browser.click("Done");
        browser.awaitText("Invited");
        browser.click("New group");
        browser.type("displayName", "family", Keys.ENTER);
        browser.pick("person", "be", "ben");
        browser.type("role", "Manager");
        browser.click("Add");
        browser.awaitText("ben is a member now");
        browser.click("Done");
        browser.click("Edit family");
        browser.type("quota", "2.5");
        browser.assertFitsAndIsAccessible("account-people");
        browser.click("Save");
        browser.awaitText("are saved");

        browser.clearLogsAndOpen(invitation);
        browser.type("password", PASSWORD, Keys.ENTER);
        browser.click("0 B used");
        browser.awaitText("0 B of 2.5 GB used");
        browser.assertFitsAndIsAccessible("account-storage");
        browser.click("Keep versions for…: family");
        browser.type("days", Keys.END, "0", Keys.ENTER);
        browser.awaitText("kept for 300 days");
        browser.clearLogsAndOpen(invitation);
        browser.awaitText("This link has ended");
        open("/admin/#people");
        browser.awaitText("only for administrators");
        browser.find("#account").sendKeys("ada", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.click("Edit ben");
        browser.type("disabled", Keys.SPACE);
        browser.click("Save");
        browser.awaitText("are saved");
        assertThat(call(null, "POST", "jwt", credentials("ben")).status()).isEqualTo(401);
    }

    @Test
    void a_new_account_makes_a_token_and_changes_its_password() {
        open("/account/#register");
        browser.type("name", "cleo", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.click("Your account");
        browser.click("Apps and keys");
        assertThat(browser.awaitElement(By.cssSelector("input[readonly]")).getDomProperty("value"))
                .isEqualTo(node.uri("/dav/").toString());
        browser.assertFitsAndIsAccessible("account-apps");
        browser.click("New token");
        browser.type("name", MARKUP, Keys.ENTER);
        String token = browser.copyFieldValue();
        browser.click("Done");
        browser.awaitText(MARKUP);
        assertThat(call(token, "GET", "account", null).status()).isEqualTo(200);
        browser.click("Delete: " + MARKUP);
        browser.click("Delete");
        browser.click("Account and password");
        assertThat(call(token, "GET", "account", null).status()).isEqualTo(401);

        browser.awaitText("This browser");
        browser.assertFitsAndIsAccessible("account-security");
        browser.click("Change password");
        browser.type("old", PASSWORD, Keys.TAB, PASSWORD + "!", Keys.ENTER);
        browser.awaitText("Your password is changed");
        browser.signOut();
        signIn("cleo");
        browser.awaitText("The name or the password is wrong");
        browser.assertFitsAndIsAccessible("account-sign-in");
        browser.type("password", "!", Keys.ENTER);
        browser.awaitText("My files");
    }

    @Test
    void the_pages_show_what_a_lifecycle_rule_has_deleted_and_let_the_owner_remove_it() {
        try (TestS3 s3 = TestS3.on(node, "lena")) {
            s3.client().createBucket(create -> create.bucket("logs"));
            s3.client().putObject(put -> put.bucket("logs").key("old.txt"), RequestBody.fromString("old"));
            LifecycleRule rule = LifecycleRule.builder().id("tidy").status("Enabled")
                    .filter(filter -> filter.and(both -> both.prefix("old").objectSizeLessThan(9L)))
                    .expiration(when -> when.date(Instant.EPOCH)).build();
            s3.client().putBucketLifecycleConfiguration(put -> put.bucket("logs")
                    .lifecycleConfiguration(configuration -> configuration.rules(rule)));
            Awaitility.await().until(() -> s3.client().listObjectsV2(list -> list.bucket("logs")).keyCount() == 0);
        }
        open("/account/#security-check");
        browser.type("name", "lena", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.tick("Lifecycle rules of lena/logs");
        browser.click("Remove selected");
        browser.click("Remove");
        browser.awaitText("Removed 1 of 1");

        browser.size(1280, 900);
        open("/drive/#files/lena/logs/");
        browser.click("Activity");

        browser.awaitText("The lifecycle rule “tidy”\nDeleted “old.txt”");
        browser.screenshot("drive-activity-lifecycle");
    }

    @Test
    void a_member_creates_the_key_of_a_group_and_closes_a_public_bucket() {
        try (TestS3 s3 = TestS3.on(node, "pia")) {
            TestClient admin = TestAccounts.administrator(node);
            admin.ok("POST", "/api/admin/accounts", "Name", "press", "IsGroup", true);
            admin.ok("PUT", "/api/admin/accounts/press/members/pia");
            s3.client().createBucket(create -> create.bucket("photos").acl("public-read"));
            TestClient.of(node).get("/s3/photos").is(200);
            open("/account/#apps");
            browser.type("name", "pia", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
            browser.click("New access key");
            browser.type("name", "Website", Keys.TAB, Keys.TAB, Keys.END);
            browser.click("Create access key");
            browser.click("Done");
            browser.awaitText("Read, change and delete: press");

            open("/drive/#files/pia/");
            browser.click("Actions: photos");
            browser.click("Rename");
            browser.awaitText("is closed to others");
            browser.click("Cancel");
            browser.click("Actions: photos");
            browser.click("Share");
            browser.awaitText("as far as the bucket");
            browser.assertFitsAndIsAccessible("share-bucket");
            browser.click("Close bucket: photos");
            browser.click("Close bucket");

            browser.await("a closed bucket", () -> TestClient.of(node).status("GET", "/s3/photos") == 403);
        }
    }

    /** Needs the AWS CLI, rclone, restic and MinIO's {@code mc}. */
    @Test
    void the_lines_for_a_new_key_work_as_they_are_pasted(@TempDir Path folder) throws Exception {
        String paul = register("paul");
        call(paul, "PUT", "files/paul/holidays/a.txt", "text");
        open("/account/#apps");
        browser.type("name", "paul", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.click("New access key");
        browser.type("name", "Laptop", Keys.ENTER);
        browser.awaitText("paste these lines");
        browser.clickOn("dialog details:nth-of-type(3) summary");
        browser.assertFitsAndIsAccessible("account-new-key");

        List<String> lines = browser.driver.findElements(By.cssSelector("dialog .commands span")).stream()
                .map(line -> line.getDomProperty("textContent")).toList();
        String out = DocumentedCommands.run(folder, """
                exec 2>&1
                unset "${!AWS_@}" "${!RESTIC_@}" "${!RCLONE_@}" "${!MC_@}"
                export HOME=$PWD XDG_CONFIG_HOME=$PWD XDG_CACHE_HOME=$PWD RESTIC_PASSWORD=secret MC_UPDATE=off""",
                String.join("\n", lines));

        assertThat(out).contains(" holidays\n", "-1 holidays", "created restic repository", "0B holidays/");
    }

    @Test
    void the_bucket_of_a_colleague_is_accepted_and_removed() {
        try (TestS3 colleague = TestS3.on(node, "collector")) {
            colleague.client().createBucket(create -> create.bucket("reports").acl("authenticated-read"));
        }
        register("reporter");
        open("/account/#apps");
        signIn("reporter");
        browser.click("Accept a bucket");
        browser.type("bucket", "report");
        browser.pick("owner", "coll", "collector");
        browser.click("Accept bucket");
        browser.awaitText("check both names");
        browser.assertFitsAndIsAccessible("account-accept-bucket");
        browser.type("bucket", "s");
        browser.click("Accept bucket");

        browser.awaitText("Belongs to collector");
        browser.assertFitsAndIsAccessible("account-accepted-buckets");
        browser.clickOn("[aria-label='Remove: reports']");
        browser.click("Remove bucket");
        browser.await("an empty list", () -> !browser.text().contains("Belongs to collector"));
    }

    @Test
    void an_app_password_is_limited_to_adding_in_a_folder() {
        String dana = register("dana");
        call(dana, "PUT", "files/dana/Backups/Laptop/old.txt", "old");
        open("/account/#apps");
        signIn("dana");
        browser.click("New app password");
        browser.type("name", "Nightly backup", Keys.TAB, Keys.TAB, Keys.DOWN);
        browser.type("folder", "Backups/Lap");
        browser.await("a suggestion", () -> browser.find("datalist [value='Backups/Laptop/']") != null);
        browser.clickOn("[name=access][value=add]");
        browser.click("Create app password");
        browser.awaitText("There is no folder");
        browser.type("folder", "top");
        browser.assertFitsAndIsAccessible("account-limit");
        browser.click("Create app password");
        browser.awaitText("it is not shown again");
        String password = browser.find("dialog .line:has(.primary) input").getDomProperty("value");
        browser.click("Done");

        browser.awaitText("Read and add: My files › Backups › Laptop");
        assertThat(call(password, "PUT", "files/dana/Backups/Laptop/new.txt", "new").status()).isEqualTo(201);
        assertThat(call(password, "PUT", "files/dana/Backups/Laptop/old.txt", "new").status()).isEqualTo(403);
        call(dana, "POST", "files/dana/Backups/?move=Archive/", null);
        browser.driver.navigate().refresh();
        browser.awaitText("its folder was renamed");
        browser.assertFitsAndIsAccessible("account-limit-list");
        browser.click("Storage");
        browser.awaitText("Files are stored as");
        assertThat(browser.text()).doesNotContain("Add storage", "Choose where files go");
        browser.screenshot("account-storage-not-allowed");
    }

    @Test
    void a_link_opens_a_folder_after_its_password() {
        URI link = link("'Path': 'Plans/', 'Password': '" + PASSWORD + "'");
        browser.clearLogsAndOpen(link);
        browser.type("password", PASSWORD + "x", Keys.ENTER);
        browser.awaitText("That is not the password");
        browser.type("password", Keys.BACK_SPACE, Keys.ENTER);
        browser.click("2027");
        browser.awaitText(MARKUP);
        browser.assertFitsAndIsAccessible("account-link-folder");
        browser.click(MARKUP);
        browser.awaitText("by Mara");
        browser.driver.get(link + "#%2E%2E/%2E%2E/api/drive/files/public/");
        browser.awaitText("This is no longer here");

        open("/drive/#shared");
        signIn("mara");
        browser.click("Actions: Plans");
        browser.click("Share");
        browser.click("Delete link: Plans");
        browser.click("Delete link");
        browser.click("Close: Share “Plans”");
        browser.clearLogsAndOpen(link);
        browser.awaitText("This link has ended");
    }

    @Test
    void opening_a_link_does_not_use_up_its_only_download() {
        browser.clearLogsAndOpen(link("'Path': 'Inbox/offer.txt', 'MaxDownloads': 1"));
        browser.awaitText("1 download left");
        browser.click("Download");
        assertThat(browser.download("offer.txt")).hasContent("by Mara");
        browser.click("Download");
        browser.awaitText("This link has ended");
    }

    @Test
    void a_link_collects_files_without_showing_the_folder() throws IOException {
        browser.clearLogsAndOpen(link("'Path': 'Inbox/', 'Rights': ['add']"));
        browser.choose("#share-input", Files.writeString(folder.resolve("reply #2.txt"), "by a guest"));
        browser.awaitState("done");

        assertThat(browser.text()).doesNotContain("offer.txt");
        assertThat(call(mara, "GET", "files/mara/Inbox/reply%20%232.txt", null).text()).isEqualTo("by a guest");
        browser.assertFitsAndIsAccessible("account-link-add");
    }

    @Test
    void a_shared_file_is_replaced_only_after_confirmation() throws IOException {
        browser.clearLogsAndOpen(link("'Path': 'Team/', 'Rights': ['read', 'add', 'change']"));
        browser.awaitText("list.txt");
        browser.choose("#share-input", Files.writeString(folder.resolve("list.txt"), "by Jonas"));
        browser.awaitText("already there");
        assertThat(call(mara, "GET", "files/mara/Team/list.txt", null).text()).isEqualTo("by Mara");
        browser.click("Replace");
        browser.awaitState("done");
        assertThat(call(mara, "GET", "files/mara/Team/list.txt", null).text()).isEqualTo("by Jonas");
    }

    @Test
    void a_link_takes_a_large_file_above_the_uploaders_own_quota() throws IOException {
        TestAccounts.invite(administrator(node), "tim");
        administrator(node).ok("PUT", "/api/admin/spaces/tim", "Quota", 1_000);
        call(mara, "PUT", "files/mara/Large/", null);
        URI link = link("'Path': 'Large/', 'Rights': ['see', 'add']");
        open("/account/");
        browser.type("name", "tim", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("My files");
        browser.clearLogsAndOpen(link);

        browser.choose("#share-input", Files.write(folder.resolve("large.bin"), new byte[4_500_000]));

        browser.awaitState("done");
        assertThat(browser.consoleWarnings()).anyMatch(complaint -> complaint.contains("status of 507"));
    }

    @Test
    void a_link_on_a_closed_node_takes_large_files_but_no_objects() throws IOException {
        call(mara, "PUT", "files/mara/Films/film.bin", "by Mara");
        URI link = link("'Path': 'Films/', 'Rights': ['see', 'add']");
        browser.clearLogsAndOpen(link);
        browser.choose("#share-input", Files.write(folder.resolve("film.bin"), new byte[4_500_000]));
        browser.click("Keep both");

        browser.awaitText("Added as “film (2).bin”");
        assertThat(call(mara, "GET", "files/mara/Films/film.bin", null).text()).isEqualTo("by Mara");
        assertThat(TestClient.of(node).status("PUT", link.getPath() + "/a?root=" + UUID.randomUUID())).isEqualTo(401);
    }

    @Test
    void a_private_drive_shows_files_only_after_a_sign_in() {
        String root = call(mara, "PUT", "object?name=closed.txt", "for members").document()
                .text("Root").orElseThrow();
        open("/");
        signIn("mara");
        browser.awaitText("My files");
        assertThat(browser.text()).doesNotContainIgnoringCase("public");

        forgetSession();
        open("/view/#" + root);
        browser.awaitText("Sign in to open this file");
        browser.clickOn("#sign-in");
        signIn("mara");
        browser.awaitText("for members");
    }

    @Test
    void a_person_refuses_connects_and_disconnects_an_application() {
        String id = expect(TestClient.of(node).bearer(mara), 201, "POST /oauth2/applications/",
                "name", MARKUP, "redirect_uris", node.uri("/docs/").toString()).get("client_id");
        String request = "/oauth2/authorize/?response_type=code&state=a/b&client_id=" + id;

        open(request);
        signIn("mara");
        browser.awaitText(MARKUP);
        browser.assertFitsAndIsAccessible("account-consent");
        browser.click("Cancel");
        browser.await("a refusal", () -> browser.driver.getCurrentUrl().endsWith("/?error=access_denied&state=a%2Fb"));
        open(request);
        browser.click("Allow");
        browser.await("a code", () -> browser.driver.getCurrentUrl().contains("/?code="));

        open("/account/#apps");
        browser.click("Delete: " + MARKUP);
        browser.click("Delete");
        browser.await("no connected app", () -> !browser.text().contains("Connected apps"));
    }

    @Test
    void consent_applies_only_to_the_displayed_redirect_uri() {
        TestClient developer = TestClient.of(node).bearer(mara);
        String id = expect(developer, 201, "POST /oauth2/applications/", "name", "Bank",
                "redirect_uris", "https.evil://bank.example/").get("client_id");
        open("/oauth2/authorize/?response_type=code&REDIRECT_URI=&client_id=" + id);
        signIn("mara");
        browser.awaitText("runs at https.evil");

        expect(developer, 200, "POST /oauth2/applications/" + id + "/update/", "redirect_uris",
                node.uri("/docs/").toString());
        browser.click("Allow");

        browser.awaitText("has not registered this address");
    }

    @Test
    void a_person_signs_in_to_connect_a_computer_and_disconnects_it_later() {
        TestAccounts.invite(administrator(node), "ilse");
        LoginFlow flow = LoginFlow.start(TestClient.of(node));
        browser.clearLogsAndOpen(flow.page());
        browser.type("name", "ilse", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.awaitText("ada-laptop (Linux)");
        browser.assertFitsAndIsAccessible("account-device-consent");
        flow.poll().is(404);

        browser.click("Connect");
        browser.awaitText("Your device is connected");
        TestClient app = flow.app().basic(flow.poll().one("appPassword"));
        browser.click("See your devices");
        browser.awaitText("Last contact just now");
        browser.assertFitsAndIsAccessible("account-devices");

        browser.click("Disconnect: ada-laptop (Linux)");
        browser.click("Disconnect");
        browser.await("no device", () -> !browser.text().contains("ada-laptop"));
        app.get("/ocs/v2.php/cloud/user").is(401);
    }

    @Test
    void a_phone_connects_by_the_qr_code_and_a_cancelled_code_ends() throws ReaderException {
        TestAccounts.invite(administrator(node), "noor");
        open("/account/#devices");
        browser.type("name", "noor", Keys.TAB, TestAccounts.PASSWORD, Keys.ENTER);
        browser.click("Show QR code");
        TestClient late = scanQrCode("noor");
        browser.click("Cancel");
        browser.await("the end of the code", () -> node.directory().number(
                "SELECT count(*) FROM directory.credential WHERE is_device AND used_at IS NULL") == 0);
        late.get("/ocs/v2.php/core/getapppassword-onetime").is(401);

        open("/account/#devices");
        browser.click("Show QR code");
        TestClient phone = scanQrCode("noor");
        browser.assertFitsAndIsAccessible("account-device-code");
        phone.get("/ocs/v2.php/core/getapppassword-onetime", "User-Agent", "Mozilla/5.0 (iOS) App/1").is(200);

        browser.awaitText("iOS app is connected");
    }

    /** Decodes the QR code that the page draws; returns a client that sends its secret. */
    private static TestClient scanQrCode(String account) throws ReaderException {
        String squares = browser.awaitElement(By.cssSelector(".qr path")).getDomAttribute("d");
        int margin = 4;
        int size = Integer.parseInt(browser.awaitElement(By.cssSelector(".qr svg")).getDomAttribute("viewBox")
                .split(" ")[2]);
        BitMatrix code = new BitMatrix(size - 2 * margin);
        Pattern.compile("M(\\d+) (\\d+)").matcher(squares).results().forEach(at ->
                code.set(Integer.parseInt(at.group(1)) - margin, Integer.parseInt(at.group(2)) - margin));
        String text = new Decoder().decode(code).getText();
        assertThat(text).startsWith("nc://onetime-login/user:" + account + "&password:")
                .endsWith("&server:" + node.uri(""));
        return TestClient.of(node).basic(text.split("&")[1].substring("password:".length()));
    }

    private static void open(String path) {
        browser.clearLogsAndOpen(node.uri(path));
    }

    private static void signIn(String name) {
        browser.type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
    }

    /** Creates an account and returns a JWT of it. */
    private static String register(String name) {
        call(null, "POST", "registration", credentials(name));
        return call(null, "POST", "jwt", credentials(name)).document().text("AccessToken").orElseThrow();
    }

    private static String credentials(String name) {
        return "{'Name': '%s', 'Password': '%s'}".formatted(name, PASSWORD);
    }

    private static URI link(String members) {
        Reply answer = call(mara, "POST", "shares", "{'Space': 'mara', " + members + "}");
        return URI.create(answer.document().text("Url").orElseThrow());
    }

    /** Calls the API; single quotes in the body stand for double ones. */
    private static Reply call(String token, String method, String route, String body) {
        byte[] bytes = body == null ? null : body.replace('\'', '"').getBytes(UTF_8);
        String[] headers = token == null ? new String[] {"Content-Type", "application/json"}
                : new String[] {"Content-Type", "application/json", "Authorization", "Bearer " + token};
        return TestClient.of(node).call(method, "/api/drive/" + route, bytes, headers);
    }
}
