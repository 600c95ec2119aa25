package apidrive.directory.files.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * How many files changed in a folder or by an actor, and when.
 *
 * @param start the earliest moment of the history
 * @param bars  the hours or minutes that have changes, the oldest first; at most those of a year or of a day
 */
public record Chart(Instant start, List<Bar> bars) {

    private static final Duration LONGEST_DAY = Duration.ofHours(25);  // when summer time ends
    /** The actions that change the place or the content of their entry. */
    static final List<Action> CHANGES = List.of(Action.WRITE, Action.CREATE, Action.COPY, Action.MOVE, Action.TRASH,
            Action.RESTORE, Action.DELETE);
    /** Whether a row of {@code change} has one of these. */
    static final String IS_CHANGE =
            CHANGES.stream().map(Action::text).collect(Collectors.joining("', '", "action IN ('", "')"));
    /** Only the first row of a rewind has the credential that started it. */
    static final String IS_CHANGE_OR_REWIND = "(%s OR action = 'rewind')".formatted(IS_CHANGE);

    /** The placeholders are the table {@code given}, and the condition that selects the rows. */
    private static final String BARS = """
            WITH asked AS (SELECT ?::timestamptz AS after, ?::timestamptz AS before, ?::text AS unit), given AS (%s)
            SELECT min(at), max(at),
                   sum(counted) FILTER (WHERE is_deletion), sum(counted) FILTER (WHERE NOT is_deletion)
              FROM directory.change, asked, given,
                   LATERAL (SELECT CASE WHEN is_folder THEN GREATEST(files, 1) ELSE 1 END,
                                   action IN ('trash', 'delete')) AS row (counted, is_deletion)
             WHERE at > after AND at < COALESCE(before, 'infinity') AND %s
             GROUP BY date_trunc(unit, at) ORDER BY 1 LIMIT 9000""";
    /** The path finds the changes of a folder that has been deleted, and the number those under an earlier name. */
    private static final String OF_FOLDER = BARS.formatted(
            "SELECT ?::integer AS here, ?::bigint AS folder, ?::text AS prefix", """
                    space = here AND %s
                    AND (folder = ANY (folders || entry) OR action = 'move' AND folder = ANY (old_folders)
                         OR starts_with(path, prefix)
                         OR is_folder AND action = 'trash' AND starts_with(prefix, path))"""
                    .formatted(IS_CHANGE));
    private static final String OF_ACTOR = BARS.formatted(
            "SELECT ?::integer[] AS spaces, ?::uuid AS actor_id, ?::text AS person",
            "space = ANY (spaces) AND %s AND %s".formatted(IS_CHANGE_OR_REWIND, Actor.HAS_ROW));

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
        return read(oldest.connection(), OF_FOLDER, oldest.moment(), day, oldest.space(),
                folder.exists() ? folder.last() : null, folder.path().toString());
    }

    /** Returns the hours since {@code start} or the minutes of a day, with the changes of an actor in some spaces. */
    static Chart of(Connection connection, Actor actor, List<Integer> spaces, Instant start,
            Optional<Instant> day) throws SQLException {
        return read(connection, OF_ACTOR, start, day,
                Sql.array(connection, "integer", spaces, space -> space), actor.id(), actor.person());
    }

    private static Chart read(Connection connection, String sql, Instant start, Optional<Instant> day,
            Object... given) throws SQLException {
        Stream<Object> asked = Stream.of(day.filter(start::isBefore).orElse(start),
                day.map(begin -> begin.plus(LONGEST_DAY)).orElse(null), day.isPresent() ? "minute" : "hour");
        return new Chart(start, Sql.rows(connection, sql,
                row -> new Bar(Instants.instant(row, 1), Instants.instant(row, 2), row.getLong(3), row.getLong(4)),
                Stream.concat(asked, Stream.of(given)).toArray()));
    }
}
