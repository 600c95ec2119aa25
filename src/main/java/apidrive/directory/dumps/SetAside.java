package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.sql.Sql;

/**
 * Keys and indexes that are dropped while rows are loaded, and then created again, as pg_restore does. PostgreSQL then
 * checks all rows with one join or sort, not with a lookup for each. They return in their old order, which decides the
 * order of cascading deletions. The connection must use the owner role and be in a transaction.
 *
 * @param creations the statements that create them again
 */
record SetAside(List<String> creations) {
    static final SetAside NOTHING = new SetAside(List.of());

    private static final String FOREIGN_KEYS = """
            SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
                   format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname,
                          pg_get_constraintdef(oid))
              FROM pg_constraint WHERE connamespace = 'directory'::regnamespace AND contype = 'f' AND convalidated
             ORDER BY oid""";
    /** An index stays if a view needs it, or if a DBA has given it a property that its definition may lack. */
    private static final String INDEXES = """
            SELECT CASE WHEN key.oid IS NULL THEN format('DROP INDEX %s', indexrelid::regclass)
                        ELSE format('ALTER TABLE %s DROP CONSTRAINT %I', indrelid::regclass, conname) END,
                   CASE WHEN key.oid IS NULL THEN pg_get_indexdef(indexrelid)
                        ELSE format('ALTER TABLE %s ADD CONSTRAINT %I %s', indrelid::regclass, conname,
                                    pg_get_constraintdef(key.oid)) END
              FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid
              LEFT JOIN pg_constraint AS key ON conindid = indexrelid AND contype <> 'f'
             WHERE indrelid = ?::regclass AND indisvalid AND NOT indisreplident AND NOT indisclustered
               AND reltablespace = 0 AND reloptions IS NULL
               AND NOT EXISTS (SELECT FROM pg_depend WHERE refobjid IN (key.oid, indexrelid) AND deptype = 'n')
             ORDER BY indexrelid""";

    /** Drops the foreign keys of the directory. */
    static SetAside foreignKeys(Connection connection) throws SQLException {
        return drop(connection, FOREIGN_KEYS);
    }

    /** Drops the indexes of a table, with its primary and unique keys. */
    static SetAside indexes(Connection connection, String table) throws SQLException {
        return drop(connection, INDEXES, DirectoryTables.qualified(table));
    }

    /** Creates them again; throws if a row violates a key. */
    void putBack(Connection connection) throws SQLException {
        execute(connection, creations);
    }

    private static SetAside drop(Connection connection, String query, Object... values) throws SQLException {
        List<String> drops = new ArrayList<>();
        List<String> creations = new ArrayList<>();
        Sql.each(connection, query, row -> {
            drops.add(row.getString(1));
            creations.add(row.getString(2));
        }, values);
        execute(connection, drops);
        return new SetAside(creations);
    }

    /** Prepares nothing, because a question mark in a definition is no parameter. */
    private static void execute(Connection connection, List<String> statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
