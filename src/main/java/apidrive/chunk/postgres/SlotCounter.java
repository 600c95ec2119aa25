package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Slots;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;

/**
 * Counts the room in use, in the transaction that allocates or frees it, and enforces the node's limit. Chunks and
 * pieces share the slots. Room is counted in bytes, by the rules of {@link Slots}.
 *
 * <p>The count is split over the rows of {@code slot_shard}. A transaction that adds chunks locks one of these rows
 * before it reads the sum, and holds the lock until it commits. The sum can therefore miss at most {@link #SHARDS}
 * uncommitted transactions of {@link ChunkStore#MAX_PUT} chunks each. While at least that many slots are free,
 * transactions run in parallel. Closer to the limit, each takes an exclusive lock, which makes the sum exact.
 */
public final class SlotCounter {
    private static final int SHARDS = 16;  // rows of slot_shard
    private static final long MARGIN = (long) SHARDS * ChunkStore.MAX_PUT;  // slots
    /** Key of the advisory lock; any number that no other advisory lock uses. */
    static final long LOCK = 0x61_70_69_64_72_69_76_01L;

    private static final String LOCK_EXCLUSIVE = "SELECT pg_advisory_xact_lock(?)";
    private static final String LOCK_SHARED = "SELECT pg_advisory_xact_lock_shared(?)";
    private static final String CLAIM_FREE = """
            SELECT shard FROM apidrive.slot_shard ORDER BY shard LIMIT 1 FOR UPDATE SKIP LOCKED""";
    private static final String CLAIM = "SELECT shard FROM apidrive.slot_shard WHERE shard = ? FOR UPDATE";
    private static final String USED = "SELECT COALESCE(sum(room), 0) FROM apidrive.slot_shard";
    private static final String ADD =
            "UPDATE apidrive.slot_shard SET room = room + ?, bytes = bytes + ? WHERE shard = ?";

    private final long total;

    public SlotCounter(long total) {
        this.total = total;
    }

    public Slots slots(Connection connection) throws SQLException {
        return new Slots(total, Slots.needed(used(connection)));
    }

    /**
     * Whether a transaction that holds the shared lock may commit after it added at most MAX_PUT chunks. {@code used}
     * is the sum that it read afterwards. Closer to the limit, only one transaction at a time may add chunks.
     */
    boolean allowsConcurrentInserts(long used) {
        return Slots.needed(used) + MARGIN <= total;
    }

    /**
     * Waits for every other transaction that adds chunks, and returns the free room in bytes. Also locks a row of the
     * count, so that this transaction is sure to find one.
     */
    long acquireExclusive(Connection connection) throws SQLException {
        Sql.run(connection, LOCK_EXCLUSIVE, LOCK);
        claim(connection);
        return Math.max(0, total * Chunk.MAX_BYTES - used(connection));
    }

    /**
     * Adds a piece of {@code bytes} bytes, at most MAX_PUT slots. Returns false and adds nothing if it does not fit.
     * Call it once, as the last step of a transaction, because other transactions may have to wait for its end.
     */
    public boolean tryAdd(Connection connection, int bytes) throws SQLException {
        long room = Slots.room(bytes);
        Savepoint unlocked = connection.setSavepoint();
        Sql.run(connection, LOCK_SHARED, LOCK);
        change(connection, room, bytes);
        if (allowsConcurrentInserts(used(connection))) {
            return true;
        }
        connection.rollback(unlocked);  // two transactions that both upgraded their shared lock would deadlock
        if (acquireExclusive(connection) < room) {
            return false;
        }
        change(connection, room, bytes);
        return true;
    }

    /** Subtracts {@code room}, and {@code bytes} bytes of data. Needs no slot lock. */
    public static void free(Connection connection, long room, long bytes) throws SQLException {
        if (room != 0 || bytes != 0) {
            change(connection, -room, -bytes);
        }
    }

    private static long used(Connection connection) throws SQLException {
        return Sql.first(connection, USED, row -> row.getLong(1)).orElseThrow();
    }

    /** Locks and returns any row that no other transaction has locked; if there is none, waits for one. */
    private static int claim(Connection connection) throws SQLException {
        Optional<Integer> free = Sql.first(connection, CLAIM_FREE, row -> row.getInt(1));
        return free.isPresent() ? free.get() : Sql.first(connection, CLAIM, row -> row.getInt(1),
                ThreadLocalRandom.current().nextInt(SHARDS)).orElseThrow();
    }

    private static void change(Connection connection, long room, long bytes) throws SQLException {
        Sql.run(connection, ADD, room, bytes, claim(connection));
    }
}
