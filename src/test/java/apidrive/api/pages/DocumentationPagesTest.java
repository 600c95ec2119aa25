package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentationPagesTest {
    private static final Pattern LINK = Pattern.compile("<a href=\"([.#][^\"]*)\"");

    @Test
    void every_link_leads_to_a_page_and_a_heading() {
        Map<String, String> pages = new HashMap<>();
        follow(URI.create("/docs/index.html"), pages);

        assertThat(pages).containsKeys("/docs/install.html", "/docs/ops/backup/README.html");
        assertThat(pages.get("/docs/settings.html")).contains("<table", "<title>Settings", "aria-current");
    }

    @Test
    void renders_nothing_outside_the_documentation() {
        assertThat(Stream.of("/docs/page.html", "/docs/../docs/index.html", "/docs/index.md", "/docs//index.html",
                "/docs/" + "a/".repeat(4_000) + "b.html").flatMap(path -> Documentation.render(path).stream()))
                .isEmpty();
    }

    @Test
    void the_search_covers_every_page_and_leads_to_headings_that_exist() {
        Map<String, String> pages = new HashMap<>();
        follow(URI.create("/docs/index.html"), pages);
        List<URI> found = Section.readAll().stream().map(section -> URI.create("/docs/" + section.url())).toList();

        found.forEach(url -> follow(url, pages));
        pages.remove("/docs/index.html");
        assertThat(found).extracting(URI::getPath).hasSameElementsAs(pages.keySet());
    }

    @ParameterizedTest
    @CsvSource({"How do I share a folder?, sharing.html", "webdav Windows, webdav.html#windows",
        "EXIT CODE, command-line.html#exit-codes", "APIDRIVE_HEAL_DELAY, settings.html"})
    void the_best_results_are_the_sections_about_the_words(String query, String url) {
        assertThat(DocumentationSearch.find(DocumentationSearch.stems(query)).stream().limit(3))
                .anyMatch(hit -> hit.section().url().startsWith(url));
    }

    @Test
    void a_result_has_page_heading_and_a_marked_passage() {
        assertThat(SearchPage.render("apidriveignore")).contains("1 result for", "Command line › Excluding files",
                "href=\"./command-line.html#excluding-files\"", "the file .<mark>apidriveignore</mark> at the top");
        assertThat(SearchPage.render("apidriveignore xylophone")).contains("Nothing was found");
    }

    @Test
    void all_urls_are_relative_and_so_work_under_a_context_path() {
        assertThat(SearchPage.render("share")).contains("action=\"./search.html\"")
                .doesNotContainPattern("(href|src|action)=\"[^.#]");
        assertThat(Documentation.render("/docs/ops/backup/README.html").orElseThrow())
                .contains("action=\"./../../search.html\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"><script>share", "{content}{menu} $1 \\", "(?[*", "", "token "})
    void a_query_is_only_text(String query) {
        String page = SearchPage.render(query.repeat(1_000));

        assertThat(page).doesNotContain("<script>").containsOnlyOnce("<h1>").hasSizeLessThan(50_000);
    }

    private static void follow(URI url, Map<String, String> pages) {
        boolean isNew = !pages.containsKey(url.getPath());
        String html = pages.computeIfAbsent(url.getPath(), path -> Documentation.render(path).orElseThrow());
        if (url.getFragment() != null) {
            assertThat(html.contains("id=\"" + url.getFragment() + '"')).as("%s exists", url).isTrue();
        }
        if (isNew) {
            LINK.matcher(html).results().forEach(link -> follow(url.resolve(link.group(1)), pages));
        }
    }
}
