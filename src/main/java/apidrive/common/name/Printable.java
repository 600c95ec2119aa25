package apidrive.common.name;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Escapes the characters with which a name could act on a terminal, forge a line of a log, or reorder a line. */
public final class Printable {
    private static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    private Printable() {
    }

    /** Returns the text with the escapes of JSON. Backslashes stay, so a second call changes nothing. */
    public static String of(String text) {
        return CONTROL.matcher(text).replaceAll(found -> Matcher.quoteReplacement(switch (found.group()) {
            case "\n" -> "\\n";
            case "\r" -> "\\r";
            case "\t" -> "\\t";
            default -> "\\u%04x".formatted((int) found.group().charAt(0));
        }));
    }
}
