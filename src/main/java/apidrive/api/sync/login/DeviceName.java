package apidrive.api.sync.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names a device after its User-Agent. Some desktop apps send their computer's name, others only their system. */
final class DeviceName {
    private static final int MAX_LENGTH = 64;  // of the name of a credential
    private static final String UNKNOWN = "Unknown device";
    /** White space, and characters that are invisible, change the direction of text, or were not UTF-8. */
    private static final Pattern BLANKS = Pattern.compile("[\\p{C}\\p{Z}\\uFFFD]+");
    /** As in {@code Mozilla/5.0 (Android) Nextcloud-android/3.35.0}. */
    private static final Pattern SYSTEM = Pattern.compile("Mozilla/5\\.0 \\((\\w+)\\)");
    /** As in {@code ada-laptop (Desktop Client - Linux)}. */
    private static final String DESKTOP = "(Desktop Client - ";

    private DeviceName() {
    }

    /** Returns 1 to 64 visible characters. {@code userAgent} has one character for each byte, and may be null. */
    static String of(String userAgent) {
        String text = userAgent == null ? "" : new String(userAgent.getBytes(ISO_8859_1), UTF_8);
        Matcher system = SYSTEM.matcher(text);
        String name = clean(system.lookingAt() ? system.group(1) + " app" : text.replace(DESKTOP, "("));
        return name.isEmpty() ? UNKNOWN : clean(name.substring(0, Math.min(name.length(), MAX_LENGTH)));
    }

    /** Also removes half a surrogate pair. */
    private static String clean(String text) {
        return BLANKS.matcher(text).replaceAll(" ").strip();
    }
}
