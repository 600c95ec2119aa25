package apidrive.api.pages;

import static apidrive.testing.TestAdmin.adminSession;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.logging.LogType;

/** The list "Your uploads" of the start page, which the browser remembers. */
class UploadListIT extends PageFixture {
    private static final String ROWS = "#upload-rows li";
    private static final String VISIBLE_ROWS = "return [...document.querySelectorAll('" + ROWS
            + "')].filter((row) => {"
            + "const { top, bottom } = row.getBoundingClientRect(); return top >= 0 && bottom <= innerHeight; "
            + "}).length";

    @BeforeEach
    void withoutUploads() {
        browser.size(1440, 900);
        browser.open(node.uri("/"));
        browser.driver.executeScript("localStorage.clear()");
        browser.open(node.uri("/"));
    }

    @ParameterizedTest
    @CsvSource({"1440, 900", "390, 844"})
    void six_files_upload_in_rows_that_are_visible_without_scrolling(int width, int height) throws IOException {
        browser.size(width, height);
        Path[] files = new Path[6];
        for (int i = 0; i < files.length; i++) {
            files[i] = file("photo " + i + ".jpg", 1_000, width + i);
        }

        browser.choose("#share-input", files);

        assertThat(browser.driver.executeScript(VISIBLE_ROWS)).isEqualTo(6L);
        awaitUploads(6);
        assertThat(browser.driver.executeScript(VISIBLE_ROWS)).isEqualTo(6L);
        assertThat(browser.driver.executeScript("return scrollY")).isEqualTo(0L);
    }

    @Test
    void uploads_and_their_links_are_in_the_same_order_after_a_reload() throws IOException {
        browser.choose("#share-input", file("small.bin", 1_000, 1), file("large.bin", 5_000_000, 2));
        awaitUploads(2);
        List<String> links = links();

        browser.open(node.uri("/"));

        assertThat(links()).isEqualTo(links).hasSize(2);
        browser.open(URI.create(links.get(0)));
        assertThat(browser.find("#name").getText()).isEqualTo("small.bin");
    }

    @Test
    void several_uploads_get_one_link_and_odd_names_a_warning() throws IOException {
        browser.choose("#share-input", Files.writeString(folder.resolve("when?.txt"), "at noon"),
                Files.writeString(folder.resolve("where.txt"), "at the lake"));
        browser.awaitText("2 files uploaded");
        assertThat(browser.row()).contains("Windows cannot store");
        browser.screenshot("uploads-several");
        browser.driver.setPermission("clipboard-read", "granted");
        browser.click("Copy as one link");
        browser.awaitText("Copied");

        browser.open(URI.create((String) browser.driver.executeScript("return navigator.clipboard.readText()")));

        browser.assertFitsAndIsAccessible("view-several");
        browser.click("Download all");
        assertThat(browser.download("when_.txt")).hasContent("at noon");
        assertThat(browser.download("where.txt")).hasContent("at the lake");
        browser.click("View: when?.txt");
        browser.awaitText("at noon");
        browser.click("Next file");
        browser.awaitText("at the lake");
    }

    @Test
    void the_chosen_end_date_is_sent_and_shown_after_a_reload() throws IOException {
        browser.recordRequests();
        browser.clickOn("#days [value='7']");
        browser.choose("#share-input", file("week.bin", 1_000, 6));
        awaitUploads(1);

        browser.open(node.uri("/"));

        assertThat(browser.row()).containsPattern("until \\d+ [A-Z]");
        browser.screenshot("uploads-end-date");
        String lifetime = "lifetime " + Base64.getEncoder().encodeToString("P7D".getBytes(UTF_8));
        assertThat(browser.driver.manage().logs().get(LogType.PERFORMANCE))
                .anyMatch(entry -> entry.getMessage().contains(lifetime));
    }

    @Test
    void an_upload_that_is_removed_from_the_list_stays_on_the_server() throws Exception {
        browser.choose("#share-input", file("removed.bin", 1_000, 3));
        awaitUploads(1);
        String link = browser.link("removed.bin");

        browser.press("Delete");
        browser.click("Keep file, remove from list");

        browser.await("an empty list", () -> browser.driver.findElements(By.cssSelector(ROWS)).isEmpty());
        browser.open(node.uri("/"));
        assertThat(browser.driver.findElements(By.cssSelector(ROWS))).isEmpty();
        assertThat(status("HEAD", link)).isEqualTo(200);
    }

    @Test
    void an_upload_that_is_deleted_is_gone_from_the_server() throws Exception {
        browser.choose("#share-input", file("deleted.bin", 1_000, 4));
        awaitUploads(1);
        String link = browser.link("deleted.bin");

        browser.press("Delete");
        browser.screenshot("uploads-delete");
        browser.click("Cancel");
        assertThat(status("HEAD", link)).as("after Cancel").isEqualTo(200);
        browser.press("Delete");
        browser.click("Delete");

        browser.await("an empty list", () -> browser.driver.findElements(By.cssSelector(ROWS)).isEmpty());
        awaitDeletion(link);
    }

    @Test
    void a_file_that_was_deleted_elsewhere_has_no_link() throws Exception {
        browser.choose("#share-input", file("gone.bin", 1_000, 5));
        awaitUploads(1);
        assertThat(status("DELETE", browser.link("gone.bin"))).as("without the browser's secret").isEqualTo(403);
        adminSession(node).delete("objects/" + URI.create(browser.link("gone.bin")).getFragment());
        awaitDeletion(browser.link("gone.bin"));

        browser.open(node.uri("/"));

        browser.awaitState("gone");
        assertThat(links()).isEmpty();
        browser.press("Remove from list");
        assertThat(browser.driver.findElements(By.cssSelector(ROWS))).isEmpty();
    }

    private static void awaitUploads(int count) {
        browser.await(count + " uploads", () -> links().size() == count);
    }

    private static List<String> links() {
        return browser.driver.findElements(By.cssSelector(ROWS + " a[href]")).stream()
                .map(link -> link.getDomProperty("href")).toList();
    }

    /** The server answers a deletion first and frees the file a second or two later. */
    private static void awaitDeletion(String link) {
        await().until(() -> status("HEAD", link) == 404);
    }

    /** The status of a request for the file that the link leads to. */
    private static int status(String method, String link) {
        URI file = node.uri("/api/drive/object/" + URI.create(link).getFragment());
        return TestClient.of(file).call(method, "", null).status();
    }
}
