package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;

/** The rules of the history, and the statements that measure it. The calling method owns the transaction. */
public final class History {
    /** The end of an item of the trash that an S3 delete marker hides. Such an item is not history. */
    public static final Instant NO_END = Instant.parse("9999-01-01T00:00:00Z");
    /** The smallest budget of a space without a quota, in bytes. */
    static final long MIN_BUDGET = 1_000_000_000;
    /** The budget in bytes, as an expression on a row of {@code space}. */
    public static final String BUDGET = """
            CASE WHEN quota IS NULL THEN GREATEST(%1$d, CASE WHEN peak_until > %2$s THEN 2 * peak END)
                 ELSE GREATEST(quota, CASE WHEN peak_until > %2$s THEN peak END) END"""
            .formatted(MIN_BUDGET, "(SELECT directory.guarded(now()))");
    /**
     * Begins a statement whose parameters are the time (null: that of the database) and the name of a space. The table
     * {@code kept} has the versions that have not expired, each current from {@code since} to {@code until}; the
     * latter is null unless it is history. {@code item} is the item of the trash that contains it. The table
     * {@code history} has the contents that only history uses.
     * The planner never runs a FULL JOIN as a nested loop, which would be quadratic with old statistics.
     */
    public static final String WITH_VERSIONS = """
            WITH RECURSIVE chosen AS (
                SELECT *, now - make_interval(days => history_days) AS horizon
                  FROM directory.guarded(COALESCE(?::timestamptz, now())) AS given (now), directory.space
                 WHERE name = ?),
            trashed AS (
                SELECT space, entry, entry AS item, deleted_at, ends_at FROM directory.trash
                 WHERE space = (SELECT space FROM chosen) AND ends_at < '%s'
                 UNION ALL
                SELECT space, child.entry, item, deleted_at, ends_at FROM trashed, LATERAL (
                    SELECT entry FROM directory.entry
                     WHERE space = trashed.space AND parent = trashed.entry ORDER BY key OFFSET 0) AS child),
            versions AS MATERIALIZED (
                SELECT * FROM trashed FULL JOIN (
                    SELECT content, size, found.* FROM directory.content AS bytes, LATERAL (
                        SELECT entry, version, COALESCE(first_at, stored_at) AS since, retired_at
                          FROM directory.version
                         WHERE space = bytes.space AND content = bytes.content OFFSET 0) AS found
                     WHERE space = (SELECT space FROM chosen)) AS stored USING (entry)),
            kept AS (
                SELECT entry, version, content, size, since, COALESCE(retired_at, deleted_at) AS until,
                       item, deleted_at
                  FROM versions, chosen
                 WHERE content IS NOT NULL AND (ends_at <= now OR retired_at <= horizon) IS NOT TRUE),
            history AS (
                SELECT content, size, max(until - since) AS lifetime, max(until) AS last, count(item) > 0 AS is_trash
                  FROM kept WHERE size > 0 GROUP BY content, size HAVING count(until) = count(*))
            """.formatted(NO_END);
    /** Replays the times of the versions, so it also finds a size that the space had between two measurements. */
    private static final String MEASURE = WITH_VERSIONS + """
            SELECT (SELECT sum(size) FROM history), peak.size, peak.until + (now - horizon)
              FROM chosen LEFT JOIN LATERAL (
                   SELECT sum(sum(step)) OVER (ORDER BY at) AS size,
                          COALESCE(lead(at) OVER (ORDER BY at), now) AS until
                     FROM kept, LATERAL (VALUES (since, size), (until, -size)) AS event (at, step)
                    WHERE at IS NOT NULL AND quota IS NULL
                    GROUP BY at ORDER BY 1 DESC, 2 DESC LIMIT 1) AS peak ON true""";
    /** Saved, because removing history also removes the evidence for the peak. */
    private static final String SAVE_PEAK = """
            UPDATE directory.space SET peak = new.size, peak_until = new.until
              FROM (SELECT ?::bigint, ?::timestamptz) AS new (size, until)
             WHERE name = ? AND quota IS NULL
               AND (peak IS NULL OR peak_until <= directory.guarded(now())
                    OR (peak, peak_until) < (new.size, new.until))""";
    private static final String BUDGET_OF = "SELECT %s FROM directory.space WHERE name = ?".formatted(BUDGET);
    private static final String SURPLUS = WITH_VERSIONS + """
            , ranked AS MATERIALIZED (
                SELECT * FROM kept FULL JOIN (
                    SELECT content, sum(size) OVER (ORDER BY lifetime DESC, last DESC, content) AS needed
                      FROM history) AS sums USING (content))
            SELECT entry, version, content, item, deleted_at FROM ranked
             WHERE needed > ? ORDER BY needed DESC LIMIT ?""";
    private static final String MARK_PARTIAL = """
            WITH ended AS (DELETE FROM directory.right WHERE space = ? AND entry = ?)
            UPDATE directory.trash SET is_partial = true WHERE space = ? AND entry = ? AND NOT is_partial""";

