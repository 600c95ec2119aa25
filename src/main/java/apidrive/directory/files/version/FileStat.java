package apidrive.directory.files.version;

import static apidrive.common.problem.Problem.MALFORMED;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a client's file system says about a version. The node only keeps these values: conditions, history and expiry
 * use the time of storing. The constructor throws MALFORMED for a time outside the years 1 to 9999.
 *
 * @param modifiedAt   to the nanosecond; empty if the client has not sent it
 * @param isExecutable empty if the client has not sent it; a new version then takes it from the one that it replaces
 * @param createdAt    empty if the client has not sent it; a new version takes this from the earlier one too
 */
public record FileStat(Optional<Instant> modifiedAt, Optional<Boolean> isExecutable, Optional<Instant> createdAt) {
    public static final FileStat NONE = new FileStat(Optional.empty(), Optional.empty());
    private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");
    private static final Pattern SECONDS = Pattern.compile("-?\\d{1,12}(\\.\\d{1,30})?");
    private static final int NANO_DIGITS = 9;

    public FileStat {
        if (!Stream.concat(modifiedAt.stream(), createdAt.stream()).allMatch(FileStat::isInRange)) {
            throw MALFORMED.because("the times of a file must be in the years 1 to 9999");
        }
    }

    /** A stat without a time of creation. */
    public FileStat(Optional<Instant> modifiedAt, Optional<Boolean> isExecutable) {
        this(modifiedAt, isExecutable, Optional.empty());
    }

    /** Reads seconds since 1970, such as {@code 1293840000.25}; empty if the text is no time in the range. */
    public static Optional<Instant> parseSeconds(String text) {
        return Optional.of(text).filter(SECONDS.asMatchPredicate()).map(BigDecimal::new).map(FileStat::ofSeconds)
                .filter(FileStat::isInRange);
    }

    /** The time of modification as decimal seconds since 1970, without trailing zeros. */
    public Optional<String> seconds() {
        return modifiedAt.map(FileStat::toSeconds);
    }

    /** The time of creation, in the form of {@link #seconds}. */
    public Optional<String> createdSeconds() {
        return createdAt.map(FileStat::toSeconds);
    }

    /** Takes the missing values from {@code other}. */
    public FileStat or(FileStat other) {
        return new FileStat(modifiedAt.or(other::modifiedAt), isExecutable.or(other::isExecutable),
                createdAt.or(other::createdAt));
    }

    /** Reads seconds since 1970, to the nanosecond. */
    public static Instant ofSeconds(BigDecimal seconds) {
        return Instant.ofEpochSecond(seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(NANO_DIGITS).longValue());
    }

    private static String toSeconds(Instant time) {
        return BigDecimal.valueOf(time.getEpochSecond()).add(BigDecimal.valueOf(time.getNano(), NANO_DIGITS))
                .stripTrailingZeros().toPlainString();
    }

    private static boolean isInRange(Instant time) {
        return !time.isBefore(EARLIEST) && !time.isAfter(LATEST);
    }
}
