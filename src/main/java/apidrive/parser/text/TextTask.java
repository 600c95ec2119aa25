package apidrive.parser.text;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;

import apidrive.parser.ParserTask;

/** Extracts the text of a file. The result is an {@link ExtractedText}. */
public final class TextTask implements ParserTask {
    private static final int MAX_PLAIN_BYTES = 3 * ExtractedText.MAX_LENGTH + 16;  // in UTF-8, with a margin
    private static final int MAX_HTML_BYTES = 8 << 20;  // its tree takes up to 25 times as much memory
    private static final String FORMATTED = " formatted";

    /** Returns the argument of the task. If {@code isFormatted}, Excel's numbers appear as their cells show them. */
    public static String argument(TextFormat format, boolean isFormatted) {
        return format + (isFormatted ? FORMATTED : "");
    }

    @Override
    public byte[] run(SeekableByteChannel file, String argument) throws IOException {
        TextBuilder text = new TextBuilder();
        TextFormat format = TextFormat.valueOf(argument.replace(FORMATTED, ""));
        boolean isComplete = read(file, format, argument.endsWith(FORMATTED), text);
        return new ExtractedText(text.toString(), isComplete).encode();
    }

    /** Returns whether it has read all text. */
    private static boolean read(SeekableByteChannel file, TextFormat format, boolean isFormatted, TextBuilder text)
            throws IOException {
        try {
            return switch (format) {
                case PDF -> {
                    PdfText.read(file, text);
                    yield true;
                }
                case OFFICE -> {
                    OfficeText.read(file, text, isFormatted);
                    yield true;
                }
                case HTML -> {
                    HtmlText.read(firstBytes(file, MAX_HTML_BYTES), text);
                    yield file.size() <= MAX_HTML_BYTES;
                }
                case PLAIN -> {
                    text.append(PlainText.decode(firstBytes(file, MAX_PLAIN_BYTES)));
                    yield file.size() <= MAX_PLAIN_BYTES;
                }
            };
        } catch (TextBuilder.Full _) {
            return false;
        }
    }

    private static byte[] firstBytes(SeekableByteChannel file, int max) throws IOException {
        return Channels.newInputStream(file).readNBytes(max);
    }
}
