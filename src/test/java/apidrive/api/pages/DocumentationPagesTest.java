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
    void all_urls_are_relative_and_so_work_under_a_context_path() {
        assertThat(Documentation.render("/docs/index.html").orElseThrow()).contains("action=\"./index.html\"")
                .doesNotContainPattern("(href|src|action)=\"[^.#]");
        assertThat(Documentation.render("/docs/ops/backup/README.html").orElseThrow())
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
