package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.sql.Database;
import apidrive.sql.Instants;
import apidrive.sql.Sql;
import apidrive.sql.SqlFailure;
import apidrive.wire.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes expiry partitions that are due: it deletes the rows of chunks that nothing keeps, moves the bytes of the others to the
 * partitions where they belong now, and drops the partition. Processes on one database take turns.
 */
final class PartitionSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionSweeper.class);
    private static final int CARRIED = 64;  // chunks a transaction: 4 MiB
    private static final int DELETED = 5_000;  // small rows a transaction
    private static final long LOCK = 0x61_70_69_64_72_69_76_02L;  // any number that no other advisory lock uses

    private static final String TAKE_TURN = "SELECT pg_try_advisory_xact_lock(?)";
    /**
     * Only for the due partition, which is hardly read: longer than deadlock_timeout, after which autovacuum gives way.
     */
    private static final String PATIENT_LOCKS = "SET LOCAL lock_timeout = '3s'";
    private static final String LOCK_PARTITION = "LOCK TABLE %s IN ACCESS EXCLUSIVE MODE";
    private static final String SHORT_LOCKS = "SET LOCAL lock_timeout = '200ms'";
    private static final String ANY_KEPT = """
            SELECT is_pinned, leased_until FROM apidrive.chunk WHERE expiry_partition = ? AND (is_pinned OR leased_until > ?) LIMIT 1""";
    /** The ids are one array, so that a partition on another server sends only the bytes of these chunks. */
    private static final String CARRY = """
            WITH kept AS (
                SELECT id FROM apidrive.chunk
                 WHERE expiry_partition = ? AND is_pinned = ? AND (is_pinned OR leased_until >= ? AND leased_until < ?)
                 LIMIT ? FOR UPDATE SKIP LOCKED),
            copied AS (
                INSERT INTO %s (id, expiry_partition, data)
                SELECT id, ?, data FROM %s WHERE id = ANY (ARRAY(SELECT id FROM kept)))
            UPDATE apidrive.chunk SET expiry_partition = ? FROM kept WHERE chunk.id = kept.id""";
    private static final String DELETE_EXPIRED = """
            WITH expired AS (
                SELECT id FROM apidrive.chunk WHERE expiry_partition = ? AND NOT is_pinned AND leased_until <= ?
                 LIMIT ? FOR UPDATE SKIP LOCKED),
            gone AS (
                DELETE FROM apidrive.chunk USING expired WHERE chunk.id = expired.id RETURNING size)
            SELECT count(*), COALESCE(sum(size), 0) FROM gone""";
    /** Chunks whose last pin was released while they had a lease: the index contains only these. */
    private static final String UNPINNED = """
            SELECT id FROM apidrive.chunk WHERE expiry_partition = 0 AND NOT is_pinned AND leased_until <= ? LIMIT ? FOR UPDATE SKIP LOCKED""";
    /** False if another process has dropped the expiry partition meanwhile. */
    private static final String IS_THERE = "SELECT EXISTS (SELECT FROM apidrive.expiry_partition WHERE expiry_partition = ?)";
    private static final String DROP = "SELECT apidrive.drop_expiry_partition(?)";

    private record Count(long chunks, long bytes) {
    }

    private final Database database;
    private final ExpiryPartitions expiryPartitions;
    private final Set<Integer> inVain = ConcurrentHashMap.newKeySet();  // locked expiry partitions since a step last did nothing

    PartitionSweeper(Database database, ExpiryPartitions expiryPartitions) {
        this.database = database;
        this.expiryPartitions = expiryPartitions;
    }

    /**
     * Creates expiry partitions in advance, then deletes or moves one batch of the first due expiry partition that allows it. Returns whether
     * there is more to do.
     *
     * <p>If an expiry partition cannot be changed now, because its table is in use or the disk is full, the next one is tried. The
     * failure is thrown only if no expiry partition could be changed. A step waits long for at most one table in use, and for the
     * same one again only after a step that could do nothing.
     */
    boolean step(Instant now) {
        expiryPartitions.openAhead(now);
        SqlFailure first = null;
        boolean hasWaited = false;
        for (ExpiryPartitions.ExpiryPartition due : expiryPartitions.due(now)) {
            boolean isPatient = !hasWaited && !inVain.contains(due.number());
            try {
                if (database.inTransaction(connection -> work(connection, due, now, isPatient))) {
                    return true;
                }
            } catch (SqlFailure failure) {
                first = first == null ? failure : first;
                if (isPatient && failure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                    hasWaited = true;
                    inVain.add(due.number());
                }
            }
        }
        inVain.clear();
        if (database.inTransactionByIndex(connection -> deleteUnpinned(connection, now))) {
            return true;
        }
        if (first != null && !first.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
            throw first;
        }
        return false;
    }

    /**
     * Deletes or moves one batch of this expiry partition. Returns false if another process does this or has done it, or a row is
     * locked.
     */
    private boolean work(Connection connection, ExpiryPartitions.ExpiryPartition due, Instant now, boolean isPatient) throws SQLException {
        if (!is(connection, TAKE_TURN, LOCK) || !is(connection, IS_THERE, due.number())) {
            return false;
        }
        long deleted = deleteExpired(connection, due, now);
        if (deleted > 0) {
            LOG.debug("chunks expired expiry_partition={} count={}", due.number(), deleted);
            return true;
        }
        int carried = carry(connection, due, now);
        if (carried > 0) {
            LOG.debug("chunks carried expiry_partition={} count={}", due.number(), carried);
            return true;
        }
        return drop(connection, due, isPatient);
    }

    private static boolean is(Connection connection, String sql, Object value) throws SQLException {
        return Sql.first(connection, sql, row -> row.getBoolean(1), value).orElseThrow();
    }

    /** Deletes expired chunks and frees their slots; returns how many. */
    private static long deleteExpired(Connection connection, ExpiryPartitions.ExpiryPartition due, Instant now) throws SQLException {
        Count gone = Sql.first(connection, DELETE_EXPIRED, row -> new Count(row.getLong(1), row.getLong(2)),
                due.number(), now, DELETED).orElseThrow();
        SlotCounter.free(connection, gone.chunks(), gone.bytes());
        return gone.chunks();
    }

    /**
     * Deletes chunks in the partition for pinned chunks that have no pin any more and whose lease has ended. Returns
     * whether there were any.
     */
    private static boolean deleteUnpinned(Connection connection, Instant now) throws SQLException {
        List<ChunkId> expired = Columns.ids(connection, UNPINNED, now, CARRIED);
        return !expired.isEmpty() && !PostgresInventory.delete(connection, expired).isEmpty();
    }

    private int carry(Connection connection, ExpiryPartitions.ExpiryPartition due, Instant now) throws SQLException {
        Optional<ExpiryPartitions.ExpiryPartition> target = target(connection, due, now);
        if (target.isEmpty()) {
            return 0;
        }
        ExpiryPartitions.ExpiryPartition to = target.get();
        boolean isPinned = to.number() == ExpiryPartitions.PINNED;
        Instant from = to.starts().isAfter(now) ? to.starts() : now;
        String sql = CARRY.formatted(ExpiryPartitions.table(to.number()), ExpiryPartitions.table(due.number()));
        return Sql.run(connection, sql, due.number(), isPinned, from, to.ends(), CARRIED, to.number(), to.number());
    }

    /**
     * Returns the partition for one of the chunks that are still kept; empty if there is none, or if its expiry partition does not
     * exist yet.
     */
    private Optional<ExpiryPartitions.ExpiryPartition> target(Connection connection, ExpiryPartitions.ExpiryPartition due, Instant now) throws SQLException {
        return Sql.first(connection, ANY_KEPT, row -> row.getBoolean(1)
                ? Optional.of(new ExpiryPartitions.ExpiryPartition(ExpiryPartitions.PINNED, now, now)) : expiryPartitions.find(Instants.instant(row, 2)),
                due.number(), now).orElse(Optional.empty());
    }

    private static boolean drop(Connection connection, ExpiryPartitions.ExpiryPartition due, boolean isPatient) throws SQLException {
        Sql.run(connection, isPatient ? PATIENT_LOCKS : SHORT_LOCKS);
        Sql.run(connection, LOCK_PARTITION.formatted(ExpiryPartitions.table(due.number())));
        Sql.run(connection, SHORT_LOCKS);
        boolean isDropped = is(connection, DROP, due.number());
        if (isDropped) {
            LOG.info("expiry_partition dropped expiry_partition={} ended_at={}", due.number(), due.ends());
        }
        return isDropped;
    }
}
