package apidrive.common.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The version of a schema in a database, and the builds that may use it. A migration shuts out all builds that lack
 * it, unless its name says otherwise: {@code V5__add_colour_works_with_3.sql} admits those of versions 3 and 4.
 *
 * @param current     the number of the last migration; 0 if there is none
 * @param oldestBuild the lowest version whose builds work on this schema
 */
public record SchemaVersion(int current, int oldestBuild) {
    /** Flyway's description is the name of the file, with spaces for underscores. */
    private static final String QUERY = """
            SELECT max(major) AS current_version,
                   max(COALESCE(substring(description FROM ' works with ([0-9]+)$')::integer, major)) AS oldest_build
              FROM %s.flyway_schema_history, CAST(split_part(version, '.', 1) AS integer) AS major
             WHERE success""";
    private static final String HAS_HISTORY =
            "SELECT FROM pg_tables WHERE schemaname = ? AND tablename = 'flyway_schema_history'";

    /** Reads the version of a schema, which need not exist. */
    public static SchemaVersion read(Connection connection, Schema schema) throws SQLException {
        if (!Sql.exists(connection, HAS_HISTORY, schema.sqlName())) {
            return new SchemaVersion(0, 0);
        }
        return Sql.first(connection, query(schema), SchemaVersion::of).orElseThrow();
    }

    /** Returns a query with one row, which {@link #of} reads. */
    public static String query(Schema schema) {
        return QUERY.formatted(schema.sqlName());
    }

    public static SchemaVersion of(ResultSet row) throws SQLException {
        return new SchemaVersion(row.getInt("current_version"), row.getInt("oldest_build"));
    }

    /** Returns a message for the operator if the schema is too new for a build with migrations up to {@code build}. */
    public Optional<String> refusalOf(int build) {
        return build >= oldestBuild ? Optional.empty() : Optional.of("The database is newer than this build: its "
                + "schema has version " + current + ", which does not work with a build for version " + build
                + ". Deploy the WAR that migrated it, or a later one; nothing was changed.");
    }
}
