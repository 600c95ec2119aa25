package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/**
 * A queue of deleted chunks whose bytes have yet to be removed. Their slots are already free. A job deletes the bytes
 * in batches, unless a new put of the same chunk does so first. The queue holds about {@link #MAX_QUEUED} chunks; when
 * it is full, the transaction that deletes the rows deletes the bytes as well.
 */
public final class DeferredDeletes {
    /** The capacity of the queue in chunks: up to 2 GiB of data. */
    public static final int MAX_QUEUED = 32_768;

    private static final String COUNT =
            "SELECT count(*) FROM (SELECT FROM apidrive.deferred_delete LIMIT ?) AS bounded";
    private static final String ENQUEUE = """
            INSERT INTO apidrive.deferred_delete (id, expiry_partition)
            SELECT id, expiry_partition FROM unnest(?, ?) AS gone (id, expiry_partition) ON CONFLICT DO NOTHING""";
    private static final String DEQUEUE = """
            WITH taken AS (SELECT id, expiry_partition FROM apidrive.deferred_delete LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM apidrive.deferred_delete USING taken
            WHERE deferred_delete.id = taken.id AND deferred_delete.expiry_partition = taken.expiry_partition
            RETURNING deferred_delete.id, deferred_delete.expiry_partition""";
    private static final String DEQUEUE_BY_ID =
            "DELETE FROM apidrive.deferred_delete WHERE id = ANY (?) RETURNING id, expiry_partition";
    private static final String DELETE_BYTES = "DELETE FROM %s WHERE id = ANY (?) RETURNING id";
    private static final String ALL_EXPIRY_PARTITIONS = "apidrive.chunk_data";
    private static final String EXISTS = "SELECT to_regclass(?) IS NOT NULL";

    /** A deleted chunk, and the expiry partition of its bytes. */
    record DeferredDelete(ChunkId id, int expiryPartition) {
    }

    private final Database database;

    public DeferredDeletes(Database database) {
        this.database = database;
    }

    /** Deletes the bytes of at most {@code limit} chunks; returns how many. */
    public int delete(int limit) {
        return database.inTransactionByIndex(connection -> deleteQueued(connection, DEQUEUE, limit));
    }

    /**
     * Queues the bytes of chunks whose rows this transaction deletes. If the queue is full, deletes the bytes at once.
     */
    static void enqueue(Connection connection, List<DeferredDelete> deleted) throws SQLException {
        if (count(connection) + deleted.size() > MAX_QUEUED) {
            deleteBytes(connection, deleted);
            return;
        }
        Sql.run(connection, ENQUEUE, Columns.uuids(connection, deleted.stream().map(DeferredDelete::id).toList()),
                Columns.integers(connection, deleted.stream().map(DeferredDelete::expiryPartition).toList()));
    }

    /** Deletes old bytes of chunks that this transaction stores again. */
    static void clear(Connection connection, Collection<ChunkId> ids) throws SQLException {
        deleteQueued(connection, DEQUEUE_BY_ID, Columns.uuids(connection, ids));
    }

    private static int count(Connection connection) throws SQLException {
        return Sql.first(connection, COUNT, row -> row.getInt(1), MAX_QUEUED).orElseThrow();
    }

    private static int deleteQueued(Connection connection, String sql, Object parameter) throws SQLException {
        List<DeferredDelete> batch = Sql.rows(connection, sql,
                row -> new DeferredDelete(Columns.id(row, 1), row.getInt(2)), parameter);
        deleteBytes(connection, batch);
        return batch.size();
    }

    private static void deleteBytes(Connection connection, List<DeferredDelete> batch) throws SQLException {
        Map<Integer, Set<ChunkId>> byPartition = batch.stream()
                .collect(Collectors.groupingBy(DeferredDelete::expiryPartition,
                Collectors.mapping(DeferredDelete::id, Collectors.toSet())));
        Set<ChunkId> left = batch.stream().map(DeferredDelete::id).collect(Collectors.toCollection(TreeSet::new));
        for (Map.Entry<Integer, Set<ChunkId>> partition : byPartition.entrySet()) {
            String table = ExpiryPartitions.table(partition.getKey());
            if (exists(connection, table)) {
                left.removeAll(deleteBytes(connection, partition.getValue(), table));
            }
        }
        if (!left.isEmpty()) {  // the row had the wrong expiry partition
            deleteBytes(connection, left, ALL_EXPIRY_PARTITIONS);
        }
    }

    private static boolean exists(Connection connection, String table) throws SQLException {
        return Sql.first(connection, EXISTS, row -> row.getBoolean(1), table).orElseThrow();
    }

    private static List<ChunkId> deleteBytes(Connection connection, Collection<ChunkId> ids, String table)
            throws SQLException {
        return Columns.ids(connection, DELETE_BYTES.formatted(table), Columns.uuids(connection, ids));
    }
}
