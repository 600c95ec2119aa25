package apidrive.api.s3.convert;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;

import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.http.FileUrl;

/**
 * Keeps an answer valid if a key has a character that XML 1.0 cannot carry, and the client has not asked for
 * {@code encoding-type=url}. Amazon writes a reference such as {@code &#1;}, and most parsers then refuse the whole
 * listing. Here the character becomes U+FFFD, so only that key is unusable.
 */
public final class XmlKeys {
    /** Begins an encoded marker. No key begins like this, because no folder has the name of a dot. */
    private static final String ENCODED = "./encoded/";

    private XmlKeys() {
    }

    /** Returns valid XML; except for rclone, which answers a reference by asking for the exact keys. */
    public static String write(XmlElement root, S3Request request) {
        boolean asksAgain =
                request.method().equals("GET") && request.header("User-Agent").orElse("").startsWith("rclone/");
        return asksAgain ? root.toXmlWithReferences() : root.toXml();
    }

    /** Returns the {@code EncodingType} that the client has asked for. Throws MALFORMED. */
    public static Optional<String> encodingType(S3Request request) {
        Optional<String> type = request.parameter("encoding-type").filter(name -> !name.isEmpty());
        if (!type.orElse("url").equals("url")) {
            throw MALFORMED.because("encoding-type must be url");
        }
        return type;
    }

    /** Returns a key, a prefix or a delimiter in the encoding that the client has asked for. */
    public static String encode(String key, S3Request request) {
        return encodingType(request).isPresent() ? FileUrl.encoded(key) : key;
    }

    /** Returns the marker of the page after this key. With U+FFFD in it, that page would skip keys. */
    public static String marker(String key) {
        return key.chars().anyMatch(XmlElement::isInvalid) ? ENCODED + FileUrl.encoded(key) : key;
    }

    /** Returns the key that a {@link #marker} stands for. Throws MALFORMED. */
    public static String key(String marker) {
        return marker.startsWith(ENCODED) ? FileUrl.decoded(marker.substring(ENCODED.length())) : marker;
    }
}
