package apidrive.common.wire;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and writes durations as people type them. Options, settings and requests all use this class. */
public final class Durations {
    /** For help texts and messages. */
    public static final String EXAMPLES = "30s, 15m, 12h, 7d or 2w";
    private static final int MAX_CHARACTERS = 32;
    /** Units are lower-case, because 1M might mean a month. */
    private static final Pattern PART = Pattern.compile("(\\d{1,9}) ?(ms|[smhdw]) ?");
    private static final Pattern PARTS = Pattern.compile("(?:" + PART.pattern() + ")+");
    private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

    private record Unit(String symbol, Duration length) {
    }

    private static final Unit WEEK = new Unit("w", Duration.ofDays(7));
    private static final List<Unit> UNITS = List.of(new Unit("d", Duration.ofDays(1)),
            new Unit("h", Duration.ofHours(1)), new Unit("m", Duration.ofMinutes(1)),
            new Unit("s", Duration.ofSeconds(1)), new Unit("ms", Duration.ofMillis(1)));

    private Durations() {
    }

    /**
     * Reads whole numbers with the units ms, s, m, h, d and w, such as {@code 7d} or {@code 1h30m}; ISO 8601 in days
     * or smaller units, such as {@code P7D}; or 0. Returns empty for any other text, and for a negative duration.
     */
    public static Optional<Duration> parse(String typed) {
        String text = typed.strip();
        if (text.length() > MAX_CHARACTERS) {
            return Optional.empty();
        }
        if (text.equals("0") || PARTS.matcher(text).matches()) {
            return Optional.of(PART.matcher(text).results()
                    .map(part -> length(part.group(2)).multipliedBy(Long.parseLong(part.group(1))))
                    .reduce(Duration.ZERO, Duration::plus));
        }
        try {
            return Optional.of(Duration.parse(text)).filter(duration -> !duration.isNegative());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Reads what {@link #parse} reads, and a number without a unit as seconds. */
    public static Optional<Duration> parseOrSeconds(String typed) {
        String text = typed.strip();
        return SECONDS.matcher(text).matches() ? Optional.of(Duration.ofSeconds(Long.parseLong(text))) : parse(text);
    }

    /** Writes a duration as {@link #parse} reads it, such as {@code 30d} or {@code 1h30m}, in whole milliseconds. */
    public static String text(Duration duration) {
        StringBuilder text = new StringBuilder();
        Duration rest = duration;
        for (Unit unit : UNITS) {
            long count = rest.dividedBy(unit.length());
            if (count > 0) {
                text.append(count).append(unit.symbol());
                rest = rest.minus(unit.length().multipliedBy(count));
            }
        }
        return text.isEmpty() ? "0s" : text.toString();
    }

    /** Returns the duration between {@code min} and {@code max} that is nearest to {@code wanted}. */
    public static Duration clamp(Duration wanted, Duration min, Duration max) {
        return wanted.compareTo(min) < 0 ? min : Collections.min(List.of(wanted, max));
    }

    private static Duration length(String symbol) {
        return UNITS.stream().filter(unit -> unit.symbol().equals(symbol)).findFirst().orElse(WEEK).length();
    }
}
