package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import apidrive.sql.Database;
import apidrive.sql.Sql;
import apidrive.wire.ChunkId;

/**
 * The bytes of chunks whose rows were deleted. Their slots are free; a job deletes the bytes in batches, or a store
 * does if the same chunk comes again. There are about {@link #MOST} of them at most: after that, the transaction that
 * deletes the rows deletes the bytes as well.
 */
public final class DeferredDeletes {
    /** Number of chunks, up to 2 GiB. */
    public static final int MOST = 32_768;

    private static final String COUNT = "SELECT count(*) FROM (SELECT FROM apidrive.leftover LIMIT ?) AS bounded";
    private static final String LEAVE = """
            INSERT INTO apidrive.leftover (id, epoch) SELECT id, epoch FROM unnest(?, ?) AS gone (id, epoch) ON CONFLICT DO NOTHING""";
    private static final String TAKE = """
            WITH taken AS (SELECT id, epoch FROM apidrive.leftover LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM apidrive.leftover USING taken WHERE leftover.id = taken.id AND leftover.epoch = taken.epoch
            RETURNING leftover.id, leftover.epoch""";
    private static final String TAKE_THESE = "DELETE FROM apidrive.leftover WHERE id = ANY (?) RETURNING id, epoch";
    private static final String DELETE_BYTES = "DELETE FROM %s WHERE id = ANY (?) RETURNING id";
    private static final String ALL_EPOCHS = "apidrive.chunk_data";
    private static final String IS_THERE = "SELECT to_regclass(?) IS NOT NULL";

    /** A deleted chunk, and the epoch of its bytes. */
    record Leftover(ChunkId id, int epoch) {
    }

    private final Database database;

    public DeferredDeletes(Database database) {
        this.database = database;
    }

    /** Deletes the bytes of at most {@code limit} chunks; returns how many. */
    public int delete(int limit) {
        return database.inTransactionByIndex(connection -> take(connection, TAKE, limit));
    }

    /**
     * Notes that this transaction deletes the rows of these chunks. If many bytes are left already, deletes the bytes
     * as well.
     */
    static void leave(Connection connection, List<Leftover> gone) throws SQLException {
        if (count(connection) + gone.size() > MOST) {
            deleteBytes(connection, gone);
            return;
        }
        Sql.run(connection, LEAVE, Columns.uuids(connection, gone.stream().map(Leftover::id).toList()),
                Columns.integers(connection, gone.stream().map(Leftover::epoch).toList()));
    }

    /** Deletes old bytes of chunks that this transaction stores again. */
    static void clear(Connection connection, Collection<ChunkId> ids) throws SQLException {
        take(connection, TAKE_THESE, Columns.uuids(connection, ids));
    }

    private static int count(Connection connection) throws SQLException {
        return Sql.first(connection, COUNT, row -> row.getInt(1), MOST).orElseThrow();
    }

    private static int take(Connection connection, String sql, Object which) throws SQLException {
        List<Leftover> taken = Sql.rows(connection, sql, row -> new Leftover(Columns.id(row, 1), row.getInt(2)), which);
        deleteBytes(connection, taken);
        return taken.size();
    }

    private static void deleteBytes(Connection connection, List<Leftover> some) throws SQLException {
        Map<Integer, Set<ChunkId>> byEpoch = some.stream().collect(Collectors.groupingBy(Leftover::epoch,
                Collectors.mapping(Leftover::id, Collectors.toSet())));
        Set<ChunkId> left = some.stream().map(Leftover::id).collect(Collectors.toCollection(TreeSet::new));
        for (Map.Entry<Integer, Set<ChunkId>> epoch : byEpoch.entrySet()) {
            String table = ExpiryPartitions.table(epoch.getKey());
            if (isThere(connection, table)) {
                left.removeAll(deleteBytes(connection, epoch.getValue(), table));
            }
        }
        if (!left.isEmpty()) {  // the row had the wrong epoch
            deleteBytes(connection, left, ALL_EPOCHS);
        }
    }

    private static boolean isThere(Connection connection, String table) throws SQLException {
        return Sql.first(connection, IS_THERE, row -> row.getBoolean(1), table).orElseThrow();
    }

    private static List<ChunkId> deleteBytes(Connection connection, Collection<ChunkId> ids, String table) throws SQLException {
        return Columns.ids(connection, DELETE_BYTES.formatted(table), Columns.uuids(connection, ids));
    }
}
