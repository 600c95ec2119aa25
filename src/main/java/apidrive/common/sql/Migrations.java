package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.stream.Stream;
import javax.sql.DataSource;

import apidrive.common.job.Threads;
import apidrive.common.text.LowerCase;
import com.google.common.base.Throwables;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.baseline.BaselineMigrationConfigurationExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The migrations that a build has for one schema. The methods throw {@link IllegalStateException} with a message for
 * the operator if the database is too new or cannot be migrated.
 *
 * <p>All files, the grants and Flyway's history are committed in one transaction. Flyway alone would commit each by
 * itself: running nodes would see tables that they may not read, and a crash could leave a migration unrecorded.
 *
 * @param locations where Flyway finds the files
 */
public record Migrations(Schema schema, List<String> locations) {
    private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);
    /** Flyway logs too much. Without a strong reference its logger would lose its level. */
    private static final java.util.logging.Logger FLYWAY = java.util.logging.Logger.getLogger("org.flywaydb");
    /** Makes a target of Flyway include all files of a version; with "?", it need not name an existing file. */
    private static final String LAST_PART = ".999?";
    /** A prefix that no file has. */
    private static final String NO_FILES = "none";
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    /** Another node's migration may take hours, but a frozen node must not keep its locks. */
    private static final String TAKE_TURN = """
            SET LOCAL lock_timeout = 0; SET LOCAL statement_timeout = 0;
            SET LOCAL idle_in_transaction_session_timeout = '2min';
            SELECT pg_advisory_xact_lock(hashtext('apidrive migration ' || ?))""";
    /** Requests queue behind a waiting migration. It gives way before PostgreSQL looks for a deadlock, after 1 s. */
    private static final String GIVE_WAY = "SET LOCAL lock_timeout = '400ms'";
    /** Checked first, because Flyway would try ten times, a second apart, before it reports a missing privilege. */
    private static final String MAY_MIGRATE =
            "SELECT to_regnamespace(?) IS NOT NULL OR has_database_privilege(current_database(), 'CREATE')";

    /** Returns the migrations of this build. */
    public static Migrations of(Schema schema) {
        return new Migrations(schema, List.of("classpath:db-migrations/" + LowerCase.of(schema.name())));
    }

    /** Runs {@link #apply} as {@code owner} while other nodes may work, and repeats it until it gets its locks. */
    public int migrate(DataSource owner, DataSource runner) {
        String role = roleOf(new Database(runner));
        while (true) {
            try {
                return new Database(owner).inTransaction(connection -> {
                    takeTurn(connection);
                    Sql.run(connection, GIVE_WAY);
                    return apply(connection, role);
                });
            } catch (SqlFailure failure) {
                if (!failure.is(SqlFailure.LOCK_NOT_AVAILABLE) || !Threads.sleep(RETRY_PAUSE)) {
                    throw new IllegalStateException(schema.refusal() + failure.getMessage(), failure);
                }
                LOG.warn("a table is in use by a long transaction, so the migration begins again schema={}",
                        schema.sqlName());
            }
        }
    }

    /** Waits until no other transaction migrates the schema, and keeps others from it until this one ends. */
    public void takeTurn(Connection owner) throws SQLException {
        Sql.run(owner, TAKE_TURN, schema.sqlName());
    }

    /**
     * Runs the missing migrations in the open transaction of {@code owner}, and grants the role {@code runner} its
     * privileges. Leaves a newer schema as it is, including the grants of the newer build.
     *
     * @return the version that these migrations lead to
     */
    public int apply(Connection owner, String runner) throws SQLException {
        requireMayMigrate(owner);
        SchemaVersion found = SchemaVersion.read(owner, schema);
        return withFlyway(owner, settings -> {
            Flyway flyway = settings.placeholders(Map.of("runner", runner)).load();
            MigrationInfoService info = flyway.info();
            int build = lastVersion(info);
            found.refusalOf(build).ifPresent(reason -> {
                throw new IllegalStateException(reason);
            });
            if (found.current() > build) {
                LOG.info("using the schema of a later build schema={} version={}", schema.sqlName(), found.current());
            } else if (info.pending().length > 0) {
                LOG.info("migrating schema={} from={} to={}", schema.sqlName(), found.current(), build);
                flyway.migrate();
            } else {
                flyway.validate();
            }
            return build;
        });
    }

    /**
     * Runs the migrations up to {@code version} in the open transaction of {@code owner}, without the grants. Begins
     * with version 1, because Flyway would choose the baseline even if that is newer than the target.
     */
    public void applyUpTo(Connection owner, int version) throws SQLException {
        requireMayMigrate(owner);
        withFlyway(owner, settings -> {
            settings.getConfigurationExtension(BaselineMigrationConfigurationExtension.class)
                    .setBaselineMigrationPrefix(NO_FILES);
            return settings.target(version + LAST_PART).repeatableSqlMigrationPrefix(NO_FILES).load().migrate();
        });
    }

    /** Returns the version that these migrations lead to. Flyway needs a connection for that, to any database. */
    public int lastVersion(Connection any) throws SQLException {
        return withFlyway(any, settings -> lastVersion(settings.placeholderReplacement(false).load().info()));
    }

    /** Returns the role of these connections. Refuses quotes in it, because the grants cannot bind the name. */
    public static String roleOf(Database runner) {
        String role = runner.first("SELECT current_user", row -> row.getString(1)).orElseThrow();
        if (role.contains("\"") || role.contains("'") || role.contains("\\")) {
            throw new IllegalStateException("The role " + role + " has a quote in its name.");
        }
        return role;
    }

    private static int lastVersion(MigrationInfoService info) {
        return Stream.of(info.all()).filter(MigrationInfo::isVersioned).filter(file -> file.getState().isResolved())
                .mapToInt(file -> file.getVersion().getMajor().intValueExact()).max().orElseThrow();
    }

    private void requireMayMigrate(Connection owner) throws SQLException {
        if (!Sql.first(owner, MAY_MIGRATE, row -> row.getBoolean(1), schema.sqlName()).orElseThrow()) {
            throw new IllegalStateException(schema.refusal() + "The role may not create a schema in this database.");
        }
    }

    /** Throws SQLException if a lock was not available, so that the transaction can be repeated. */
    private <T> T withFlyway(Connection connection, Function<FluentConfiguration, T> work) throws SQLException {
        FLYWAY.setLevel(Level.OFF);
        try {
            return work.apply(Flyway.configure(Schema.class.getClassLoader())
                    .dataSource(SharedTransaction.of(connection)).locations(locations.toArray(String[]::new))
                    .schemas(schema.sqlName()).defaultSchema(schema.sqlName()).group(true));
        } catch (FlywayException e) {
            if (Throwables.getRootCause(e) instanceof SQLException cause && new SqlFailure(cause).isLockConflict()) {
                throw cause;
            }
            throw new IllegalStateException(schema.refusal() + e.getMessage(), e);
        }
    }
}
