package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders the Markdown files of {@code src/site/markdown} and {@code ops} as the pages below {@code /docs/}. */
final class Documentation {
    private static final Pattern PATH = Pattern.compile("/docs/((?:[\\w-]+/)*+[\\w-]+)\\.html");
    private static final String PAGES = "src/site/markdown/";
    private static final String OPS = "ops/";
    private static final Pattern RELATIVE_LINK = Pattern.compile("\\[([^]\\[]+)]\\(([\\w./-]+)(#[\\w-]+)?\\)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer PAGE = HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true)
            .attributeProviderFactory(context -> Documentation::makeScrollable).build();
    private static final HtmlRenderer MENU = HtmlRenderer.builder().build();

    private Documentation() {
    }

    /** Returns the HTML for a path such as {@code /docs/install.html}; empty if there is no such page. */
    static Optional<String> render(String path) {
        Matcher name = PATH.matcher(path);
        return name.matches() ? resource(name.group(1) + ".md").map(markdown -> page(name.group(1), markdown))
                : Optional.empty();
    }

    /** Renders a page into the frame that all pages have. */
    private static String page(String name, String markdown) {
        String docs = docs(name);
        String currentLink = "href=\"" + docs + name + ".html\"";
        Map<String, String> values = Map.of("docs", docs,
                "title", markdown.lines().findFirst().orElseThrow().replace("# ", ""),
                "content", PAGE.render(parse(markdown, source(name), docs)),
                "menu", menu(docs).replace(currentLink, currentLink + " aria-current=\"page\""));
        return PLACEHOLDER.matcher(resource("page.html").orElseThrow())
                .replaceAll(placeholder -> Matcher.quoteReplacement(values.get(placeholder.group(1))));
    }

    /** The URL of {@code /docs/}, relative to a page. */
    private static String docs(String name) {
        return "./" + "../".repeat(name.split("/").length - 1);
    }

    private static String source(String name) {
        return name.startsWith(OPS) ? name : PAGES + name;
    }

    /** The menu has the headings and links of the index, without their descriptions. */
    private static String menu(String docs) {
        String markdown = resource("index.md").orElseThrow().lines().filter(line -> line.matches("(##|-) .*"))
                .map(line -> line.replaceFirst("\\): .*", ")")).collect(Collectors.joining("\n"));
        return MENU.render(parse(markdown, PAGES, docs));
    }

    /**
     * Parses a page, and points its links to the rendered pages. Links to other source files become plain text.
     *
     * @param source path of the page in the source tree
     * @param docs   relative URL of {@code /docs/}
     */
    private static Node parse(String markdown, String source, String docs) {
        return PARSER.parse(RELATIVE_LINK.matcher(markdown).replaceAll(link -> {
            String target = URI.create(source).resolve(link.group(2)).getPath().replace(PAGES, "");
            boolean isPage = target.endsWith(".md") && resource(target).isPresent();
            return isPage ? "[$1](" + docs + target.replace(".md", ".html") + "$3)" : "$1";
        }));
    }

    /** Wide tables and code scroll sideways, which must also work by keyboard (WCAG 2.1.1). */
    private static void makeScrollable(Node node, String tag, Map<String, String> attributes) {
        if (tag.equals("pre") || tag.equals("table")) {
            attributes.put("tabindex", "0");
        }
    }

    private static Optional<String> resource(String name) {
        try (InputStream in = OwnResources.open("apidrive/docs/" + name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
