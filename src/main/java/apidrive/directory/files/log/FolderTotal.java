package apidrive.directory.files.log;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.sql.Instants;
import com.google.common.collect.Comparators;

/**
 * What a folder contains at any depth. Only a caller that may see all of that gets it.
 *
 * @param bytes     the size of the current versions of the files
 * @param tag       changes with the folder and with anything below it
 * @param changedAt when anything below it was last added, written, moved or removed; 1970 if that is not known
 */
public record FolderTotal(long bytes, long files, long tag, Instant changedAt) {
    public static final FolderTotal EMPTY = new FolderTotal(0, 0, 0, Instant.EPOCH);
    /** Adds the columns that {@link #of} reads to the rows of {@code entry} that are named {@code page}. */
    public static final String JOIN = """
            LEFT JOIN LATERAL (SELECT bytes AS total_bytes, files AS total_files, tag AS total_tag,
                                      changed_at AS total_changed_at FROM directory.total
                                WHERE page.version IS NULL AND space = page.space AND entry = page.entry
                                LIMIT 1) AS total ON true""";

    /** Reads the columns of {@link #JOIN}. A folder that is not yet counted is empty. */
    public static FolderTotal of(ResultSet row) throws SQLException {
        return new FolderTotal(row.getLong("total_bytes"), row.getLong("total_files"), row.getLong("total_tag"),
                Instants.nullable(row, "total_changed_at").orElse(Instant.EPOCH));
    }

    /** Returns the date of the folder, which was created at this time. */
    public Instant dateOf(Instant createdAt) {
        return Comparators.max(createdAt, changedAt);
    }

    /**
     * Returns this total, but with a tag that no client has if {@link Fold#catchUp} has returned false. The client
     * then looks for changes, instead of missing them.
     */
    public FolderTotal withNewTagUnless(boolean isCurrent) {
        return isCurrent ? this : new FolderTotal(bytes, files, ThreadLocalRandom.current().nextLong(), changedAt);
    }

    /** The tag as an entity tag of HTTP, in its quotes. */
    public String entityTag() {
        return "\"%016x\"".formatted(tag);
    }
}
