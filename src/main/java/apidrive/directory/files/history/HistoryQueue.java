package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;

/**
 * The rows of {@code space_history}, which say when {@link HistoryJob} has work in a space. A trigger marks a space
 * when the ledger folds a change of it. The calling method owns the transaction, which must prefer indexes.
 */
final class HistoryQueue {
    /** The query for {@link apidrive.directory.files.trash.CleanupTurns}: spaces that may have expired versions. */
    static final String EXPIRING = """
            SELECT space, (SELECT name FROM directory.space WHERE space = noted.space), NULL
              FROM directory.space_history AS noted
             WHERE expires_at <= (SELECT directory.guarded(?)) ORDER BY expires_at LIMIT 100""";

    private static final int BATCH = 100;  // spaces in a transaction
    private static final String TAKE_CHANGED = """
            UPDATE directory.space_history SET is_changed = false
             WHERE space = ANY (ARRAY(SELECT space FROM directory.space_history WHERE is_changed AND space <> ?
                                       ORDER BY space LIMIT ? FOR UPDATE SKIP LOCKED))
            RETURNING space""";
    /** A version that becomes history later also expires later. */
    private static final String SET_EXPIRY = """
            UPDATE directory.space_history AS noted SET expires_at = (
                   SELECT LEAST(directory.guarded(?), (SELECT min(retired_at) FROM directory.version
                                                        WHERE version.space = space.space))
                          + make_interval(days => history_days)
                     FROM directory.space WHERE space = noted.space)
             WHERE space = ANY (?)""";
    /** Pauses are multiples of the time that a space took, so that large spaces do not keep the database busy. */
    private static final String SET_DUE = """
            UPDATE directory.space_history AS noted SET due_at = LEAST(due_at, LEAST(counted_at, ?) + (
                   SELECT CASE WHEN %s > %s THEN 2 * took ELSE interval '1 minute' + 200 * took END
                     FROM directory.space WHERE space = noted.space))
             WHERE space = ANY (?)""".formatted(History.ESTIMATE, History.BUDGET);
    private static final String SPACES = """
            SELECT space, (SELECT name FROM directory.space WHERE space = noted.space)
              FROM directory.space_history AS noted WHERE NOT %s AND
            """.formatted(History.IS_REWINDING.formatted("noted.space"));
    private static final String DUE = SPACES + "due_at <= ? ORDER BY due_at LIMIT 1";
    private static final String LARGEST_IN_SLOTS = SPACES + """
            (SELECT true FROM directory.store, LATERAL (
                    SELECT FROM directory.piece WHERE store = store.store AND space = noted.space LIMIT 1) AS one
              WHERE kind <> 'server' LIMIT 1) IS NULL
             ORDER BY bytes DESC LIMIT 1""";
    private static final String SAVE_COUNT =
            "UPDATE directory.space_history SET bytes = ?, copied_bytes = ?, hidden_bytes = ? WHERE space = ?";
    /** The budget of a space that does not change shrinks when its peak ends. */
    private static final String END_VISIT = """
            UPDATE directory.space_history AS noted
               SET counted_at = now, took = given.took, due_at = CASE WHEN is_finished THEN (
                       SELECT GREATEST(peak_until, now + interval '1 hour') FROM directory.space
                        WHERE space = noted.space AND peak_until > directory.guarded(now()))
                   ELSE now + interval '1 second' + 2 * given.took END
              FROM (SELECT ?::timestamptz, ? * interval '1 ms', ?::boolean) AS given (now, took, is_finished)
             WHERE space = ?""";

    /** A private space. */
    record Space(int number, String name) {
    }

    private HistoryQueue() {
    }

    /**
     * Decides when a batch of the changed spaces is due: soon if the ledger says that one is over its budget. Returns
     * whether more may be waiting. The space {@code visited} keeps its mark until its visit has ended.
     */
    static boolean scheduleChanged(Connection connection, int visited, Instant now) throws SQLException {
        // Separate statements, so that the later ones see all changes whose marks the first has removed.
        List<Integer> changed = Sql.rows(connection, TAKE_CHANGED, row -> row.getInt(1), visited, BATCH);
        if (!changed.isEmpty()) {
            scheduleExpiry(connection, changed, now);
            Sql.run(connection, SET_DUE, now, Sql.array(connection, "integer", changed, space -> space));
        }
        return changed.size() == BATCH;
    }

    /** Notes when the next version of each space expires. */
    static void scheduleExpiry(Connection connection, List<Integer> spaces, Instant now) throws SQLException {
        Sql.run(connection, SET_EXPIRY, now, Sql.array(connection, "integer", spaces, space -> space));
    }

    /** Returns the space whose count is most overdue. It stays due until {@link #endVisit}. */
    static Optional<Space> due(Connection connection, Instant now) throws SQLException {
        return Sql.first(connection, DUE, row -> new Space(row.getInt(1), row.getString(2)), now);
    }

    /** Returns the space with the most history, but none with pieces in other stores: these free no slot. */
    static Optional<Space> largestInSlots(Connection connection) throws SQLException {
        return Sql.first(connection, LARGEST_IN_SLOTS, row -> new Space(row.getInt(1), row.getString(2)));
    }

    /** Saves the figures of a complete count. */
    static void save(Connection connection, int space, HistoryCount count) throws SQLException {
        Sql.run(connection, SAVE_COUNT, count.bytes(), count.copiedBytes(), count.hiddenBytes(), space);
    }

    /** Notes the end of a visit. If it has failed or left work, the space is due again soon. */
    static void endVisit(Connection connection, int space, Instant now, Duration took, boolean isFinished)
            throws SQLException {
        Sql.run(connection, END_VISIT, now, took.toMillis(), isFinished, space);
    }
}
