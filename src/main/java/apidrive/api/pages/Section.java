package apidrive.api.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;

/**
 * A heading of the documentation with the text up to the next heading.
 *
 * @param url      relative to {@code /docs/}, with the heading's anchor
 * @param title    the first heading of the page
 * @param passages each paragraph, row of a table and block of code
 */
record Section(String url, Passage title, Passage heading, List<Passage> passages) {
    private static final String INDEX = "index";
    private static final Pattern PAGE_LINK = Pattern.compile("\\./([\\w/-]+)\\.html(#.*)?");

    /** Plain text, and its words for matching: in lower case, each after a space. */
    record Passage(String text, String words) {
        private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

        static Passage of(String text) {
            return new Passage(text.strip().replaceAll("\\s+", " "),
                    BETWEEN_WORDS.matcher(" " + LowerCase.of(text)).replaceAll(" "));
        }

        boolean hasWordThatBegins(String prefix) {
            return words.contains(" " + prefix);
        }
    }

    /** Reads all pages that links lead to from the index, in its order. The index itself only repeats their titles. */
    static List<Section> readAll() {
        List<String> names = new ArrayList<>(List.of(INDEX));
        List<Section> sections = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Node page = Documentation.parse(names.get(i));
            linkedPages(page).distinct().filter(name -> !names.contains(name)).forEach(names::add);
            if (i > 0) {
                sections.addAll(split(names.get(i), page));
            }
        }
        return List.copyOf(sections);
    }

    boolean isStartOfPage() {
        return heading.equals(title);
    }

    private static List<Section> split(String name, Node page) {
        IdGenerator anchors = IdGenerator.builder().build();
        Passage title = Passage.of(text(page.getFirstChild()));
        List<Section> sections = new ArrayList<>();
        children(page).forEach(block -> {
            if (block instanceof Heading) {
                Passage heading = Passage.of(text(block));
                String url = name + ".html#" + anchors.generateId(heading.text());
                sections.add(new Section(url, title, heading, new ArrayList<>()));
            } else {
                passages(block).forEach(sections.get(sections.size() - 1).passages::add);
            }
        });
        return sections;
    }

    private static Stream<String> linkedPages(Node node) {
        if (node instanceof Link link) {
            return Stream.of(PAGE_LINK.matcher(link.getDestination())).filter(Matcher::matches)
                    .map(page -> page.group(1));
        }
        return children(node).flatMap(Section::linkedPages);
    }

    private static Stream<Passage> passages(Node node) {
        if (node instanceof Paragraph || node instanceof TableRow || node instanceof FencedCodeBlock
                || node instanceof IndentedCodeBlock) {
            return Stream.of(Passage.of(text(node)));
        }
        return node instanceof TableHead ? Stream.empty() : children(node).flatMap(Section::passages);
    }

    private static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        } else if (node instanceof Code code) {
            return code.getLiteral();
        } else if (node instanceof FencedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof IndentedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof SoftLineBreak) {
            return " ";
        }
        return children(node).map(Section::text).filter(text -> !text.isEmpty())
                .collect(Collectors.joining(node instanceof TableRow ? " · " : ""));
    }

    private static Stream<Node> children(Node node) {
        return Stream.iterate(node.getFirstChild(), child -> child != null, Node::getNext);
    }
}
