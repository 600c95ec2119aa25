package apidrive.directory.base.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * A random value that changes whenever the directory may have lost commits. A sync app that finds a new value keeps
 * and uploads the files that the drive lacks, instead of deleting them. Thread-safe.
 *
 * <p>The value's row names the database and the transaction that wrote it. A restore brings the row back in another
 * database, timeline or transaction, and the first reader then replaces it. A hash of these facts would not do: two
 * recoveries from one backup can get the same timeline. Only a copy of PostgreSQL's files that is started without a
 * recovery goes unnoticed, until it is adopted.
 */
public final class DataFingerprint {
    /** The entry numbers to skip. The number is random, so that two restores of one backup give other ids. */
    private static final long MIN_GAP = 1_000_000_000L;
    private static final long MAX_GAP = 1_000_000_000_000L;
    /** VACUUM keeps the column xmin, also when it freezes or rewrites the row. */
    private static final String READ = """
            SELECT value FROM directory.data_fingerprint
             WHERE xmin = written_by AND written_in = directory.database_history()""";
    /** ON CONFLICT fails without the primary key, which pg_restore creates only after all rows and sequences. */
    private static final String CREATE = "INSERT INTO directory.data_fingerprint DEFAULT VALUES "
            + "ON CONFLICT (only_one) DO NOTHING";
    private static final String LOCK = "SELECT FROM directory.data_fingerprint FOR UPDATE";
    private static final String REPLACE =
            "UPDATE directory.data_fingerprint SET value = DEFAULT, written_in = DEFAULT, written_by = DEFAULT";
    private static final String SKIP_ENTRIES =
            "SELECT setval('directory.entry_entry_seq', nextval('directory.entry_entry_seq') + ?)";

    private final Database database;

    public DataFingerprint(Database database) {
        this.database = database;
    }

    /**
     * Returns the value, which is the same on all nodes. Runs one short query, except after a restore. Throws
     * {@link apidrive.common.sql.SqlFailure}, also while the database is being restored.
     */
    public String current() {
        return database.autocommit(DataFingerprint::read)
                .orElseGet(() -> database.inTransaction(DataFingerprint::replaceIfRestored));
    }

    /**
     * Replaces the value, and skips the entry numbers that apps may know as the ids of lost files. The connection must
     * be in a transaction.
     */
    public static void replace(Connection connection) throws SQLException {
        Sql.run(connection, REPLACE);
        Sql.run(connection, SKIP_ENTRIES, ThreadLocalRandom.current().nextLong(MIN_GAP, MAX_GAP));
    }

    /** Of several nodes that notice a restore at once, only the first replaces the value. */
    private static String replaceIfRestored(Connection connection) throws SQLException {
        Sql.run(connection, CREATE);
        Sql.run(connection, LOCK);
        if (read(connection).isEmpty()) {
            replace(connection);
        }
        return read(connection).orElseThrow();
    }

    private static Optional<String> read(Connection connection) throws SQLException {
        return Sql.first(connection, READ, row -> row.getString(1));
    }
}
