package apidrive.directory.features.search;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.directory.files.index.FileType;

/**
 * The properties that a match must have. Limits are inclusive. Only files have a size and a writer.
 *
 * @param since   the earliest time of modification, to the second
 * @param minSize in bytes
 * @param writer  the account that wrote the current version
 */
public record Filter(Optional<FileType> type, Optional<Instant> since, Optional<Instant> until, Optional<Long> minSize,
        Optional<Long> maxSize, Optional<UUID> writer) {
    public static final Filter NONE = new Filter(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns the condition on a row of {@code search_name}. */
    Fragment condition() {
        return Fragment.all(Stream.of(type.map(value -> Fragment.of("type = ?", value.text())),
                since.map(time -> Fragment.of("modified >= ?", time.getEpochSecond())),
                until.map(time -> Fragment.of("modified <= ?", time.getEpochSecond())),
                minSize.map(bytes -> Fragment.of("size >= ?", bytes)),
                maxSize.map(bytes -> Fragment.of("size <= ?", bytes)),
                writer.map(account -> Fragment.of("modified_by = ?", account))).flatMap(Optional::stream));
    }
}
