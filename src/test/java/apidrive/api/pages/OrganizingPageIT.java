package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.api.pages.samples.SampleFiles;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The grid, dragging, favourites and sizes of folders on the Files page, and its manifest for home screens. */
class OrganizingPageIT extends DrivePageFixture {
    @Test
    void a_folder_of_pictures_is_a_grid_until_the_list_is_chosen() throws IOException {
        byte[] picture = SampleFiles.picture();
        IntStream.rangeClosed(1, 6).forEach(number -> mara.put(FILES + "Photos/" + number + ".png", picture).is(201));
        browser.driver.get("about:blank");  // no message of another test covers a tile
        open("Photos", "Drafts/a.txt", "route.txt");
        awaitScript("[...document.querySelectorAll('.is-grid img')].filter((one) => one.naturalWidth === 320)"
                + ".length === 6");

        link("Drafts").sendKeys(Keys.DOWN);
        pressWith(Keys.SHIFT, Keys.LEFT);
        browser.awaitText("2 selected");
        assertThat(browser.driver.switchTo().activeElement().getText()).as("in five columns").isEqualTo("4.png");
        browser.assertFitsAndIsAccessible("drive-grid");
        press(Keys.ESCAPE);

        browser.click("Show as list: Photos");
        browser.driver.navigate().refresh();
        browser.click("Show as grid: Photos");
        act("1.png", "Details and versions");
        awaitScript("document.getElementById('file-rows').style.getPropertyValue('--columns') === '3'");
        browser.screenshot("drive-grid-details");
    }

    @Test
    void a_long_grid_draws_only_what_is_near_the_screen() {
        open("Long", IntStream.rangeClosed(1, 100).mapToObj(number -> number + ".txt").toArray(String[]::new));
        browser.click("Show as grid: Long");

        link("1.txt").sendKeys(Keys.END);

        browser.await("the last tiles", () -> names().contains("99.txt"));
        assertThat(names()).endsWith("100.txt").doesNotContain("2.txt");
        browser.click("Show as list: Long");
    }

    @Test
    void selected_files_are_dragged_onto_a_folder_and_come_back_by_undo() {
        open("Desk", "Done/old.txt", "a.txt", "b.txt", "c.txt");
        browser.click("Select: a.txt");
        browser.click("Select: b.txt");

        drag("a.txt", "Done");

        awaitNames("Done", "c.txt");
        assertThat(mara.read(FILES + "Desk/Done/b.txt")).isEqualTo("text of b.txt");
        browser.click("Undo");
        awaitNames("Done", "a.txt", "b.txt", "c.txt");
    }

    @Test
    void a_breadcrumb_takes_a_file_at_once_and_another_space_asks_first() {
        open("Shelf", "Box/a.txt", "Box/b.txt", "Box/c.txt");
        browser.click("Box");
        drag("a.txt", "c.txt");  // a file is no target
        drag("a.txt", "Shelf");
        awaitNames("b.txt", "c.txt");

        drag("b.txt", "Public files");
        browser.awaitText("Everyone can open");
        browser.screenshot("drive-drag-warning");
        browser.click("Cancel");
        drag("b.txt", "family");
        browser.click("Move");

        awaitNames("c.txt");
        mara.get(FILES + "Shelf/a.txt").is(200);
        mara.get(TestFiles.FILES + "family/b.txt").is(200);
    }

    @Test
    void favourites_have_a_star_and_a_view_of_their_own() {
        open("Stars", "Plans/a.txt", "b.txt", "c.txt");
        for (String name : List.of("Plans", "b.txt")) {
            act(name, "Add to favourites");
            browser.awaitElement(By.cssSelector("[title='" + name + "'] + [aria-label=Favourite]"));
        }

        browser.click("Favourites");
        awaitNames("Plans", "b.txt");
        browser.assertFitsAndIsAccessible("drive-favourites");
        act("Plans", "Remove from favourites");
        awaitNames("b.txt");
    }

    @Test
    void folders_show_and_sort_by_the_size_of_their_contents() {
        mara.write(FILES + "Sizes/b/deep/large.txt", "x".repeat(2_400));
        open("Sizes", "a/1.txt", "b/1.txt");

        browser.click("Size");
        awaitNames("b", "a");
        browser.click("Name");
        act("b", "Details");

        assertThat(browser.awaitElement(By.cssSelector("#panel dl")).getText()).contains("2.4", "2 files");
        assertThat(browser.find("#file-rows").getText()).contains("2.4");
    }

    @Test
    void the_browser_reads_the_manifest_for_the_home_screen() throws IOException {
        Map<String, Object> found = browser.driver.executeCdpCommand("Page.getAppManifest", Map.of());

        assertThat((List<?>) found.get("errors")).isEmpty();
        Map<?, ?> manifest = (Map<?, ?>) found.get("manifest");
        assertThat(manifest.get("startUrl")).isEqualTo(node.uri("/drive/").toString());
        assertThat(manifest.get("scope")).isEqualTo(node.uri("/").toString());
        Reply icon = TestClient.of(node).get("/drive/app/icon-512.png");
        assertThat(Pictures.read(icon.bytes()).getWidth()).isEqualTo(512);
    }

    private static WebElement link(String text) {
        return browser.awaitElement(By.linkText(text));
    }

    /** The browser needs one move to begin a drag, and one to enter the target. */
    private static void drag(String name, String target) {
        new Actions(browser.driver).clickAndHold(link(name)).moveByOffset(10, 0).moveToElement(link(target))
                .moveByOffset(1, 0).release().perform();
    }
}
