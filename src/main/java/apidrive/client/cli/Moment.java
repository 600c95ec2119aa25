package apidrive.client.cli;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.text.Formats;
import apidrive.common.wire.Durations;

/** Reads a moment in the past as people type it. */
public final class Moment {
    private static final Pattern WITH_OFFSET = Pattern.compile(".*T.*[Z+-].*");

    private Moment() {
    }

    /**
     * Reads a time of RFC 3339; a date and time, also as commands print them, or the start of a date, in the zone of
     * {@code now}; or a duration before {@code now}, such as {@code 2h}. Returns empty for any other text.
     */
    public static Optional<Instant> parse(String typed, ZonedDateTime now) {
        try {
            return Optional.of(instant(typed.strip(), now));
        } catch (DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    private static Instant instant(String text, ZonedDateTime now) {
        Optional<Duration> ago = Durations.parse(text);
        if (ago.isPresent()) {
            return now.toInstant().minus(ago.get());
        }
        if (text.contains(",")) {
            return LocalDateTime.parse(text, Formats.TIME).atZone(now.getZone()).toInstant();
        }
        String time = text.toUpperCase(Locale.ROOT).replace(' ', 'T');
        if (WITH_OFFSET.matcher(time).matches()) {
            return OffsetDateTime.parse(time).toInstant();
        }
        LocalDateTime local = time.contains("T") ? LocalDateTime.parse(time) : LocalDate.parse(time).atStartOfDay();
        return local.atZone(now.getZone()).toInstant();
    }
}
