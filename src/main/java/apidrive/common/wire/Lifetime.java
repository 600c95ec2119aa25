package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;

/** Parses a lifetime: a number of seconds, or a {@linkplain Durations duration} such as 30d or PT12H. */
public final class Lifetime {
    public static final Duration MIN = Duration.ofSeconds(1);
    /** A hundred years. Data without a lifetime stays until it is deleted. */
    public static final Duration MAX = Duration.ofDays(36_500);

    private Lifetime() {
    }

    /** Parses a lifetime; throws MALFORMED unless it is between {@link #MIN} and {@link #MAX}. */
    public static Duration parse(String text) {
        Duration lifetime = Durations.parseOrSeconds(text).orElseThrow(() -> MALFORMED.because(
                "a lifetime must be a number of seconds, or a duration such as " + Durations.EXAMPLES));
        if (!isInRange(lifetime)) {
            throw MALFORMED.because("a lifetime must be from one second to " + MAX.toDays() + " days");
        }
        return lifetime;
    }

    /** Whether the duration is from {@link #MIN} to {@link #MAX}. */
    public static boolean isInRange(Duration duration) {
        return duration.compareTo(MIN) >= 0 && duration.compareTo(MAX) <= 0;
    }
}
