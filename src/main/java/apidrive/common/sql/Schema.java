package apidrive.common.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.logging.Level;
import javax.sql.DataSource;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the schema {@code apidrive} to the version of this build, and refuses a newer schema. */
public final class Schema {
    private static final Logger LOG = LoggerFactory.getLogger(Schema.class);
    /** Flyway logs too much. Without a strong reference its logger would lose its level. */
    private static final java.util.logging.Logger FLYWAY = java.util.logging.Logger.getLogger("org.flywaydb");
    private static final String NAME = "apidrive";
    private static final String LOCATION = "classpath:db-migrations";
    private static final String CURRENT_USER = "SELECT current_user";
    /** Checked first, because Flyway would try ten times, a second apart, before it reports a missing privilege. */
    private static final String MAY_MIGRATE = """
            SELECT to_regnamespace('apidrive') IS NOT NULL OR has_database_privilege(current_database(), 'CREATE')""";
    private static final String REFUSED = "The database schema could not be migrated. Either let "
            + "APIDRIVE_JDBC_OWNER name a role that may create tables, or migrate with one first. ";

    private interface RowReader<T> {
        T of(ResultSet row) throws SQLException;
    }

    private Schema() {
    }

    /**
     * Migrates as {@code owner}, and grants the role of {@code runner} the privileges that it needs. Nodes that start
     * at the same time take turns. Throws {@link IllegalStateException} with a message for the operator if the
     * database is newer than this build or cannot be migrated.
     */
    public static void migrate(DataSource owner, DataSource runner) {
        FLYWAY.setLevel(Level.WARNING);
        if (!mayMigrate(owner)) {
            throw new IllegalStateException(REFUSED + "The role may not create a schema in this database.");
        }
        Flyway flyway = Flyway.configure(Schema.class.getClassLoader())
                .dataSource(owner)
                .locations(LOCATION)
                .schemas(NAME)
                .defaultSchema(NAME)
                .placeholders(Map.of("runner", roleOf(runner)))
                .lockRetryCount(-1)  // no limit: another node's migration may take hours
                .load();
        try {
            MigrationInfoService info = flyway.info();  // each call reads all migrations
            refuseNewer(info);
            int pending = info.pending().length;
            if (pending > 0) {
                LOG.info("migrating the schema, or waiting for another node to do so pending={}", pending);
                int steps = flyway.migrate().migrationsExecuted;
                LOG.info("schema migrated steps={} version={}", steps, flyway.info().current().getVersion());
                refuseNewer(flyway.info());  // a newer build may have migrated while this one waited
            }
            flyway.validate();
        } catch (FlywayException e) {
            throw new IllegalStateException(REFUSED + e.getMessage(), e);
        }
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

    private static boolean mayMigrate(DataSource owner) {
        return queryOne(owner, MAY_MIGRATE, row -> row.getBoolean(1));
    }

    private static String roleOf(DataSource runner) {
        return queryOne(runner, CURRENT_USER, row -> requireQuotable(row.getString(1)));
    }

    private static <T> T queryOne(DataSource source, String query, RowReader<T> reader) {
        return new Database(source).autocommit(connection -> {
            try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
                row.next();
                return reader.of(row);
            }
        });
    }

    /** Refuses quotes in a role name, because the migration cannot bind the name and puts it in double quotes. */
    private static String requireQuotable(String role) throws SQLException {
        if (role.contains("\"") || role.contains("'") || role.contains("\\")) {
            throw new SQLException("the role " + role + " has a quote in its name", "42602");
        }
        return role;
    }
}
