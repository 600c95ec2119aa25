package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The text of a file.
 *
 * @param text       at most {@link #MAX_LENGTH} characters; its only control characters are tabs and line feeds
 * @param isComplete false if the file has more text
 */
public record ExtractedText(String text, boolean isComplete) {
    public static final int MAX_LENGTH = 1_000_000;  // characters: about 400 pages
    private static final String COMPLETE = "=";
    private static final String INCOMPLETE = "+";

    /** Reads the result of a {@link TextTask}. Enforces the limits again, because a parser process is not trusted. */
    public static ExtractedText decode(byte[] result) {
        String all = new String(result, UTF_8);
        TextBuilder text = new TextBuilder();
        try {
            text.append(all.substring(Math.min(all.length(), COMPLETE.length())));
            return new ExtractedText(text.toString(), all.startsWith(COMPLETE));
        } catch (TextBuilder.Full _) {
            return new ExtractedText(text.toString(), false);
        }
    }

    byte[] encode() {
        return ((isComplete ? COMPLETE : INCOMPLETE) + text).getBytes(UTF_8);
    }
}
