package apidrive.common.sql;

/**
 * The two schemas, each with migrations of its own in {@code db-migrations}. They may be in one database, but no
 * foreign key, statement or transaction touches both.
 *
 * <p>A new schema is created by one file, the baseline, whose name begins with B. The migrations in {@code from-rc1}
 * lead to the same schema from version 1, that of 1.0.0-rc.1. That has one file for each subject, which Flyway numbers
 * 1.01, 1.02 and so on. The version of a schema is the number before the dot.
 */
public enum Schema {
    /** The chunks and the state of one node. */
    NODE("apidrive", "APIDRIVE_JDBC_OWNER"),
    /** Everything that has a name, shared by all full nodes. */
    DIRECTORY("directory", "APIDRIVE_DIRECTORY_JDBC_OWNER (in a node's own database: APIDRIVE_JDBC_OWNER)");

    private static final String EXISTS = "SELECT FROM pg_namespace WHERE nspname = ?";

    private final String schema;
    private final String refusal;

    Schema(String schema, String ownerSetting) {
        this.schema = schema;
        this.refusal = "The database schema could not be migrated, and is unchanged. If a privilege is missing, let "
                + ownerSetting + " name a role that may create tables, or run 'apidrive migrate' with one. ";
    }

    /** Whether the database has this schema, in any version. */
    public boolean existsIn(Database database) {
        return database.first(EXISTS, _ -> true, schema).isPresent();
    }

    /** The name of the schema in PostgreSQL. */
    public String sqlName() {
        return schema;
    }

    /** The start of the message about a migration that has failed. */
    String refusal() {
        return refusal;
    }
}
