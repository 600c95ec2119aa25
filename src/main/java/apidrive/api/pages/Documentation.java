package apidrive.api.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** The site below {@code /docs/}: the Markdown files of {@code src/site/markdown} and {@code ops}, with pictures. */
final class Documentation {
    private static final Pattern PAGE_PATH = Pattern.compile("/docs/((?:[\\w-]+/)*+[\\w-]+)\\.html");
    private static final Pattern PICTURE_PATH = Pattern.compile("/docs/(images/[\\w-]+\\.(?:png|svg))");
    private static final String PAGES = "src/site/markdown/";
    private static final String OPS = "ops/";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer CONTENT = HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true)
            .attributeProviderFactory(_ -> Documentation::makeScrollable).build();
    private static final HtmlRenderer MENU = HtmlRenderer.builder().build();

    /** The page's path below {@code /docs/} without a suffix, such as {@code start/try}. */
    private final String name;
    /** The URL of {@code /docs/}, relative to the page. */
    private final String docs;

    private Documentation(String name) {
        this.name = name;
        this.docs = "./" + "../".repeat(name.split("/").length - 1);
    }

    /** Returns the page or picture at a path such as {@code /docs/start/try.html}; empty if there is none. */
    static Optional<byte[]> read(String path) {
        Matcher picture = PICTURE_PATH.matcher(path);
        return picture.matches() ? resource(picture.group(1)) : render(path).map(html -> html.getBytes(UTF_8));
    }

    /** Returns the HTML for a path such as {@code /docs/start/try.html}; empty if there is no such page. */
    static Optional<String> render(String path) {
        Matcher page = PAGE_PATH.matcher(path);
        return page.matches() ? text(page.group(1) + ".md").map(new Documentation(page.group(1))::frame)
                : Optional.empty();
    }

    /** Renders the page into the frame that all pages have. */
    private String frame(String markdown) {
        Map<String, String> values = Map.of("docs", docs, "name", name,
                "title", markdown.lines().findFirst().orElseThrow().replace("# ", ""),
                "content", CONTENT.render(parse(markdown, name.startsWith(OPS) ? name : PAGES + name)),
                "menu", menu());
        return PLACEHOLDER.matcher(text("page.html").orElseThrow())
                .replaceAll(placeholder -> Matcher.quoteReplacement(values.get(placeholder.group(1))));
    }

    /** The menu has the sections of the index. */
    private String menu() {
        return Arrays.stream(text("index.md").orElseThrow().split("\n## ")).skip(1).map(this::menuSection)
                .collect(Collectors.joining());
    }

    /** Renders the headings and links of a section, which is open if this page is in it. */
    private String menuSection(String markdown) {
        String links = MENU.render(parse(markdown.lines().filter(line -> line.matches("(###|-) .*"))
                .collect(Collectors.joining("\n")), PAGES));
        String current = "href=\"" + docs + name + ".html\"";
        String title = markdown.lines().findFirst().orElseThrow();
        return "<details%s><summary>%s</summary>%s</details>".formatted(links.contains(current) ? " open" : "",
                title, links.replace(current, current + " aria-current=\"page\""));
    }

    /**
     * Parses Markdown, and points its links to the rendered pages.
     *
     * @param source the path in the source tree to which the links are relative
     */
    private Node parse(String markdown, String source) {
        Node document = PARSER.parse(markdown);
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                URI destination = URI.create(link.getDestination());
                if (!destination.isAbsolute() && !destination.getPath().isEmpty()) {
                    pointTo(URI.create(source).resolve(destination), link);
                }
            }
        });
        return document;
    }

    /** Points a link to a page. A link to another file of the source tree becomes plain text. */
    private void pointTo(URI target, Link link) {
        String file = target.getPath();
        if (file.endsWith(".md") && (file.startsWith(PAGES) || file.startsWith(OPS))) {
            String fragment = target.getFragment() == null ? "" : "#" + target.getFragment();
            link.setDestination(docs + file.replace(PAGES, "").replace(".md", ".html") + fragment);
            return;
        }
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        link.unlink();
    }

    /** Wide tables and code scroll sideways, which must also work by keyboard (WCAG 2.1.1). */
    private static void makeScrollable(Node node, String tag, Map<String, String> attributes) {
        if (tag.equals("pre") || tag.equals("table")) {
            attributes.put("tabindex", "0");
        }
    }

    private static Optional<String> text(String file) {
        return resource(file).map(bytes -> new String(bytes, UTF_8));
    }

    private static Optional<byte[]> resource(String file) {
        try (InputStream in = OwnResources.open("apidrive/docs/" + file)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
