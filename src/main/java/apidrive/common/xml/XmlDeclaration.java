package apidrive.common.xml;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the start of a document before the JDK's parser gets it. That parser needs quadratic time for a long name of
 * an encoding, and for line breaks in the attributes of XML 1.1.
 */
public final class XmlDeclaration {
    private static final int MAX_BYTES = 256;
    /** A declaration (XML 1.0 §2.8), or what a document without one begins with. A zero means another encoding. */
    private static final Pattern START = Pattern.compile("""
            \\uFEFF? ( <\\?xml \\s+ version \\s*=\\s* ('1\\.0'|"1\\.0")
                         ( \\s+ \\w+ \\s*=\\s* ('[\\w.-]+'|"[\\w.-]+") )* \\s* \\?>
                     | \\s
                     | < (?! \\?xml | \\x00 ) )""", Pattern.COMMENTS);

    private XmlDeclaration() {
    }

    /** Whether the document is in UTF-16 or a superset of ASCII, and has no declaration or a short one of XML 1.0. */
    public static boolean isSupported(byte[] document) {
        return Stream.of(UTF_8, UTF_16BE, UTF_16LE)
                .map(charset -> new String(document, 0, Math.min(document.length, MAX_BYTES), charset))
                .anyMatch(start -> START.matcher(start).lookingAt());
    }
}
