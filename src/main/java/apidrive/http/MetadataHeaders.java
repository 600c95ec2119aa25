package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.HeaderText;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Converts between file metadata and headers: {@code Apidrive-Meta-Colour: red} is the member {@code colour}. Header
 * values are ASCII; other characters, and the percent sign, are percent-encoded UTF-8 (RFC 3986 §2.1).
 */
public final class MetadataHeaders {
    private static final String META = "apidrive-meta-";
    // Percent-encoding can triple the size, and the result must fit into 32 KiB of headers together with a path.
    private static final int MAX_BYTES = 4_096;
    private static final int MAX_NAMES = 64;

    private MetadataHeaders() {
    }

    /** The metadata that comes with a request; throws MALFORMED and TOO_LARGE. */
    public static Map<String, String> read(HttpServletRequest request) {
        Map<String, String> metadata = new HashMap<>();
        for (String field : Collections.list(request.getHeaderNames())) {
            String lower = LowerCase.of(field);
            if (lower.startsWith(META) && lower.length() > META.length()) {
                metadata.put(lower.substring(META.length()), decode(HeaderText.decode(request.getHeader(field))));
            }
        }
        return requireSize(metadata);
    }

    /** Returns the metadata, or throws TOO_LARGE. */
    public static Map<String, String> requireSize(Map<String, String> metadata) {
        int bytes = metadata.entrySet().stream()
                .mapToInt(entry -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length).sum();
        if (bytes > MAX_BYTES || metadata.size() > MAX_NAMES) {
            throw TOO_LARGE.because("metadata has at most " + MAX_NAMES + " names and " + MAX_BYTES + " bytes");
        }
        return metadata;
    }

    /** Metadata as header fields. */
    public static Map<String, String> fields(Map<String, String> metadata) {
        Map<String, String> fields = new HashMap<>();
        metadata.forEach((name, value) -> {
            if (isHeaderName(name)) {
                fields.put(META + name, encode(value));
            }
        });
        return fields;
    }

    /** Whether a name of metadata can be a part of a header's name. Some protocols allow other names. */
    public static boolean isHeaderName(String name) {
        return name.matches("[!#$%&'*+.^_`|~0-9a-z-]+");
    }

    private static String decode(String value) {
        try {
            String decoded = URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
            if (decoded.indexOf('\0') >= 0) {
                throw MALFORMED.because("the value of a field " + META + "* contains U+0000");
            }
            return decoded;
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the value of a field " + META + "* is not percent-encoded correctly", e);
        }
    }

    /** Percent-encodes the percent sign and everything outside printable ASCII. */
    private static String encode(String value) {
        StringBuilder encoded = new StringBuilder();
        for (int point : value.codePoints().toArray()) {
            String character = Character.toString(point);
            boolean isSafe = point >= ' ' && point < 0x7f && point != '%';
            encoded.append(isSafe ? character : URLEncoder.encode(character, StandardCharsets.UTF_8));
        }
        return encoded.toString();
    }
}
