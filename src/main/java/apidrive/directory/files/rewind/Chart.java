package apidrive.directory.files.rewind;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * How many files changed in a folder, and when.
 *
 * @param start the earliest moment of the history
 * @param bars  the hours or minutes that have changes, the oldest first; at most those of a year or of a day
 */
public record Chart(Instant start, List<Bar> bars) {

    private static final Duration LONGEST_DAY = Duration.ofHours(25);  // when summer time ends
    /** The path finds the changes of a folder that has been deleted, and the number those under an earlier name. */
    private static final String BARS = """
            WITH given AS (SELECT ?::bigint AS folder, ?::text AS prefix)
            SELECT min(at), max(at),
                   sum(counted) FILTER (WHERE is_deletion), sum(counted) FILTER (WHERE NOT is_deletion)
              FROM directory.change, given,
                   LATERAL (SELECT CASE WHEN is_folder THEN GREATEST(files, 1) ELSE 1 END,
                                   action IN ('trash', 'delete')) AS row (counted, is_deletion)
             WHERE space = ? AND at > ? AND at < COALESCE(?::timestamptz, 'infinity')
               AND action IN ('write', 'create', 'copy', 'move', 'trash', 'restore', 'delete')
               AND (folder = ANY (folders || entry) OR action = 'move' AND folder = ANY (old_folders)
                    OR starts_with(path, prefix) OR is_folder AND action = 'trash' AND starts_with(prefix, path))
             GROUP BY date_trunc(?, at) ORDER BY 1 LIMIT 9000""";

    /**
     * The changes of one hour or minute. A folder counts as the files in it.
     *
     * @param first   the time of the first change
     * @param last    the time of the last change
     * @param changed files that were written, copied, moved or restored
     */
    public record Bar(Instant first, Instant last, long deleted, long changed) {
    }

    /** Returns the hours since {@code oldest}, or else the minutes of the day that begins at {@code day}. */
    static Chart of(Past oldest, Found folder, Optional<Instant> day) throws SQLException {
        Instant after = day.filter(oldest.moment()::isBefore).orElse(oldest.moment());
        return new Chart(oldest.moment(), Sql.rows(oldest.connection(), BARS,
                row -> new Bar(Instants.instant(row, 1), Instants.instant(row, 2), row.getLong(3), row.getLong(4)),
                folder.exists() ? folder.last() : null, folder.path().toString(), oldest.space(), after,
                day.map(begin -> begin.plus(LONGEST_DAY)).orElse(null), day.isPresent() ? "minute" : "hour"));
    }
}
