package apidrive.directory.history;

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
    public static final String SAVE = """
            INSERT INTO directory.place (space, entry, parent, key, since, until)
            SELECT space, entry, parent, key, COALESCE(placed_at, leaving.created_at), now
              FROM leaving JOIN directory.space USING (space), (SELECT ?::timestamptz) AS given (now)
             WHERE account IS NOT NULL AND COALESCE(placed_at, leaving.created_at) < now""";
    private static final String FIND = """
            SELECT entry FROM directory.placement
             WHERE space = ? AND parent = ? AND key = ? AND since <= ? AND until > ? ORDER BY since DESC LIMIT 1""";
    private static final String DELETE_EXPIRED = """
            WITH expired AS (
                DELETE FROM directory.place WHERE ctid = ANY (ARRAY(
                    SELECT old.ctid FROM directory.space, LATERAL (
                        SELECT ctid FROM directory.place
                         WHERE place.space = space.space AND since < until
                           AND until <= ?::timestamptz - make_interval(days => history_days) ORDER BY until) AS old
                     LIMIT ?))
                RETURNING space, until),
            shortened AS (
                UPDATE directory.space SET history_since = GREATEST(history_since, until)
                  FROM (SELECT space, max(until) AS until FROM expired GROUP BY space) AS last
                 WHERE space.space = last.space)
            SELECT count(*) FROM expired""";

    private Places() {
    }

    /** Returns the number of the entry that had this key in this folder at a moment. */
    public static Optional<Long> find(Connection connection, int space, long folder, String key, Instant moment)
            throws SQLException {
        return Sql.first(connection, FIND, row -> row.getLong(1), space, folder, key, moment, moment);
    }

    /** Deletes up to {@code limit} places that were left before their space's history begins; returns how many. */
    static int deleteExpired(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.first(connection, DELETE_EXPIRED, row -> row.getInt(1), now, limit).orElseThrow();
    }
}
