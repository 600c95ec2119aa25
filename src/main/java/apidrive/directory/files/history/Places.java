package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.sql.Sql;

/**
 * The earlier places of files and folders in private spaces. A place is a folder and a name in it. Each statement that
 * moves or deletes an entry saves the place that it leaves, so the tree of any earlier moment can be read from
 * {@code entry} and {@code place}. The calling method owns the transaction.
 */
public final class Places {
    /**
     * Saves the places of the rows of {@code entry} that the statement has in its table {@code leaving}. The parameter
     * is the time of the change. Such a statement also sets {@code placed_at} of the entries that stay, to at least
     * its old value, so the times of one entry never overlap, whatever the clocks of the nodes say.
     */
    public static final String SAVE = saveUntil("?::timestamptz");
    private static final String FIND = """
            SELECT entry FROM directory.placement
             WHERE space = ? AND parent = ? AND key = ? AND since <= ? AND until > ? ORDER BY since DESC LIMIT 1""";
    /**
     * The place of a bucket tells that its name belongs to the space. An intruder who could delete it could claim that
     * name, and get the later uploads.
     */
    private static final String IS_OF_BUCKET = """
            right(place.key, 1) = '/' AND place.parent = (
                SELECT entry FROM directory.entry WHERE space = place.space AND parent IS NULL AND key = '/')""";
    /** {@code since < until} is always true, and selects the index {@code place_by_end}. */
    private static final String FORGET = """
            WITH deleted AS (DELETE FROM directory.place WHERE space = ? AND since < until AND NOT (%1$s))
            UPDATE directory.place SET since = until - interval '1 microsecond'
             WHERE space = ? AND since < until AND since < until - interval '1 microsecond' AND %1$s"""
            .formatted(IS_OF_BUCKET);
    private static final String DELETE_EXPIRED = """
            WITH expired AS (
                DELETE FROM directory.place WHERE ctid = ANY (ARRAY(
                    SELECT old.ctid FROM directory.space, LATERAL (
                        SELECT ctid FROM directory.place
                         WHERE place.space = space.space AND since < until
                           AND until <= ?::timestamptz - make_interval(days => history_days)
                           AND (until <= ?::timestamptz - make_interval(days => most_days) OR NOT (%s))
                         ORDER BY until) AS old
                     WHERE space > ? AND space <= ? LIMIT ?))
                RETURNING space, until),
            shortened AS (
                UPDATE directory.space SET history_since = GREATEST(history_since, until)
                  FROM (SELECT space, max(until) AS until FROM expired GROUP BY space) AS last
                 WHERE space.space = last.space)
            SELECT count(*) FROM expired""".formatted(IS_OF_BUCKET);

    private Places() {
    }

    /** Returns {@link #SAVE} for places that end at the time of an SQL expression, which may use {@code leaving}. */
    public static String saveUntil(String time) {
        return """
                INSERT INTO directory.place (space, entry, parent, key, since, until)
                SELECT space, entry, parent, key, COALESCE(placed_at, leaving.created_at), until
                  FROM leaving JOIN directory.space USING (space), LATERAL (SELECT %s) AS given (until)
                 WHERE account IS NOT NULL AND COALESCE(placed_at, leaving.created_at) < until""".formatted(time);
    }

    /** Returns the number of the entry that had this key in this folder at a moment. */
    public static Optional<Long> find(Connection connection, int space, long folder, String key, Instant moment)
            throws SQLException {
        return Sql.first(connection, FIND, row -> row.getLong(1), space, folder, key, moment, moment);
    }

    /** Keeps rewinds from finding the earlier tree of a space. The places of buckets shrink to an instant. */
    public static void forget(Connection connection, int space) throws SQLException {
        Sql.run(connection, FORGET, space, space);
    }

    /**
     * Deletes up to {@code limit} places that were left before their space's history begins; returns how many. Those
     * of buckets stay for the longest history that the space has had. Reads only the spaces with numbers above
     * {@code after}, up to {@code last}.
     */
    static int deleteExpired(Connection connection, Instant now, int after, int last, int limit) throws SQLException {
        return Sql.first(connection, DELETE_EXPIRED, row -> row.getInt(1), now, now, after, last, limit).orElseThrow();
    }
}
