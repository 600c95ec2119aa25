package apidrive.common.sql;

/** Where a page ends: after a number of items, or with the item that uses up its bytes, whichever comes first. */
public record PageLimit(int items, int bytes) {
    /** The size of an answer that has one page. */
    public static final int ANSWER_BYTES = 1 << 20;
    /** For an answer that streams all pages. It is smaller, because each slow client keeps a page in memory. */
    public static final PageLimit STREAMED = new PageLimit(500, 256 << 10);
    /** For an answer that streams a tree. It keeps a page in memory for each of up to 100 levels. */
    public static final PageLimit STREAMED_TREE = new PageLimit(64, 16 << 10);
    /** The heap that each string in a list or map takes apart from its text. */
    public static final int STRING_BYTES = 60;

    /** What an item takes apart from its texts: member names, numbers, times and hashes. */
    static final int ITEM_BYTES = 300;

    private static final int ESCAPED_BYTES = 6;  // a control character in JSON, a quote in XML
    private static final int URL_BYTES = 9;  // three bytes of UTF-8, percent-encoded

    /** The limit of an answer that has one page. */
    public static PageLimit ofAnswer(int items) {
        return new PageLimit(items, ANSWER_BYTES);
    }

    /** Returns the most bytes that a text can take in JSON, XML or a URL. */
    public static int bytes(String text) {
        int bytes = 0;
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            if (character > '~') {
                bytes += URL_BYTES;
            } else {
                bytes += Character.isLetterOrDigit(character) || "/.-_".indexOf(character) >= 0 ? 1 : ESCAPED_BYTES;
            }
        }
        return bytes;
    }
}
