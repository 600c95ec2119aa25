package apidrive.client.files;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A file's time of modification and executable bit. An empty value is unknown, or is to stay as it is.
 *
 * @param modifiedAt to the nanosecond; a time outside the years 1 to 9999, which the drive refuses, becomes empty
 */
public record FileMetadata(Optional<Instant> modifiedAt, Optional<Boolean> isExecutable) {
    public static final FileMetadata NONE = new FileMetadata(Optional.empty(), Optional.empty());
    static final String MODIFIED_AT = "Apidrive-Modified-At";
    static final String EXECUTABLE = "Apidrive-Executable";
    private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int FAT_STEP_SECONDS = 2;

    public FileMetadata {
        modifiedAt = modifiedAt.filter(time -> !time.isBefore(EARLIEST) && !time.isAfter(LATEST));
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns the values that a file with the same bytes lacks. A rounded time does not replace the exact one. */
    public FileMetadata changesFor(FileMetadata target) {
        boolean isRounded = modifiedAt.isPresent() && target.modifiedAt.isPresent()
                && Duration.between(modifiedAt.get(), target.modifiedAt.get()).abs().compareTo(timeStep()) < 0;
        return new FileMetadata(isRounded ? Optional.empty() : modifiedAt, without(target).isExecutable);
    }

    /** Returns the values that differ from those of {@code other}. */
    public FileMetadata without(FileMetadata other) {
        return new FileMetadata(modifiedAt.equals(other.modifiedAt) ? Optional.empty() : modifiedAt,
                isExecutable.equals(other.isExecutable) ? Optional.empty() : isExecutable);
    }

    /** Returns the values for which {@code other} also has one. */
    public FileMetadata limitedTo(FileMetadata other) {
        return new FileMetadata(other.modifiedAt.flatMap(_ -> modifiedAt),
                other.isExecutable.flatMap(_ -> isExecutable));
    }

    /** Fills the empty values from {@code other}. */
    public FileMetadata orElse(FileMetadata other) {
        return new FileMetadata(modifiedAt.or(other::modifiedAt), isExecutable.or(other::isExecutable));
    }

    /** Returns the request headers that set these values, together with {@code others}. */
    public Map<String, String> headers(Map<String, String> others) {
        Map<String, String> headers = new HashMap<>(others);
        modifiedAt.ifPresent(time -> headers.put(MODIFIED_AT, time.toString()));
        isExecutable.ifPresent(bit -> headers.put(EXECUTABLE, bit.toString()));
        return headers;
    }

    /** The coarsest step to which a file system may have rounded the time. FAT also has no executable bit. */
    private Duration timeStep() {
        Instant time = modifiedAt.orElseThrow();
        if (isExecutable.isEmpty() && time.getNano() == 0 && time.getEpochSecond() % FAT_STEP_SECONDS == 0) {
            return Duration.ofSeconds(FAT_STEP_SECONDS);
        }
        long nanos = SECOND_NANOS;
        while (time.getNano() % nanos != 0) {
            nanos /= 10;
        }
        return Duration.ofNanos(nanos);
    }
}
