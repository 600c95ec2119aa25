package apidrive.directory.store;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.RowUsage;

/** Decides whether a space may get further pieces. No quota counts their rows, or the pieces of deleted files. */
final class PieceLimits {
    /**
     * The pieces of moved and deleted files stay for the restore window, and may hold twice the quota. A tiny piece
     * takes 2 KiB for its rows, and a quota below 16 MB counts as 16 MB.
     */
    private static final String HAS_TOO_MANY_RETIRED = """
            SELECT FROM directory.space
             WHERE space = ? AND quota IS NOT NULL AND GREATEST(quota, 16000000) < (
                   SELECT sum(piece.size * data_pieces + 2048) / 2
                     FROM directory.piece_set JOIN directory.piece USING (space, piece_set)
                    WHERE piece_set.space = space.space AND state = 'retired' AND number = 0)""";
    /** A row takes about 128 bytes. Listings can add 100,000 of them, which must not stop the repair. */
    private static final String HAS_TOO_MANY_DELETIONS = """
            SELECT FROM directory.space WHERE space = ? AND row_limit / 128 + 120000 < (
                   SELECT count(*) FROM directory.piece_deletion
                    WHERE store = ANY (ARRAY(SELECT store FROM directory.store WHERE store.space = space.space)))""";
    private static final String HAS_TOO_MANY_ROWS = """
            SELECT FROM directory.space JOIN directory.row_usage USING (space)
             WHERE space = ? AND counted + added >= row_limit""";
    private static final String ADD_ROWS = "UPDATE directory.row_usage SET added = added + ? WHERE space = ?";

    private PieceLimits() {
    }

    /** Returns a QUOTA_EXCEEDED that says why no further file of the space may become pieces; empty if one may. */
    static Optional<ProblemException> refusal(Connection connection, int space) throws SQLException {
        if (holds(connection, HAS_TOO_MANY_RETIRED, space) || hasTooManyDeletions(connection, space)) {
            return Optional.of(QUOTA_EXCEEDED.because("the stores still keep too many of your deleted files; try "
                    + "again in two days, or ask an administrator for a larger quota"));
        }
        return Sql.first(connection, HAS_TOO_MANY_ROWS, row -> QUOTA_EXCEEDED.because("the space has too many files "
                + "and pieces; delete files and empty the trash, or ask an administrator for a larger quota"), space);
    }

    /** Whether the space's own stores have too many keys to delete. Each write that they refuse adds one. */
    static boolean hasTooManyDeletions(Connection connection, int space) throws SQLException {
        return holds(connection, HAS_TOO_MANY_DELETIONS, space);
    }

    /** Counts rows against their space. Call it last: it locks the row that all writers there report to. */
    static void addRows(Connection connection, int space, int rows) throws SQLException {
        Sql.run(connection, ADD_ROWS, rows * RowUsage.ROW_BYTES, space);
    }

    private static boolean holds(Connection connection, String sql, int space) throws SQLException {
        return Sql.exists(connection, sql, space);
    }
}
