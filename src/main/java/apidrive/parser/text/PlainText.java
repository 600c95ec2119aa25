package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;

import apidrive.parser.UnreadableFile;
import com.google.common.base.CharMatcher;

/** Decodes text whose encoding is not declared: UTF-16 with a byte order mark, UTF-8, or else Windows-1252. */
final class PlainText {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char SWAPPED_MARK = '\uFFFE';
    private static final CharMatcher INVALID = CharMatcher.is('\uFFFD');
    private static final CharMatcher BINARY = CharMatcher.inRange('\0', '\6').or(CharMatcher.inRange('\16', '\31'));
    private static final double MAX_BINARY_SHARE = 0.01;  // random bytes have 0.07

    private PlainText() {
    }

    /** Returns the text, with a line feed at the end of each line. Refuses binary data. */
    static String decode(byte[] file) throws UnreadableFile {
        String text = new String(file, charsetOf(file));
        if (BINARY.countIn(text) > text.length() * MAX_BINARY_SHARE) {
            throw new UnreadableFile("This file has binary data instead of text");
        }
        return CharMatcher.is(BYTE_ORDER_MARK).trimLeadingFrom(text).replaceAll("\\R", "\n");
    }

    /** A few invalid bytes among valid sequences still count as UTF-8: the file may be cut inside a character. */
    private static Charset charsetOf(byte[] file) {
        char first = file.length < Character.BYTES ? 0 : ByteBuffer.wrap(file).getChar();
        if (first == BYTE_ORDER_MARK || first == SWAPPED_MARK) {
            return UTF_16;
        }
        String text = new String(file, UTF_8);
        int invalid = INVALID.countIn(text);
        int valid = CharMatcher.ascii().negate().countIn(text) - invalid;
        return invalid <= valid ? UTF_8 : WINDOWS;
    }
}