    /** The bytes of a space's history, and its budget. */
    record Size(long bytes, long budget) {
    }

    /** A version of the history. The last two are null unless it is in the trash. */
    record Version(long entry, int number, UUID content, Long item, Instant deletedAt) {
    }

    private record Measured(long bytes, long peak, Optional<Instant> peakUntil) {
    }

    private History() {
    }

    /**
     * Whether the caller may remove history early: the owner or a manager of the group, signed in with the account
     * itself, or an administrator in the spaces of others. So an app password or token destroys nothing of its owner.
     * True in a public space, which has no history.
     */
    public static boolean mayRemove(Connection connection, String space, Caller caller) throws SQLException {
        return FilePath.isPublic(space)
                || mayRemove(space, caller, Roles.has(connection, space, caller, GroupRole.MANAGER));
    }

    /** Whether the caller may remove history early, given whether it is the owner or a manager. */
    public static boolean mayRemove(String space, Caller caller, boolean isManager) {
        return FilePath.isPublic(space) || (isManager ? caller.credential().isEmpty() : caller.isAdministrator());
    }

    /** Throws FORBIDDEN unless the caller {@linkplain #mayRemove may remove history}. */
    public static void requireRemover(Connection connection, String space, Caller caller) throws SQLException {
        if (!mayRemove(connection, space, caller)) {
            throw Roles.refusal(GroupRole.MANAGER, "delete versions and the trash for good, after signing in with "
                    + "their password; a share, token, app password or key is not enough");
        }
    }

    /**
     * Records that a file in an item of the trash has lost its last version. The one before may be a draft from before
     * a share, so the file's shares end, and recipients can no longer restore the item.
     */
    public static void markPartial(Connection connection, int space, long item, long file) throws SQLException {
        Sql.run(connection, MARK_PARTIAL, space, file, space, item);
    }

    /** Reads all versions of the space, and updates its peak. Empty if the space has been deleted. */
    static Optional<Size> measure(Connection connection, String space, Instant now) throws SQLException {
        Measured found = Sql.first(connection, MEASURE,
                row -> new Measured(row.getLong(1), row.getLong(2), Instants.nullable(row, 3)), now, space)
                .orElse(new Measured(0, 0, Optional.empty()));
        if (2 * found.peak() > MIN_BUDGET) {
            Sql.run(connection, SAVE_PEAK, found.peak(), found.peakUntil().orElseThrow(), space);
        }
        return Sql.first(connection, BUDGET_OF, row -> new Size(found.bytes(), row.getLong(1)), space);
    }

    /** Returns at most {@code limit} of the versions that must go so that {@code bytes} stay, in their order. */
    static List<Version> surplus(Connection connection, String space, Instant now, long bytes, int limit)
            throws SQLException {
        return Sql.rows(connection, SURPLUS, row -> new Version(row.getLong(1), row.getInt(2),
                row.getObject(3, UUID.class), row.getObject(4, Long.class), Instants.nullable(row, 5).orElse(null)),
                now, space, bytes, limit);
    }
}
