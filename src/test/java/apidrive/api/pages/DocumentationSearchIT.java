package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The search that the browser runs over the pages of the documentation. */
class DocumentationSearchIT extends PageFixture {
    @ParameterizedTest
    @CsvSource({"How do I share a folder?, use/share.html", "webdav Windows, use/network-drive.html#windows",
        "EXIT CODE, use/command-line.html#exit-codes", "APIDRIVE_HEAL_DELAY, reference/settings.html",
        "forgot password, use/password.html", "disk is full, operate/disk-space.html",
        "recover deleted file, use/trash.html", "add user, administer/invite.html",
        "storage full, use/free-space.html"})
    void the_best_results_are_the_sections_about_the_words(String query, String url) {
        assertThat(search(query).stream().limit(3)).map(link -> link.getDomProperty("href"))
                .anyMatch(href -> href.contains("/docs/" + url));
    }

    @Test
    void a_result_has_page_heading_and_a_marked_passage() {
        assertThat(search("apidriveignore")).map(WebElement::getText).contains("Use the command line › Exclude files");
        assertThat(browser.find(".results mark").getText()).isEqualTo("apidriveignore");
    }

    @Test
    void a_query_is_only_text_and_needs_all_its_words() {
        String query = "<b>apidriveignore (?[* xylophone";

        assertThat(search(query)).isEmpty();
        assertThat(browser.text()).contains("Nothing was found for “" + query + "”");
    }

    private static List<WebElement> search(String query) {
        browser.driver.get(node.uri("/docs/index.html") + "?q=" + URLEncoder.encode(query, UTF_8));
        browser.awaitText("for “" + query + "”");
        return browser.driver.findElements(By.cssSelector(".results a"));
    }
}
