package apidrive.common.text;

import java.time.Duration;
import java.util.Locale;

/** Numbers and times for sentences that people read. */
public final class Phrases {
    private Phrases() {
    }

    /** Returns "1 copy" or "3,000 copies". */
    public static String count(long number, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
    }

    /** Returns a message with a capital letter and a full stop. */
    public static String sentence(String message) {
        String text = message.strip();
        return text.isEmpty() ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    /** Returns the time in its largest unit, rounded down: "less than a minute", "5 minutes", "30 hours", "2 days". */
    public static String span(Duration time) {
        if (time.toMinutes() < 1) {
            return "less than a minute";
        }
        if (time.toHours() < 1) {
            return count(time.toMinutes(), "minute", "minutes");
        }
        return time.toDays() < 2 ? count(time.toHours(), "hour", "hours") : time.toDays() + " days";
    }
}
