package apidrive;

import static com.google.common.base.Strings.isNullOrEmpty;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Test;

/** The Markdown files as a code host shows them: their links lead somewhere, and the guides are short. */
class DocumentationTest {
    private static final Path PAGES = Path.of("src/site/markdown");
    private static final int MAX_WORDS_OF_A_GUIDE = 900;
    private static final int MAX_WORDS_OF_ALL_GUIDES = 30_000;
    private static final int MAX_LINES_OF_A_RELEASE = 25;
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"(?!https?:)([^\"#]*)#?([^\"]*)\"");
    /** A page as the product or a script names it, such as {@code docs/use/trash.html#empty-it}. */
    private static final Pattern MENTION =
            Pattern.compile("(?:docs|site/markdown)/([\\w/-]+)\\.(?:html|md)(?:#([\\w-]+))?");
    private static final HtmlRenderer RENDERER =
            HtmlRenderer.builder().extensions(List.of(HeadingAnchorExtension.create())).build();

    @Test
    void links_lead_to_files_and_headings_that_exist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : allMarkdown()) {
            for (MatchResult link : LINK.matcher(html(page)).results().toList()) {
                if (!exists(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)), link.group(2))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void the_product_and_the_scripts_name_pages_that_exist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : files("", Path.of("webapp"), Path.of("src/main"), Path.of("ops"))) {
            for (MatchResult page : MENTION.matcher(Files.readString(file, ISO_8859_1)).results().toList()) {
                if (!exists(PAGES.resolve(page.group(1) + ".md"), page.group(2))) {
                    broken.add(file + ": " + page.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void the_index_links_to_every_page() throws IOException {
        Path index = PAGES.resolve("index.md");

        assertThat(Files.readString(index)).contains(files(".md", PAGES).stream().filter(page -> !page.equals(index))
                .map(page -> "](" + PAGES.relativize(page) + ")").toList());
    }

    @Test
    void no_guide_has_more_than_900_words() throws IOException {
        assertThat(sections("start", "use", "administer", "operate")).isNotEmpty().allSatisfy(page ->
                assertThat(Files.readString(page).split("\\s+").length).as("words of %s", page)
                        .isLessThanOrEqualTo(MAX_WORDS_OF_A_GUIDE));
    }

    @Test
    void the_guides_together_have_at_most_30_000_words() throws IOException {
        int words = 0;
        for (Path page : sections("start", "use", "administer", "operate")) {
            words += Files.readString(page).split("\\s+").length;
        }
        assertThat(words).isLessThanOrEqualTo(MAX_WORDS_OF_ALL_GUIDES);
    }

    @Test
    void each_page_for_people_has_a_screenshot() throws IOException {
        assertThat(sections("start", "use", "administer")).isNotEmpty()
                .allSatisfy(page -> assertThat(page).content().containsPattern("!\\[[^]]+]\\(\\S+\\.png\\)"));
    }

    @Test
    void the_changelog_has_at_most_25_lines_for_a_release() throws IOException {
        assertThat(Files.readString(Path.of("CHANGELOG.md")).split("\n## ")).allSatisfy(
                release -> assertThat(release.lines()).hasSizeLessThanOrEqualTo(MAX_LINES_OF_A_RELEASE));
    }

    @Test
    void the_classes_that_the_architecture_names_exist() throws IOException {
        String page = Files.readString(Path.of("ARCHITECTURE.md"));

        assertThat(Pattern.compile("`([a-z.]+\\.[A-Z]\\w+)`").matcher(page).results()
                .map(name -> Path.of("src/main/java/apidrive", name.group(1).replace('.', '/') + ".java")))
                .isNotEmpty().allSatisfy(file -> assertThat(file).exists());
    }

    /** Whether the file exists, and has a heading with this anchor. The anchor may be null or empty. */
    private static boolean exists(Path file, String anchor) throws IOException {
        return Files.exists(file) && (isNullOrEmpty(anchor) || html(file).contains("id=\"" + anchor + '"'));
    }

    private static String html(Path page) throws IOException {
        return RENDERER.render(Parser.builder().build().parse(Files.readString(page)));
    }

    private static List<Path> allMarkdown() throws IOException {
        try (Stream<Path> top = Files.list(Path.of("."))) {
            return Stream.concat(top.filter(file -> file.toString().endsWith(".md")),
                    files(".md", PAGES, Path.of("ops")).stream()).toList();
        }
    }

    private static List<Path> sections(String... names) throws IOException {
        return files(".md", Stream.of(names).map(PAGES::resolve).toArray(Path[]::new));
    }

    private static List<Path> files(String suffix, Path... folders) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                        .forEach(found::add);
            }
        }
        return found;
    }
}
