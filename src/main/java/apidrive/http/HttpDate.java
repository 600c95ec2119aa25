package apidrive.http;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

import jakarta.servlet.http.HttpServletRequest;

/** Formats and parses HTTP dates (RFC 9110 §5.6.7), which have a precision of one second. */
public final class HttpDate {
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US).withZone(ZoneOffset.UTC);

    private HttpDate() {
    }

    public static String of(Instant instant) {
        return FORMAT.format(instant);
    }

    /** Returns the date in a request header; empty if it is missing or invalid. */
    static Optional<Instant> field(HttpServletRequest request, String name) {
        try {
            long millis = request.getDateHeader(name);
            return millis < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether {@code instant}, truncated to seconds, is after {@code second}. */
    static boolean isAfter(Instant instant, Instant second) {
        return instant.truncatedTo(ChronoUnit.SECONDS).isAfter(second);
    }
}
