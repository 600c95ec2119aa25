package apidrive.api.s3;

import java.util.regex.Pattern;

import apidrive.http.FileUrl;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Keeps an answer valid if a key has a character that XML 1.0 cannot carry, and the client has not asked for
 * {@code encoding-type=url}. Amazon writes a reference such as {@code &#1;}, and most parsers then refuse the whole
 * listing. Here the character becomes U+FFFD, so only that key is unusable.
 */
final class XmlKeys {
    private static final Pattern INVALID = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");
    /** Begins an encoded marker. No key begins like this, because no folder has the name of a dot. */
    private static final String ENCODED = "./encoded/";

    private XmlKeys() {
    }

    /** Returns a valid document; except for rclone, which answers a reference by asking for the exact keys. */
    static String escape(String xml, HttpServletRequest request) {
        boolean asksAgain = request.getMethod().equals("GET")
                && String.valueOf(request.getHeader("User-Agent")).startsWith("rclone/");
        return INVALID.matcher(xml.replace("\r", "&#13;"))  // a parser would read it as a line feed
                .replaceAll(found -> asksAgain ? "&#" + (int) found.group().charAt(0) + ";" : "\uFFFD");
    }

    /** Returns the marker of the page after this key. With U+FFFD in it, that page would skip keys. */
    static String marker(String key) {
        return INVALID.matcher(key).find() ? ENCODED + FileUrl.encoded(key) : key;
    }

    /** Returns the key that a {@link #marker} stands for. Throws MALFORMED. */
    static String key(String marker) {
        return marker.startsWith(ENCODED) ? FileUrl.decoded(marker.substring(ENCODED.length())) : marker;
    }
}
