package apidrive.directory.people.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;

/** Builds search filters (RFC 4515). A value gets into a filter only through {@link #equal}. */
final class Filters {
    private Filters() {
    }

    static String equal(String attribute, String value) {
        return equal(attribute, value.getBytes(UTF_8));
    }

    /** Escapes every byte (RFC 4515 §3), so that no list of special characters can be incomplete. */
    static String equal(String attribute, byte[] value) {
        return "(" + attribute + "=" + HexFormat.of().withPrefix("\\").formatHex(value) + ")";
    }

    static String both(String first, String second) {
        return "(&" + first + second + ")";
    }

    static String anyOf(List<String> filters) {
        return "(|" + String.join("", filters) + ")";
    }

    /** Whether the text is one expression in parentheses, which cannot close a filter that contains it. */
    static boolean isEnclosed(String text) {
        int depth = 0;
        for (int index = 0; index < text.length(); index++) {
            depth += text.charAt(index) == '(' ? 1 : text.charAt(index) == ')' ? -1 : 0;
            if (depth <= 0) {
                return depth == 0 && index > 0 && index == text.length() - 1;
            }
        }
        return false;
    }
}
