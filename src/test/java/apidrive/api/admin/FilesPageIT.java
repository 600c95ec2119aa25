package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Files and objects in the admin pages of two nodes that share a directory. */
class FilesPageIT {
    private static final int MANY = 51;  // one more than a page has

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static TestNode other;
    private static AdminBrowser browser;
    private static Document cat;

    @BeforeAll
    static void start() throws Exception {
        browser = new AdminBrowser(folder);
        Path key = Files.writeString(folder.resolve("key"),
                "a key that the nodes of this test share, and long enough");
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(key));
        settings.put("restore-window", "P2D");
        node = TestNode.start(settings);
        other = node.startPeer(settings);
        browser.await("both nodes", () -> adminSession(node).get("network").document()
                .get("Members", Document.class).orElseThrow().number("Alive").orElseThrow() == 2);
        for (int i = 0; i < MANY; i++) {
            put("many/%02d.txt".formatted(i), "many " + i);
        }
        String root = put("Photos/A cat in the garden.jpg", "a cat".repeat(50_000)).text("Root").orElseThrow();
        cat = adminSession(node).get("objects/" + root).document();
        put("Photos/2026/snow.jpg", "snow");
        put("Photos/Invoice December.pdf", "an invoice".repeat(18_000));
        put("Photos/README", "read me");
    }

    @AfterAll
    static void stop() {
        browser.close();
        other.close();
        node.close();
    }

    @BeforeEach
    void signIn() {
        browser.colours("light");
        browser.signIn(node);
        browser.show("files");
    }

    @Test
    void shows_the_size_of_each_space_and_its_folders_page_by_page() {
        browser.await("the number of files", () -> browser.text()
                .contains("public\nFiles outside accounts\n" + (MANY + 4)));
        browser.follow("public");
        browser.awaitView("files");
        browser.follow("many");
        browser.await("a page", () -> browser.rows() == 50);
        browser.click("Next");
        browser.await("the last file", () -> browser.rows() == 1 && browser.text().contains("50.txt"));
        browser.driver.navigate().back();
        browser.await("the folder above", () -> browser.text().contains("Photos"));
    }

    @Test
    void deletes_a_folder_after_a_confirmation_and_frees_its_space_at_once() {
        put("doomed/a?b.txt", "to be deleted");
        String chunks = "SELECT count(*) FROM apidrive.object WHERE size = 13";
        browser.show("files/public/");
        browser.clickOn("[aria-label='Delete doomed']");
        browser.find("#confirm-input").sendKeys(Keys.ENTER);
        assertThat(browser.find("#confirm-yes").isEnabled()).isFalse();
        browser.find("#confirm-input").sendKeys("delete", Keys.ENTER);
        browser.awaitNotice("“doomed” is deleted");
        assertThat(browser.find("#view").getText()).doesNotContain("doomed");
        assertThat(node.database().number(chunks)).as("in case of a restored backup").isOne();

        browser.await("that its rows are deleted", () -> count("trash") == 0);
        browser.show("files");
        browser.click("Free it now");
        browser.find("#confirm-input").sendKeys("free", Keys.ENTER);
        browser.awaitNotice("is being freed");
        browser.await("that its bytes are deleted", () -> node.database().number(chunks) == 0);
    }

    @Test
    void another_node_shows_the_same_files() {
        browser.signIn(other);
        browser.show("files/public/Photos/");
        assertThat(browser.text()).contains("Invoice December.pdf");
    }

    @Test
    void another_node_lists_and_deletes_shares() {
        share(invite(administrator(node), "mara"), "mara/");
        browser.signIn(other);
        browser.show("shares");

        browser.clickOn("[aria-label='Delete link: mara']");
        browser.click("Delete link");

        browser.awaitText("Nothing is shared");
        assertThat(count("share")).isZero();
    }

    @Test
    void finds_an_object_by_its_root_and_hashes_and_shows_its_copies() {
        browser.signIn(other);
        browser.show("diagnostics/objects");
        for (String member : List.of("Root", "Sha1", "Sha256", "Sha512")) {
            search(text(member));
            browser.await(() -> "the object by its " + member + ", found: " + browser.text(), () -> browser.text()
                    .contains("Every chunk has 2 copies or more") && browser.text().contains(text("Sha512")));
            browser.show("diagnostics/objects");
        }
        search("nonsense");
        browser.await("the refusal", () -> !browser.notice().isEmpty());
    }

    @Test
    void says_until_when_an_object_is_kept() {
        Document object = send("/api/drive/object?lifetime=P7D", "for a week");
        String path = "objects/" + object.text("Root").orElseThrow();
        send("/api/drive/object?lifetime=P1D", "for a week");
        assertThat(adminSession(node).get(path).document().text("EndsAt").orElseThrow())
                .startsWith(object.text("EndsAt").orElseThrow().split("T")[0]);
        browser.show("diagnostics/" + path);
        browser.awaitText("or longer if");

        browser.show("diagnostics/objects/" + text("Root"));
        browser.awaitText("As long as a file");

        send("/api/drive/object", "for a week");
        browser.show("diagnostics/" + path);
        browser.awaitText("Until deleted");
        adminSession(node).delete(path);
    }

    @Test
    void blocks_and_deletes_an_object_after_its_root_was_typed() {
        Document object = send("/api/drive/object?name=a.txt", "an object without a path");
        String root = object.text("Root").orElseThrow();
        for (String action : List.of("Block", "Delete")) {
            browser.show("diagnostics/objects/" + root);
            browser.click(action);
            browser.find("#confirm-input").sendKeys("wrong");
            assertThat(browser.find("#confirm-yes").isEnabled()).isFalse();
            browser.find("#confirm-input").clear();
            browser.find("#confirm-input").sendKeys(root.substring(0, 8), Keys.ENTER);
            browser.awaitNotice(action.equals("Block") ? "a.txt is blocked" : "a.txt is deleted");
            adminSession(node).delete("blocks/" + root);
        }
        assertThat(count("object_pin WHERE root = '" + root + "'")).isZero();
    }

    @Test
    void counts_the_chunks_pinned_by_an_unreachable_directory() {
        String id = "c41f0c5e-6d1b-8f6e-";  // the prefix of its pins
        node.database().execute("INSERT INTO apidrive.unreachable_owner VALUES ('" + id
                + "0000-000000000000', 'epoch')");  // as the job writes it, which would otherwise add a second row
        node.database().execute("INSERT INTO apidrive.pin SELECT '" + id
                + "8000-000000000001', id FROM apidrive.chunk LIMIT 7");
        browser.show("servers");
        String pins = "SELECT count(*) FROM apidrive.pin WHERE pin::text LIKE '" + id + "%'";
        browser.await(() -> "the card, in: " + browser.text(),
                () -> browser.text().contains("Chunks are kept for another drive that does not answer")
                        && browser.text().contains(id.substring(0, 18))
                        && browser.text().contains(": " + node.database().number(pins) + " chunks"));
        browser.screenshot("admin-silent");
    }

    @Test
    void warns_of_a_database_without_fsync() {
        browser.show("overview");

        browser.awaitText("Turn on fsync and synchronous_commit");
    }

    @Test
    void warns_of_an_old_dump_until_a_new_one_is_stored() {
        browser.show("overview");
        browser.awaitText("The database was last saved");
        node.directory().execute("""
                UPDATE directory.dump_status
                   SET dumped_at = now() - interval '50 hours', changed_at = now() - interval '49 hours',
                       next_dump_at = now() - interval '49 hours';
                CREATE FUNCTION directory.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER fail BEFORE UPDATE ON directory.dump_status EXECUTE FUNCTION directory.fail()""");
        try {
            browser.awaitText("Changes of the last 2 days are in no dump");
            browser.screenshot("admin-old-dump");
            browser.click("Dump now");
        } finally {
            node.directory().execute("DROP FUNCTION directory.fail CASCADE");
        }

        browser.await("a new dump", () -> !browser.text().contains("in no dump"));
        TestClient admin = adminSession(node);
        browser.await("that the dump is not counted as an upload",
                () -> admin.get("storage").document().number("Uploads").orElseThrow() == 0);
    }

    @Test
    void is_accessible_and_fits_a_phone() {
        for (Screen screen : Screen.toCheck()) {
            browser.emulate(screen);
            for (String view : List.of("files", "files/public/Photos/", "diagnostics/objects",
                    "diagnostics/objects/" + text("Root"))) {
                browser.show(view);
                browser.await("numbers", () -> !browser.text().contains("…")
                        && (!view.contains("objects/") || browser.text().contains("Every chunk")));
                browser.screenshot("admin-" + view.replaceAll("/|(?<=objects/).*", "-") + screen);
                assertThat(browser.driver.executeScript("return document.documentElement.scrollWidth - innerWidth"))
                        .as("sideways scroll of " + view).isEqualTo(0L);
                assertThat(browser.violations()).as("%s on %s", view, screen).isEmpty();
            }
        }
        assertThat(browser.consoleWarnings()).isEmpty();
    }

    private static void search(String text) {
        WebElement field = browser.find("#view input[type=search]");
        field.clear();
        field.sendKeys(text, Keys.ENTER);
    }

    private static String text(String member) {
        return cat.text(member).orElseThrow();
    }

    private static Document put(String path, String content) {
        String url = "/api/drive/files/public/" + path.replace(" ", "%20").replace("?", "%3F");
        return send(url + "?ack=all", content);
    }

    private static long count(String table) {
        return node.database().number("SELECT count(*) FROM directory." + table);
    }

    private static Document send(String path, String content) {
        return TestClient.of(node).put(path, content, "Accept", Format.JSON_TYPE).is(201).document();
    }
}
