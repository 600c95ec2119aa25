package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes expired partitions: it deletes the rows of chunks without a lease or pin, moves the bytes of the others to
 * the partitions where they belong now, and drops the partition. Processes on one database take turns.
 */
final class PartitionSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionSweeper.class);
    private static final int MOVE_BATCH = 64;  // chunks per transaction: 4 MiB
    private static final int DELETE_BATCH = 5_000;  // small rows per transaction
    private static final long LOCK = 0x61_70_69_64_72_69_76_02L;  // any number that no other advisory lock uses

    private static final String TRY_LOCK = "SELECT pg_try_advisory_xact_lock(?)";
    /**
     * Longer than deadlock_timeout, so that a blocking autovacuum is cancelled. Used only to lock the expired
     * partition, which is rarely read.
     */
    private static final String LONG_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '3s'";
    private static final String LOCK_PARTITION = "LOCK TABLE %s IN ACCESS EXCLUSIVE MODE";
    private static final String SHORT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '200ms'";
    private static final String ANY_LIVE = """
            SELECT is_pinned, leased_until FROM apidrive.chunk
            WHERE expiry_partition = ? AND (is_pinned OR leased_until > ?) LIMIT 1""";
    /**
     * Returns the room that each chunk no longer needs: it had a whole slot. Passes the ids as one array, so that a
     * partition on another server sends only the bytes of these chunks.
     */
    private static final String MOVE = """
            WITH kept AS (
                SELECT id FROM apidrive.chunk
                 WHERE expiry_partition = ? AND is_pinned = ? AND (is_pinned OR leased_until >= ? AND leased_until < ?)
                 LIMIT ? FOR UPDATE SKIP LOCKED),
            copied AS (
                INSERT INTO %s (id, expiry_partition, data)
                SELECT id, ?, data FROM %s WHERE id = ANY (ARRAY(SELECT id FROM kept)))
            UPDATE apidrive.chunk SET expiry_partition = ? FROM kept WHERE chunk.id = kept.id
            RETURNING 65536 - apidrive.chunk_room(expiry_partition, size)""";
    private static final String DELETE_EXPIRED = """
            WITH expired AS (
                SELECT id FROM apidrive.chunk WHERE expiry_partition = ? AND NOT is_pinned AND leased_until <= ?
                 LIMIT ? FOR UPDATE SKIP LOCKED),
            gone AS (
                DELETE FROM apidrive.chunk USING expired WHERE chunk.id = expired.id RETURNING size)
            SELECT count(*), COALESCE(sum(size), 0) FROM gone""";
    /** Chunks whose last pin was released while they had a lease: the index contains only these. */
    private static final String UNPINNED = """
            SELECT id FROM apidrive.chunk WHERE expiry_partition <= 0 AND NOT is_pinned AND leased_until <= ?
            LIMIT ? FOR UPDATE SKIP LOCKED""";
    /** False if another process has dropped the expiry partition meanwhile. */
    private static final String EXISTS =
            "SELECT EXISTS (SELECT FROM apidrive.expiry_partition WHERE expiry_partition = ?)";
    private static final String DROP = "SELECT apidrive.drop_expiry_partition(?)";

    private record Count(long chunks, long bytes) {
    }

    private final Database database;
    private final Disk disk;
    private final ExpiryPartitions partitions;
    /** Partitions whose lock timed out since the last idle step. */
    private final Set<Integer> timedOut = ConcurrentHashMap.newKeySet();

    PartitionSweeper(Database database, Disk disk, ExpiryPartitions partitions) {
        this.database = database;
        this.disk = disk;
        this.partitions = partitions;
    }

    /**
     * Creates partitions in advance, then deletes or moves one batch from the oldest expired partition that is
     * available. Returns whether there is more to do.
     *
     * <p>If an expiry partition cannot be changed now, because its table is in use or the disk is full, the next one
     * is tried. If none could be changed, the first failure is thrown, unless it was a lock timeout. A step waits for
     * the long lock timeout at most once. A partition that timed out gets the short timeout until the sweeper is idle.
     */
    boolean step(Instant now) {
        partitions.createAhead(now);
        SqlFailure firstFailure = null;
        boolean hasWaited = false;
        for (ExpiryPartitions.Partition partition : partitions.expired(now)) {
            boolean mayWait = !hasWaited && !timedOut.contains(partition.number());
            try {
                if (database.inTransaction(connection -> sweep(connection, partition, now, mayWait))) {
                    return true;
                }
            } catch (SqlFailure failure) {
                firstFailure = firstFailure == null ? failure : firstFailure;
                if (mayWait && failure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                    hasWaited = true;
                    timedOut.add(partition.number());
                }
            }
        }
        timedOut.clear();
        if (database.inTransactionByIndex(connection -> deleteUnpinned(connection, now))) {
            return true;
        }
        if (firstFailure != null && !firstFailure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
            throw firstFailure;
        }
        return false;
    }

    /**
     * Deletes or moves one batch from this partition, or drops it if no chunks remain. Returns false if another
     * process is sweeping or has already dropped it, or if a row is locked.
     */
    private boolean sweep(Connection connection, ExpiryPartitions.Partition partition, Instant now,
            boolean mayWait) throws SQLException {
        if (!queryBoolean(connection, TRY_LOCK, LOCK) || !queryBoolean(connection, EXISTS, partition.number())) {
            return false;
        }
        long deleted = deleteExpired(connection, partition, now);
        if (deleted > 0) {
            LOG.debug("chunks expired expiry_partition={} count={}", partition.number(), deleted);
            return true;
        }
        int moved = moveLiveChunks(connection, partition, now);
        if (moved > 0) {
            disk.recordChange((long) moved * Chunk.MAX_BYTES);
            LOG.debug("chunks moved expiry_partition={} count={}", partition.number(), moved);
            return true;
        }
        return drop(connection, partition, mayWait);
    }

    private static boolean queryBoolean(Connection connection, String sql, Object value) throws SQLException {
        return Sql.first(connection, sql, row -> row.getBoolean(1), value).orElseThrow();
    }

    /** Deletes expired chunks and frees their slots; returns how many. */
    private static long deleteExpired(Connection connection, ExpiryPartitions.Partition partition, Instant now)
            throws SQLException {
        Count gone = Sql.first(connection, DELETE_EXPIRED, row -> new Count(row.getLong(1), row.getLong(2)),
                partition.number(), now, DELETE_BATCH).orElseThrow();
        SlotCounter.free(connection, gone.chunks() * Chunk.MAX_BYTES, gone.bytes());
        return gone.chunks();
    }

    /**
     * Deletes chunks that are still in a partition for pinned ones, but no longer have a pin or a lease. Returns
     * whether there were any.
     */
    private static boolean deleteUnpinned(Connection connection, Instant now) throws SQLException {
        List<ChunkId> expired = Columns.ids(connection, UNPINNED, now, MOVE_BATCH);
        return !expired.isEmpty() && !PostgresInventory.delete(connection, expired).isEmpty();
    }

    private int moveLiveChunks(Connection connection, ExpiryPartitions.Partition partition, Instant now)
            throws SQLException {
        Optional<ExpiryPartitions.Partition> target = target(connection, partition, now);
        if (target.isEmpty() || !disk.hasWorkingSpace()) {
            return 0;
        }
        ExpiryPartitions.Partition to = target.get();
        boolean isPinned = ExpiryPartitions.isForPinned(to.number());
        Instant from = to.starts().isAfter(now) ? to.starts() : now;
        String sql = MOVE.formatted(ExpiryPartitions.table(to.number()), ExpiryPartitions.table(partition.number()));
        List<Long> freed = Sql.rows(connection, sql, row -> row.getLong(1), partition.number(), isPinned, from,
                to.ends(), MOVE_BATCH, to.number(), to.number());
        SlotCounter.free(connection, freed.stream().mapToLong(Long::longValue).sum(), 0);
        return freed.size();
    }

    /**
     * Picks any live chunk in this partition, and returns the partition to move it to; empty if no live chunk remains
     * or the target does not exist yet.
     */
    private Optional<ExpiryPartitions.Partition> target(Connection connection,
            ExpiryPartitions.Partition partition, Instant now) throws SQLException {
        return Sql.first(connection, ANY_LIVE, row -> row.getBoolean(1)
                ? Optional.of(new ExpiryPartitions.Partition(partitions.forPinned(), now, now))
                : partitions.find(Instants.instant(row, 2)),
                partition.number(), now).orElse(Optional.empty());
    }

    private static boolean drop(Connection connection, ExpiryPartitions.Partition partition, boolean mayWait)
            throws SQLException {
        Sql.run(connection, mayWait ? LONG_LOCK_TIMEOUT : SHORT_LOCK_TIMEOUT);
        Sql.run(connection, LOCK_PARTITION.formatted(ExpiryPartitions.table(partition.number())));
        Sql.run(connection, SHORT_LOCK_TIMEOUT);
        boolean isDropped = queryBoolean(connection, DROP, partition.number());
        if (isDropped) {
            LOG.info("expiry partition dropped number={} ended_at={}", partition.number(), partition.ends());
        }
        return isDropped;
    }
}
