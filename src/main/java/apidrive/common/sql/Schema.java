package apidrive.common.sql;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Level;
import javax.sql.DataSource;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two schemas, each with migrations of its own in {@code db-migrations}. They may be in one database, but no
 * foreign key, statement or transaction touches both.
 *
 * <p>Version 1 has one file for each subject, which Flyway numbers 1.01, 1.02 and so on. The version of a schema is
 * the number before the dot.
 */
public enum Schema {
    /** The chunks and the state of one node. */
    NODE("apidrive", "APIDRIVE_JDBC_OWNER"),
    /** Everything that has a name, shared by all full nodes. */
    DIRECTORY("directory", "APIDRIVE_DIRECTORY_JDBC_OWNER (in a node's own database: APIDRIVE_JDBC_OWNER)");

    private static final Logger LOG = LoggerFactory.getLogger(Schema.class);
    /** Flyway logs too much. Without a strong reference its logger would lose its level. */
    private static final java.util.logging.Logger FLYWAY = java.util.logging.Logger.getLogger("org.flywaydb");
    /** Makes a target of Flyway include all files of a version; with "?", it need not name an existing file. */
    private static final String LAST_PART = ".999?";
    private static final String CURRENT_USER = "SELECT current_user";
    /** Checked first, because Flyway would try ten times, a second apart, before it reports a missing privilege. */
    private static final String MAY_MIGRATE =
            "SELECT to_regnamespace(?) IS NOT NULL OR has_database_privilege(current_database(), 'CREATE')";
    private static final String EXISTS = "SELECT FROM pg_namespace WHERE nspname = ?";

    private final String schema;
    private final String refusal;

    Schema(String schema, String ownerSetting) {
        this.schema = schema;
        this.refusal = "The database schema could not be migrated. Either let " + ownerSetting
                + " name a role that may create tables, or migrate with one first. ";
    }

    /** Whether the database has this schema, in any version. */
    public boolean existsIn(Database database) {
        return database.first(EXISTS, row -> true, schema).isPresent();
    }

    /**
     * Migrates as {@code owner}, and grants the role of {@code runner} the privileges that it needs. Nodes that start
     * at the same time take turns. Throws {@link IllegalStateException} with a message for the operator if the
     * database is newer than this build or cannot be migrated.
     *
     * @return the version of the schema
     */
    public int migrate(DataSource owner, DataSource runner) {
        Flyway flyway = configure(owner).placeholders(Map.of("runner", roleOf(runner))).load();
        try {
            MigrationInfoService info = flyway.info();  // each call reads all migrations
            refuseNewer(info);
            int pending = info.pending().length;
            if (pending > 0) {
                LOG.info("migrating, or waiting for another node to do so schema={} pending={}", schema, pending);
                int steps = flyway.migrate().migrationsExecuted;
                info = flyway.info();
                LOG.info("schema migrated schema={} steps={} version={}", schema, steps, info.current().getVersion());
                refuseNewer(info);  // a newer build may have migrated while this one waited
            }
            flyway.validate();
            return info.current().getVersion().getMajor().intValueExact();
        } catch (FlywayException e) {
            throw new IllegalStateException(refusal + e.getMessage(), e);
        }
    }

    /**
     * Runs the migrations up to {@code version}, for loading the dump of an earlier build, and grants no privileges.
     * Does nothing if the schema is that far already. Throws like {@link #migrate}.
     */
    public void migrateTo(DataSource owner, int version) {
        try {
            configure(owner).target(version + LAST_PART)
                    .repeatableSqlMigrationPrefix("none").validateOnMigrate(false).load().migrate();
        } catch (FlywayException e) {
            throw new IllegalStateException(refusal + e.getMessage(), e);
        }
    }

    private FluentConfiguration configure(DataSource owner) {
        FLYWAY.setLevel(Level.WARNING);
        if (!new Database(owner).first(MAY_MIGRATE, row -> row.getBoolean(1), schema).orElseThrow()) {
            throw new IllegalStateException(refusal + "The role may not create a schema in this database.");
        }
        return Flyway.configure(Schema.class.getClassLoader())
                .dataSource(owner)
                .locations("classpath:db-migrations/" + name().toLowerCase(Locale.ROOT))
                .schemas(schema)
                .defaultSchema(schema)
                .lockRetryCount(-1);  // no limit: another node's migration may take hours
    }

    private static void refuseNewer(MigrationInfoService info) {
        for (MigrationInfo applied : info.applied()) {
            if (applied.getState() == MigrationState.FUTURE_SUCCESS) {
                throw new IllegalStateException("The database is newer than this build: it has migration "
                        + applied.getVersion() + " (" + applied.getDescription()
                        + "). Deploy the WAR that made it, or a later one; nothing was changed.");
            }
        }
    }

    private static String roleOf(DataSource runner) {
        return new Database(runner).first(CURRENT_USER, row -> requireQuotable(row.getString(1))).orElseThrow();
    }

    /** Refuses quotes in a role name, because the migration cannot bind the name and puts it in double quotes. */
    private static String requireQuotable(String role) throws SQLException {
        if (role.contains("\"") || role.contains("'") || role.contains("\\")) {
            throw new SQLException("the role " + role + " has a quote in its name", "42602");
        }
        return role;
    }
}
