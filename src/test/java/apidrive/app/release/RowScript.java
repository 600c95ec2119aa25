package apidrive.app.release;

import java.util.ArrayList;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;

/** Writes all rows of a schema as SQL, like pg_dump, which the embedded PostgreSQL lacks. A superuser can run it. */
final class RowScript {
    static final String WITHOUT_TRIGGERS = "SET session_replication_role = replica;\n";

    private static final String PARTITIONS = """
            SELECT format('CREATE TABLE IF NOT EXISTS %s PARTITION OF %s %s; ALTER TABLE %1$s OWNER TO %4$s',
                          oid::regclass, inhparent::regclass, pg_get_expr(relpartbound, oid), relowner::regrole)
              FROM pg_class JOIN pg_inherits ON inhrelid = oid
             WHERE relnamespace = ?::regnamespace AND relkind = 'r'""";
    private static final String TABLES = """
            SELECT oid::regclass::text, string_agg(quote_ident(attname), ', ' ORDER BY attnum)
              FROM pg_class JOIN pg_attribute ON attrelid = oid AND attnum > 0 AND NOT attisdropped
             WHERE relnamespace = ?::regnamespace AND relkind = 'r' AND relname <> 'flyway_schema_history'
               AND attgenerated = ''
             GROUP BY oid ORDER BY 1""";
    private static final String ROWS = "SELECT quote_nullable(array_agg(whole)) FROM %s AS whole";
    private static final String REPLACE_ROWS =
            "DELETE FROM %1$s; INSERT INTO %1$s (%2$s) OVERRIDING SYSTEM VALUE SELECT %2$s FROM unnest(%3$s::%1$s[])";
    private static final String SEQUENCES = """
            SELECT format('SELECT setval(%L, %s)', schemaname || '.' || sequencename, last_value)
              FROM pg_sequences WHERE schemaname = ? AND last_value IS NOT NULL""";

    private RowScript() {
    }

    static String of(Database database, Schema schema) {
        List<String> statements = new ArrayList<>();
        statements.addAll(database.rows(PARTITIONS, row -> row.getString(1), schema.sqlName()));
        statements.addAll(database.rows(TABLES, table -> REPLACE_ROWS.formatted(table.getString(1), table.getString(2),
                database.first(ROWS.formatted(table.getString(1)), row -> row.getString(1)).orElseThrow()),
                schema.sqlName()));
        statements.addAll(database.rows(SEQUENCES, row -> row.getString(1), schema.sqlName()));
        return WITHOUT_TRIGGERS + String.join(";\n", statements);
    }
}
