package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

class DocumentationPagesTest {
    private static final Pattern LINK = Pattern.compile("<a href=\"([.#][^\"]*)\"");

    @Test
    void every_link_leads_to_a_page_and_a_heading() {
        Map<String, String> pages = new HashMap<>();
        follow(URI.create("/docs/index.html"), pages);

        assertThat(pages).containsKeys("/docs/start/debian.html", "/docs/ops/bench/RESULTS.html");
        assertThat(pages.get("/docs/reference/settings.html")).contains("<table", "<title>Settings");
    }

    @Test
    void the_menu_opens_only_the_section_of_the_page() {
        assertThat(Documentation.render("/docs/use/trash.html").orElseThrow())
                .contains("<details open><summary>Use</summary>", "use/trash.html\" aria-current")
                .containsOnlyOnce("<details open>");
    }

    @Test
    void a_link_to_a_source_file_becomes_text() {
        assertThat(Documentation.render("/docs/start/tomcat.html").orElseThrow()).contains("<code>context.xml</code>")
                .doesNotContain("tomcat/context.xml\"");
    }

    @Test
    void serves_screenshots_and_diagrams() {
        assertThat(Stream.of("/docs/images/use-files.png", "/docs/images/layers.svg"))
                .allSatisfy(path -> assertThat(Documentation.read(path)).isPresent());
    }

    @Test
    void renders_nothing_outside_the_documentation() {
        assertThat(Stream.of("/docs/page.html", "/docs/../docs/index.html", "/docs/index.md", "/docs//index.html",
                "/docs/images/../index.md", "/docs/images/none.png", "/docs/" + "a/".repeat(4_000) + "b.html")
                .flatMap(path -> Documentation.read(path).stream())).isEmpty();
    }

    @Test
    void all_urls_are_relative_and_so_work_under_a_context_path() {
        assertThat(Documentation.render("/docs/index.html").orElseThrow()).contains("action=\"./index.html\"")
                .doesNotContainPattern("(href|src|action)=\"[^.#]");
        assertThat(Documentation.render("/docs/ops/bench/RESULTS.html").orElseThrow())
                .contains("action=\"./../../index.html\"");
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
