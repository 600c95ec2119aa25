package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;

import apidrive.parser.UnreadableFile;
import com.google.common.base.CharMatcher;
import org.apache.tika.detect.EncodingResult;
import org.apache.tika.ml.chardetect.MojibusterEncodingDetector;

/** Decodes text whose encoding is not declared. Unless it is plainly Unicode or Western, Tika guesses. */
final class PlainText {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final char SWAPPED_MARK = '\uFFFE';
    private static final CharMatcher INVALID = CharMatcher.is('\uFFFD');
    private static final CharMatcher BINARY = CharMatcher.inRange('\0', '\6').or(CharMatcher.inRange('\16', '\31'));
    private static final double MAX_BINARY_SHARE = 0.01;  // random bytes have 0.07
    /** German and French, with their usual signs. Tika takes some short French texts for Baltic ones. */
    private static final CharMatcher WESTERN = CharMatcher.ascii().and(BINARY.negate())
            .or(CharMatcher.anyOf("äöüßàâçéèêëîïôùûœÄÖÜÀÂÇÉÈÊÎÔŒ€¤£§°²½µ©®«»„“”‘’–—…•\u00A0"));

    private PlainText() {
    }

    /** Returns the text, with a line feed at the end of each line. Refuses binary data. */
    static String decode(byte[] file) throws IOException {
        String text = new String(file, charsetOf(file));
        if (isBinary(text)) {
            throw new UnreadableFile("This file has binary data instead of text");
        }
        return CharMatcher.is(BYTE_ORDER_MARK).trimLeadingFrom(text).replaceAll("\\R", "\n");
    }

    /** A few invalid bytes among valid sequences still count as UTF-8: the file may be cut inside a character. */
    private static Charset charsetOf(byte[] file) throws IOException {
        char first = file.length < Character.BYTES ? 0 : ByteBuffer.wrap(file).getChar();
        if (first == BYTE_ORDER_MARK || first == SWAPPED_MARK) {
            return UTF_16;
        }
        String text = new String(file, UTF_8);
        int invalid = INVALID.countIn(text);
        int valid = CharMatcher.ascii().negate().countIn(text) - invalid;
        if (invalid <= valid && !isBinary(text)) {
            return UTF_8;
        }
        return WESTERN.matchesAllOf(new String(file, WINDOWS)) ? WINDOWS : new MojibusterEncodingDetector()
                .detect(file).stream().map(EncodingResult::getDecodeAs).findFirst().orElse(WINDOWS);
    }

    private static boolean isBinary(String text) {
        return BINARY.countIn(text) > text.length() * MAX_BINARY_SHARE;
    }
}
