package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;
import java.time.format.DateTimeParseException;

/**
 * Parses a lifetime: a number of seconds, or an ISO 8601 duration in days or smaller units ({@code P30D},
 * {@code PT12H}).
 */
public final class Lifetime {
    public static final Duration MIN = Duration.ofSeconds(1);
    /** A hundred years. Data without a lifetime stays until it is deleted. */
    public static final Duration MAX = Duration.ofDays(36_500);
    private static final int MAX_CHARACTERS = 32;

    private Lifetime() {
    }

    /** Parses a lifetime; throws MALFORMED unless it is between {@link #MIN} and {@link #MAX}. */
    public static Duration parse(String text) {
        Duration lifetime = duration(text.strip());
        if (lifetime.compareTo(MIN) < 0 || lifetime.compareTo(MAX) > 0) {
            throw MALFORMED.because("a lifetime must be from one second to " + MAX.toDays() + " days");
        }
        return lifetime;
    }

    private static Duration duration(String text) {
        if (text.matches("\\d{1,12}")) {
            return Duration.ofSeconds(Long.parseLong(text));
        }
        if (text.length() <= MAX_CHARACTERS && text.matches("[Pp].*")) {
            try {
                return Duration.parse(text);
            } catch (DateTimeParseException e) {
                throw unreadable(e);
            }
        }
        throw unreadable(null);
    }

    private static RuntimeException unreadable(Throwable cause) {
        return MALFORMED.because("a lifetime must be a number of seconds, or a duration such as P30D or PT12H", cause);
    }
}
