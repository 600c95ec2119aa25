package apidrive.common.text;

import java.util.Locale;

/**
 * Converts text to lower case in linear time. {@link String#toLowerCase} takes quadratic time for two letters, so
 * 64 KB from a client could keep a processor busy for a minute.
 */
public final class LowerCase {
    private LowerCase() {
    }

    /** Like {@code toLowerCase(Locale.ROOT)}, except that each sigma becomes σ, also at the end of a word. */
    public static String of(String text) {
        return text.replace('Σ', 'σ').replace('ς', 'σ').replace("İ", "i\u0307").toLowerCase(Locale.ROOT);
    }
}
