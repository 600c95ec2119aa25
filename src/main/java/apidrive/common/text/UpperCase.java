package apidrive.common.text;

import java.util.Locale;

/**
 * Converts text to upper case in linear time. {@link String#toUpperCase} copies its whole result for each letter that
 * becomes two, such as ß.
 */
public final class UpperCase {
    private static final int SHORT = 256;  // characters; copying so few costs nothing

    private UpperCase() {
    }

    /** Like {@code toUpperCase(Locale.ROOT)}. */
    public static String of(String text) {
        if (text.length() <= SHORT) {
            return text.toUpperCase(Locale.ROOT);
        }
        StringBuilder upper = new StringBuilder(text.length());
        text.codePoints().forEach(point -> upper.append(Character.toString(point).toUpperCase(Locale.ROOT)));
        return upper.toString();
    }
}
