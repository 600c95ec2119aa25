package apidrive.api.admin.node;

import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Document;

/** Reads PostgreSQL's statistics: size, partitions, connections and slow statements. */
public final class DatabaseStatistics {
    private static final int MAX_STATEMENTS = 20;
    private static final int MAX_PARTITIONS = 1_000;
    private static final String SERVER = """
            SELECT current_setting('server_version'), pg_database_size(current_database()),
                   current_setting('max_connections')::integer, pg_postmaster_start_time(), pg_is_in_recovery(),
                   current_setting('synchronous_commit'), current_setting('fsync')""";
    private static final String UNSAFE = """
            SELECT name FROM unnest(ARRAY['fsync', 'synchronous_commit']) AS name
             WHERE current_setting(name) = 'off'""";
    private static final String PARTITIONS = """
            SELECT expiry.partition, expiry.starts_at, expiry.ends_at, expiry.bytes,
                   GREATEST(pg_class.reltuples, 0)::bigint, pg_relation_size(pg_class.oid) = 0
            FROM apidrive_view.expiry_partitions AS expiry
            LEFT JOIN pg_class ON pg_class.oid = to_regclass(expiry.partition)
            ORDER BY expiry.starts_at NULLS FIRST, expiry.expiry_partition DESC LIMIT ?""";
    private static final String CONNECTIONS = """
            SELECT COALESCE(application_name, ''), COALESCE(state, 'other'), count(*) FROM pg_stat_activity
             WHERE datname = current_database() GROUP BY 1, 2 ORDER BY 3 DESC, 1, 2""";
    private static final String RUNNING = """
            SELECT left(query, 300), extract(epoch FROM clock_timestamp() - query_start) * 1000,
                   COALESCE(wait_event, '')
              FROM pg_stat_activity
             WHERE datname = current_database() AND state = 'active' AND pid <> pg_backend_pid()
               AND query_start IS NOT NULL
             ORDER BY query_start LIMIT ?""";
    private static final String EXTENSION = """
            SELECT quote_ident(nspname) FROM pg_extension JOIN pg_namespace ON pg_namespace.oid = extnamespace
             WHERE extname = 'pg_stat_statements'""";
    private static final String SLOWEST = """
            SELECT left(query, 300), calls, mean_exec_time, max_exec_time FROM %s.pg_stat_statements
             WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
             ORDER BY mean_exec_time DESC LIMIT ?""";

    private final Database database;

    public DatabaseStatistics(Database database) {
        this.database = database;
    }

    /** Returns all statistics. {@code Bytes} is the size of the whole database. */
    Document describe() {
        Document server = database.first(SERVER, row -> new Document().with("Version", row.getString(1))
                .with("Bytes", row.getLong(2)).with("StartedAt", Instants.instant(row, 4))
                .with("Standby", row.getBoolean(5)).with("SynchronousCommit", row.getString(6))
                .with("Fsync", row.getString(7)).with("MaxConnections", row.getInt(3))).orElseThrow();
        return server.with("Connections", connections()).with("Partitions", partitions()).with("Running", running())
                .with("Slowest", slowest().orElse(null));
    }

    /** Returns the names of the settings that are off, so that a crash can lose committed transactions. */
    public List<String> unsafeSettings() {
        return database.rows(UNSAFE, row -> row.getString(1));
    }

    /**
     * Returns at most 1,000 partitions: those for pinned chunks, which have no times and are never dropped, then the
     * others in order of expiry. {@code Rows} is as of the last ANALYZE.
     */
    private List<Document> partitions() {
        return database.rows(PARTITIONS, row -> new Document().with("Name", row.getString(1))
                .with("StartsAt", Instants.nullable(row, 2).orElse(null))
                .with("EndsAt", Instants.nullable(row, 3).orElse(null)).with("Bytes", row.getLong(4))
                .with("Rows", row.getLong(5)).with("IsEmpty", row.getBoolean(6)), MAX_PARTITIONS);
    }

    /** Returns the number of connections of each program in each state. */
    private List<Document> connections() {
        return database.rows(CONNECTIONS, row -> new Document().with("Program", row.getString(1))
                .with("State", row.getString(2)).with("Count", row.getLong(3)));
    }

    /** Returns the running statements, oldest first. {@code WaitsFor} is the wait event, or empty. */
    private List<Document> running() {
        return database.rows(RUNNING, row -> new Document().with("Sql", row.getString(1))
                .with("Ms", row.getDouble(2)).with("WaitsFor", row.getString(3)), MAX_STATEMENTS);
    }

    /** Returns the statements with the highest mean time; empty if pg_stat_statements is missing or not readable. */
    private Optional<List<Document>> slowest() {
        Optional<String> schema = database.first(EXTENSION, row -> row.getString(1));
        try {
            return schema.map(name -> database.rows(SLOWEST.formatted(name), row -> new Document()
                    .with("Sql", row.getString(1)).with("Calls", row.getLong(2)).with("MeanMs", row.getDouble(3))
                    .with("MaxMs", row.getDouble(4)), MAX_STATEMENTS));
        } catch (SqlFailure failure) {
            return Optional.empty();
        }
    }
}
