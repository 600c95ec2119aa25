package apidrive.common.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats sizes and times for people. Programs get bytes and ISO 8601 instead. */
public final class Formats {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB");
    private static final BigDecimal NEXT_UNIT = new BigDecimal("999.5");  // would be rounded to 1000
    /** Also reads what {@link #time} has written. */
    public static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm", Locale.US);

    private Formats() {
    }

    /** Formats bytes in thousands, with one decimal only below 10: "950 B", "1.5 kB", "96 MB". */
    public static String bytes(long count) {
        BigDecimal value = BigDecimal.valueOf(count);
        int unit = 0;
        while (value.compareTo(NEXT_UNIT) >= 0 && unit < UNITS.size() - 1) {
            value = value.movePointLeft(3);
            unit++;
        }
        int decimals = value.compareTo(BigDecimal.TEN) < 0 ? 1 : 0;
        return value.setScale(decimals, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString() + " "
                + UNITS.get(unit);
    }

    /** Formats a time as "14 Dec 2026, 10:42", for a reader who is in {@code zone}. */
    public static String time(Instant at, ZoneId zone) {
        return TIME.format(at.atZone(zone));
    }

    /** Formats a time as "14 Dec 2026, 10:42 UTC", for a reader whose zone is not known. */
    public static String utc(Instant at) {
        return time(at, ZoneOffset.UTC) + " UTC";
    }
}
