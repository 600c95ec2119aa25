package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;

/**
 * Reads a text that changes with each write to some tables, at the latest about ten seconds after its commit. It comes
 * from PostgreSQL's statistics and reads no table, so it also changes for a rollback.
 */
public final class WriteCounter {
    private static final String READ = """
            SELECT pg_postmaster_start_time() || ' ' || sum(pg_stat_get_tuples_inserted(oid)
                       + pg_stat_get_tuples_updated(oid) + pg_stat_get_tuples_deleted(oid))
              FROM pg_class WHERE relnamespace = ?::regnamespace AND relkind = 'r' AND (relname = ANY (?)) = ?""";

    private WriteCounter() {
    }

    /** Counts the writes to these tables, of which at least one must exist. */
    public static String of(Connection connection, Schema schema, Collection<String> tables) throws SQLException {
        return read(connection, schema, tables, true);
    }

    /** Counts the writes to all other tables of the schema. */
    public static String ofAllBut(Connection connection, Schema schema, Collection<String> tables)
            throws SQLException {
        return read(connection, schema, tables, false);
    }

    private static String read(Connection connection, Schema schema, Collection<String> tables, boolean areCounted)
            throws SQLException {
        return Sql.first(connection, READ, row -> row.getString(1), schema.sqlName(), tables.toArray(String[]::new),
                areCounted).orElseThrow();
    }
}
