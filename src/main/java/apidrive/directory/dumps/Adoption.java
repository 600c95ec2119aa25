package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import apidrive.cluster.release.DeletionPause;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.connection.DataFingerprint;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.features.store.PieceDeletions;

/** Makes a directory that has gone back in time the current one of its drive. */
public final class Adoption {
    private static final Audit.Actor COMMAND_LINE = new Audit.Actor(Audit.Actor.COMMAND_LINE, null);
    /** More numbers than an epoch uses. Clients may still know the ids that were given out after the backup. */
    private static final long BIGINT_GAP = 1_000_000_000;
    private static final long INTEGER_GAP = 100_000;
    private static final String EPOCH = "SELECT epoch FROM directory.identity FOR UPDATE";
    private static final String SET_EPOCH = "UPDATE directory.identity SET epoch = ?, is_behind = false";
    private static final String END_JOB_LOCK = "UPDATE directory.job_lock SET number = number + 1, ends_at = 'epoch'";
    private static final String SEQUENCES = """
            SELECT attrelid::regclass::text, attname, atttypid = 'bigint'::regtype
              FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
             WHERE relnamespace = 'directory'::regnamespace AND relkind = 'r' AND attidentity <> ''""";
    private static final String ADVANCE_SEQUENCE = """
            SELECT setval(pg_get_serial_sequence('%1$s', '%2$s'), (SELECT COALESCE(max(%2$s), 0) + ? FROM %1$s))""";
    /** In the order of the primary key, so that each page of its index is written once. */
    private static final String CHECK_ALL_PINS = """
            INSERT INTO directory.revived_pin (pin)
            SELECT content FROM directory.content WHERE inline IS NULL
             UNION SELECT pin FROM directory.part UNION SELECT pin FROM directory.object_pin ORDER BY 1""";

    private record Sequence(String table, String column, long gap) {
    }

    private Adoption() {
    }

    /**
     * Begins a new epoch: ends all sessions and the job lock, skips the ids that the lost changes may have used,
     * replaces the {@link DataFingerprint}, pauses deletions, and schedules the check of all pins. The connection must
     * use the owner role and be in a transaction.
     *
     * @param atLeast       an epoch above all that the nodes remember; the directory's own is raised in any case
     * @param restoreWindow how long deletions pause, so that a later backup can still be restored instead
     * @param source        where the directory comes from, for the audit log
     * @return the new epoch
     */
    public static long adopt(Connection connection, long atLeast, Duration restoreWindow, String source)
            throws SQLException {
        TimeLimit.removeStatementTimeout(connection);
        long old = Sql.first(connection, EPOCH, row -> row.getLong(1))
                .orElseThrow(() -> new IllegalStateException("The database has no directory."));
        long epoch = Math.max(atLeast, old + 1);
        Sql.run(connection, SET_EPOCH, epoch);
        Sql.run(connection, END_JOB_LOCK);
        for (String table : DirectoryTables.shortLived(connection)) {
            Sql.run(connection, "DELETE FROM " + DirectoryTables.qualified(table));
        }
        advanceSequences(connection, epoch - old);
        DataFingerprint.replace(connection);
        DeletionPause.afterRestore(connection, restoreWindow);
        PieceDeletions.postponeRestored(connection);
        Sql.run(connection, CHECK_ALL_PINS);
        Audit.recordSuccess(connection, COMMAND_LINE, "adopt directory", source + " as epoch " + epoch);
        return epoch;
    }

    /** Skips one gap for each epoch, so that restoring the same backup twice gives other ids. */
    static void advanceSequences(Connection connection, long epochs) throws SQLException {
        List<Sequence> sequences = Sql.rows(connection, SEQUENCES, row ->
                new Sequence(row.getString(1), row.getString(2), row.getBoolean(3) ? BIGINT_GAP : INTEGER_GAP));
        for (Sequence sequence : sequences) {
            Sql.run(connection, ADVANCE_SEQUENCE.formatted(sequence.table(), sequence.column()),
                    Math.multiplyExact(epochs, sequence.gap()));
        }
    }
}
