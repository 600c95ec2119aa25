package apidrive.docs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds a page from blocks. The methods take Markdown: pass texts from the code through {@link #escape} first. */
final class Markdown {
    private static final int WIDTH = 120;
    private static final Pattern CODE_OR_SPECIAL = Pattern.compile("`[^`]*`|([\\\\*<|\\[])");
    /** A space at which a line may end: not in code or a link's text, and not before what would begin a list. */
    private static final Pattern BREAK =
            Pattern.compile(" (?![-+#>]|\\d+[.)] )(?![^\\[]*]\\()(?=[^`]*+(?:`[^`]*+`[^`]*+)*+$)");

    private final StringBuilder text = new StringBuilder();

    /** Escapes what Markdown would read as HTML, emphasis, a link or the end of a cell. Keeps code in backticks. */
    static String escape(String plain) {
        return CODE_OR_SPECIAL.matcher(plain)
                .replaceAll(found -> Matcher.quoteReplacement((found.group(1) == null ? "" : "\\") + found.group()));
    }

    /** Escapes a text, and ends it with a full stop. */
    static String sentence(String plain) {
        return escape(plain) + (plain.endsWith(".") ? "" : ".");
    }

    /** Returns the names as code, separated by commas. */
    static String codes(List<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    /** Links from a reference page to a page that the code names, such as {@code docs/use/trash.html}. */
    static String link(String title, String page) {
        String target = page.replace("docs/reference/", "").replace("docs/", "../").replace(".html", ".md");
        return "[" + title + "](" + target + ")";
    }

    /** Adds finished Markdown as it is. */
    Markdown add(String block) {
        if (!block.isBlank()) {
            text.append(text.isEmpty() ? "" : "\n").append(block.stripTrailing()).append('\n');
        }
        return this;
    }

    Markdown paragraph(String line) {
        return add(wrap(line, ""));
    }

    Markdown list(List<String> items) {
        return add(items.stream().map(item -> wrap("- " + item, "  ")).collect(Collectors.joining("\n")));
    }

    /** Adds a table of two columns, which is as much as a phone can show. A row is {@code left + " | " + right}. */
    Markdown table(String header, List<String> rows) {
        return add("| " + header + " |\n| --- | --- |\n"
                + rows.stream().map(row -> "| " + row + " |\n").collect(Collectors.joining()));
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private static String wrap(String line, String indent) {
        StringBuilder lines = new StringBuilder();
        for (String word : BREAK.split(line)) {
            int used = lines.length() - lines.lastIndexOf("\n") - 1;
            if (used > 0) {
                lines.append(used + 1 + word.length() > WIDTH ? "\n" + indent : " ");
            }
            lines.append(word);
        }
        return lines.toString();
    }
}
