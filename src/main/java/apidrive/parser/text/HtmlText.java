package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeVisitor;

/** Reads the title and the text of a web page, without scripts and styles. */
record HtmlText(TextBuilder text) implements NodeVisitor {
    static void read(byte[] file, TextBuilder text) throws IOException {
        Document page = Jsoup.parse(new ByteArrayInputStream(file), null, "");
        // jsoup assumes UTF-8 if nothing is declared, and browsers read ISO-8859-1 as Windows-1252.
        if (Set.of(UTF_8, ISO_8859_1, US_ASCII).contains(page.charset())) {
            page = Jsoup.parse(PlainText.decode(file));
        }
        page.select("script, style, template, iframe").remove();
        page.traverse(new HtmlText(text));
    }

    @Override
    public void head(Node node, int depth) {
        if (node instanceof TextNode words) {
            if (isPreformatted(words)) {
                text.append(words.getWholeText());
            } else {
                text.appendCollapsed(words.getWholeText());
            }
        } else if (!isCell(node)) {
            separate(node);
        }
    }

    @Override
    public void tail(Node node, int depth) {
        if (isCell(node)) {
            text.addTabs(1);
        } else {
            separate(node);
        }
    }

    private void separate(Node node) {
        switch (node.normalName()) {
            case "title", "h1", "h2", "h3", "h4", "h5", "h6", "p", "pre", "table" -> text.endParagraph();
            case "br", "option" -> text.endLine();
            default -> {
                if (node instanceof Element element && element.isBlock()) {
                    text.endLine();
                }
            }
        }
    }

    private static boolean isCell(Node node) {
        return node.nameIs("td") || node.nameIs("th");
    }

    private static boolean isPreformatted(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::parent).anyMatch(above -> above.nameIs("pre"));
    }
}
