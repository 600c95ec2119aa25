package apidrive.api.object;

import static apidrive.problem.Problem.MALFORMED;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

import jakarta.servlet.http.HttpServletRequest;

/**
 * The metadata of a file, as fields of a header: {@code Apidrive-Meta-Colour: red} is the member {@code colour}. Field
 * values are ASCII; other characters, and the percent sign, are percent-encoded UTF-8 (RFC 3986 §2.1).
 */
public final class MetadataHeaders {
    private static final String META = "apidrive-meta-";

    private MetadataHeaders() {
    }

    /** The metadata that comes with a request; throws MALFORMED. */
    public static Map<String, String> read(HttpServletRequest request) {
        Map<String, String> metadata = new HashMap<>();
        for (String field : Collections.list(request.getHeaderNames())) {
            String lower = field.toLowerCase(Locale.ROOT);
            if (lower.startsWith(META) && lower.length() > META.length()) {
                metadata.put(lower.substring(META.length()), decoded(request.getHeader(field)));
            }
        }
        return metadata;
    }

    /** Metadata as header fields. */
    public static Map<String, String> fields(Map<String, String> metadata) {
        Map<String, String> fields = new HashMap<>();
        metadata.forEach((name, value) -> {
            if (name.matches("[!#$%&'*+.^_`|~0-9a-z-]+")) {  // others put it by another protocol; a field cannot be named so
                fields.put(META + name, encoded(value));
            }
        });
        return fields;
    }

    private static String decoded(String value) {
        try {
            String decoded = URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
            if (decoded.indexOf('\0') >= 0) {
                throw MALFORMED.because("the value of a field " + META + "* contains U+0000");
            }
            return decoded;
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the value of a field " + META + "* is not percent-encoded as it should be", e);
        }
    }

    /** All but printable ASCII without the percent sign. */
    private static String encoded(String value) {
        StringBuilder encoded = new StringBuilder();
        value.codePoints().forEach(point -> encoded.append(point > ' ' - 1 && point < 0x7f && point != '%' ? Character.toString(point)
                : URLEncoder.encode(Character.toString(point), StandardCharsets.UTF_8)));
        return encoded.toString();
    }
}
