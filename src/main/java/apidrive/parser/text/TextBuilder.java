package apidrive.parser.text;

import com.google.common.base.CharMatcher;

/**
 * Collects text up to {@link ExtractedText#MAX_LENGTH}. Separators are written only when text follows, so empty
 * paragraphs and rows take no room. A row of a table becomes one line, with tabs between its cells.
 */
final class TextBuilder {
    private static final int MAX_TABS = 100;  // in a row; a sheet can have 16,384 empty cells before a value
    private static final int SOFT_HYPHEN = 0xAD;

    private final StringBuilder text = new StringBuilder();
    private int pendingLineFeeds;
    private int pendingTabs;
    private boolean isSpacePending;
    private int openCells;

    /** Stops the parser when the text has reached its limit. */
    static final class Full extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Appends text without its control characters, except tabs and line feeds. Throws {@link Full}. */
    void append(String more) {
        if (!more.isEmpty()) {
            write(pendingSeparator());
            pendingLineFeeds = 0;
            pendingTabs = 0;
            isSpacePending = false;
            write(openCells > 0 ? more.replace('\n', ' ').replace('\t', ' ') : more);
        }
    }

    /** Appends text in which any run of white space counts as one space, as in HTML. Throws {@link Full}. */
    void appendCollapsed(String more) {
        String collapsed = CharMatcher.whitespace().collapseFrom(more, ' ');
        isSpacePending |= collapsed.startsWith(" ");
        append(collapsed.strip());
        isSpacePending |= collapsed.endsWith(" ");
    }

    void endLine() {
        separate(1);
    }

    /** Leaves an empty line. */
    void endParagraph() {
        separate(2);
    }

    void startCell() {
        openCells++;
    }

    void endCell() {
        openCells--;
        addTabs(1);
    }

    void addTabs(int count) {
        if (openCells > 0) {
            isSpacePending = true;
        } else if (count > 0) {
            pendingTabs += Math.min(count, MAX_TABS - pendingTabs);
        }
    }

    int length() {
        return text.length();
    }

    /** Returns what was appended since the text had this length. */
    String since(int length) {
        return text.substring(length);
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private void separate(int lineFeeds) {
        if (openCells > 0) {
            isSpacePending = true;
        } else {
            pendingLineFeeds = Math.max(pendingLineFeeds, lineFeeds);
            pendingTabs = 0;
        }
    }

    private String pendingSeparator() {
        String tabs = "\t".repeat(pendingTabs);
        if (text.isEmpty()) {
            return tabs;
        }
        String separator = "\n".repeat(pendingLineFeeds) + tabs;
        return separator.isEmpty() && isSpacePending ? " " : separator;
    }

    private void write(String more) {
        more.codePoints().filter(TextBuilder::isText).forEach(character -> {
            if (text.length() + Character.charCount(character) > ExtractedText.MAX_LENGTH) {
                throw new Full();
            }
            text.appendCodePoint(character);
        });
    }

    private static boolean isText(int character) {
        if (Character.isISOControl(character)) {
            return character == '\n' || character == '\t';
        }
        return character != SOFT_HYPHEN && Character.getType(character) != Character.SURROGATE;
    }
}
