package apidrive.bench;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

import apidrive.bench.server.Databases;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;
import apidrive.chunk.Lease;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.common.sql.Database;
import com.zaxxer.hikari.HikariDataSource;

/** Test data: many chunks that expire at once, and a plain table with the same bytes. */
final class ExpiringChunks implements AutoCloseable {
    static final String NAME = "bench_expiry";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final long PAUSE_MILLIS = 20;  // before retrying a step that found a table locked
    private static final Lease LEASE = new Lease(Duration.ofDays(30));
    private static final String COPY = """
            CREATE TABLE plain (id uuid PRIMARY KEY, expires_at timestamptz NOT NULL, data bytea NOT NULL);
            ALTER TABLE plain ALTER COLUMN data SET STORAGE EXTERNAL;
            CREATE INDEX plain_by_expiry ON plain (expires_at);
            INSERT INTO plain SELECT id, now() - interval '1 hour', data FROM apidrive.chunk_data""";
    /** Chunks with twice the usual lifetime have their own expiry partitions; this moves them 100 days back. */
    private static final String EXPIRE = """
            UPDATE apidrive.chunk SET leased_until = leased_until - interval '100 days'
             WHERE leased_until > now() + interval '45 days';
            UPDATE apidrive.expiry_partition
            SET starts_at = starts_at - interval '100 days', ends_at = ends_at - interval '100 days'
             WHERE expiry_partition IN (SELECT expiry_partition FROM apidrive.chunk WHERE leased_until < now())""";
    private static final String EXPIRED_CHUNKS = """
            SELECT count(*) FROM apidrive.chunk JOIN apidrive.expiry_partition USING (expiry_partition)
            WHERE ends_at <= now()""";
    private static final String EXPIRED_PARTITIONS =
            "SELECT count(*) FROM apidrive.expiry_partition WHERE ends_at <= now()";
    private static final String WAL = "SELECT pg_current_wal_lsn() - '0/0'::pg_lsn";

    private final Testbed testbed;
    private final Databases databases;
    private final int count;
    private final HikariDataSource pool;

    /** Stores {@code count} chunks through a node, in a folder of its own below {@code folder}. */
    ExpiringChunks(Testbed testbed, Databases databases, Path folder, int count) throws Exception {
        this.testbed = testbed;
        this.databases = databases.with(NAME);
        this.count = count;
        try (NodeProcess node = node(folder.resolve("long"), "--lifetime=P60D")) {
            new NodeHost("node", new Lazy<>(() -> node)).fill(count);
        }
        databases.execute(NAME, COPY);
        this.pool = databases.pool(NAME, 2);
    }

    /** Starts a node that has no cache and writes to other expiry partitions. */
    NodeProcess node(Path folder) throws Exception {
        return node(folder, "--lifetime=P30D", "--cache-bytes=0");
    }

    /** Makes all test chunks expire. */
    void expire() throws SQLException {
        databases.execute(NAME, EXPIRE, "VACUUM ANALYZE apidrive.chunk");
        databases.checkpoint();
        if (databases.number(NAME, EXPIRED_CHUNKS) != count) {
            throw new IllegalStateException("the number of expired chunks differs from the number stored");
        }
    }

    /** Drops the expired partitions as the node's expiry job does, but without its pauses. */
    void sweep() throws Exception {
        PostgresChunkStore store = new PostgresChunkStore(new Database(pool), Integer.MAX_VALUE, LEASE);
        Instant until = Instant.now().plus(TIMEOUT);
        while (databases.number(NAME, EXPIRED_PARTITIONS) > 0) {
            if (!store.sweep(Instant.now())) {
                Thread.sleep(PAUSE_MILLIS);
            }
            if (Instant.now().isAfter(until)) {
                throw new IllegalStateException("expired partitions were not dropped in time");
            }
        }
    }

    /** Removes the expired rows from the plain table. */
    void deleteAndVacuum() throws SQLException {
        databases.execute(NAME, "DELETE FROM plain WHERE expires_at <= now()", "VACUUM plain");
    }

    long databaseBytes() throws SQLException {
        return databases.bytes(NAME);
    }

    /** Bytes of WAL written so far. */
    long walBytes() throws SQLException {
        return databases.number(NAME, WAL);
    }

    @Override
    public void close() {
        pool.close();
    }

    private NodeProcess node(Path folder, String... options) throws Exception {
        return new NodeProcess(folder, databases, NAME, testbed.options(options));
    }
}
