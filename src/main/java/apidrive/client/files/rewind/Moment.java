package apidrive.client.files.rewind;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a moment in the past as people type it. */
final class Moment {
    private static final Pattern AGO = Pattern.compile("(\\d{1,6}) ?([smhd])");  // 1M might mean a month
    private static final Pattern WITH_OFFSET = Pattern.compile(".*T.*[Z+-].*");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    private Moment() {
    }

    /**
     * Reads a time of RFC 3339; a date and time, or the start of a date, in the zone of {@code now}; or a duration
     * before {@code now}, such as {@code 2h} or {@code PT2H}. Returns empty for any other text.
     */
    static Optional<Instant> parse(String typed, ZonedDateTime now) {
        try {
            return Optional.of(instant(typed.strip(), now));
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static Instant instant(String text, ZonedDateTime now) {
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            return now.toInstant().minus(Long.parseLong(ago.group(1)), UNITS.get(ago.group(2)));
        }
        if (text.startsWith("P")) {
            return now.toInstant().minus(Duration.parse(text));
        }
        String time = text.toUpperCase(Locale.ROOT).replace(' ', 'T');
        if (WITH_OFFSET.matcher(time).matches()) {
            return OffsetDateTime.parse(time).toInstant();
        }
        LocalDateTime local = time.contains("T") ? LocalDateTime.parse(time) : LocalDate.parse(time).atStartOfDay();
        return local.atZone(now.getZone()).toInstant();
    }
}
