package apidrive.api.admin.node;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;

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
            ORDER BY expiry.starts_at NULLS FIRST LIMIT ?""";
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

    /** The PostgreSQL server. {@code bytes} is the size of the whole database. */
    public record Server(String version, long bytes, int maxConnections, Instant startedAt, boolean isStandby,
            String synchronousCommit, String fsync) {
    }

    /**
     * An expiry partition, with {@code rows} as of the last ANALYZE. The times are empty for the partition of pinned
     * chunks, which is never dropped.
     */
    public record Partition(String name, Optional<Instant> startsAt, Optional<Instant> endsAt, long bytes, long rows,
            boolean isEmpty) {
    }

    /** The number of connections of one program in one state. */
    public record Connections(String program, String state, long count) {
    }

    /** A running statement. {@code waitsFor} is its wait event, or empty. */
    public record Running(String sql, double millis, String waitsFor) {
    }

    /** A statement as {@code pg_stat_statements} counts it. */
    public record Slow(String sql, long calls, double meanMillis, double maxMillis) {
    }

    private final Database database;

    public DatabaseStatistics(Database database) {
        this.database = database;
    }

    public Server server() {
        return list(SERVER, row -> new Server(row.getString(1), row.getLong(2), row.getInt(3),
                Instants.instant(row, 4), row.getBoolean(5), row.getString(6), row.getString(7))).get(0);
    }

    /** Returns the names of the settings that are off, so that a crash can lose committed transactions. */
    public List<String> unsafeSettings() {
        return list(UNSAFE, row -> row.getString(1));
    }

    /** Returns at most 1,000 partitions: the one for pinned chunks, then the others in order of expiry. */
    public List<Partition> partitions() {
        return list(PARTITIONS, row -> new Partition(row.getString(1), Instants.nullable(row, 2),
                Instants.nullable(row, 3), row.getLong(4), row.getLong(5), row.getBoolean(6)), MAX_PARTITIONS);
    }

    public List<Connections> connections() {
        return list(CONNECTIONS, row -> new Connections(row.getString(1), row.getString(2), row.getLong(3)));
    }

    /** Returns the running statements, oldest first. */
    public List<Running> running() {
        return list(RUNNING, row -> new Running(row.getString(1), row.getDouble(2), row.getString(3)), MAX_STATEMENTS);
    }

    /** Returns the statements with the highest mean time; empty if pg_stat_statements is missing or not readable. */
    public Optional<List<Slow>> slowest() {
        List<String> schema = list(EXTENSION, row -> row.getString(1));
        if (schema.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(list(SLOWEST.formatted(schema.get(0)), row -> new Slow(row.getString(1), row.getLong(2),
                    row.getDouble(3), row.getDouble(4)), MAX_STATEMENTS));
        } catch (SqlFailure failure) {
            return Optional.empty();
        }
    }

    private <T> List<T> list(String sql, Sql.Reader<T> reader, Object... values) {
        return database.rows(sql, reader, values);
    }
}
