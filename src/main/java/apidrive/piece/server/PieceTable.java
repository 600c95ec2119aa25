package apidrive.piece.server;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import apidrive.chunk.Slots;
import apidrive.chunk.postgres.SlotCounter;
import apidrive.chunk.postgres.TableParts;
import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Chunk;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pieces in this node's database, of all directories. The transaction that adds or deletes a piece also counts
 * its slots. Methods throw STORE_UNAVAILABLE if the database fails or too many calls are waiting. Thread-safe.
 */
public final class PieceTable {
    /** The number of keys in a full page of {@link #keysAfter}; {@link ByteStore#list} allows no more. */
    static final int PAGE = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(PieceTable.class);
    private static final String DISK_IS_FULL = "the disk of the server is full";
    private static final int CONNECTIONS = 3;  // chunks and the directory use the same pool
    private static final int WAITING = 64;  // each waiting put holds up to 1 MiB
    private static final int MAX_COUNTED = 10_000;  // rows

    /** Each part has its own primary key, so puts of one piece take turns. */
    private static final String LOCK_KEY = "SELECT pg_advisory_xact_lock(hashtext('apidrive.piece_data'), ?)";
    private static final String INSERT = """
            INSERT INTO %s (directory, key, size, data) SELECT ?, ?, ?, ?
             WHERE NOT EXISTS (SELECT FROM apidrive.piece_data WHERE directory = ? AND key = ?)""";
    private static final String SELECT = "SELECT data FROM apidrive.piece_data WHERE directory = ? AND key = ?";
    private static final String DELETE =
            "DELETE FROM apidrive.piece_data WHERE directory = ? AND key = ? RETURNING size";
    private static final String FIRST_KEYS =
            "SELECT key FROM apidrive.piece_data WHERE directory = ? ORDER BY key LIMIT ?";
    private static final String NEXT_KEYS =
            "SELECT key FROM apidrive.piece_data WHERE directory = ? AND key > ? ORDER BY key LIMIT ?";
    private static final String COUNT = """
            SELECT CASE WHEN count(*) < ? THEN count(*) ELSE GREATEST(count(*), %s) END
              FROM (SELECT FROM apidrive.piece_data LIMIT ?) AS head"""
            .formatted(Sql.estimatedRows("apidrive.piece_data"));

    private final Database database;
    private final Disk disk;
    private final TableParts parts;
    private final SlotCounter slots;
    private final BooleanSupplier isActive;
    private final Bulkhead bulkhead = new Bulkhead(CONNECTIONS, WAITING,
            "too many pieces are waiting for the database", Duration.ofSeconds(1));

    /**
     * @param slots    the number of slots of the node, which chunks and pieces share
     * @param isActive whether the node stores new data: it is neither draining nor read-only
     */
    public PieceTable(Database database, Disk disk, long slots, BooleanSupplier isActive) {
        this.database = database;
        this.disk = disk;
        this.parts = TableParts.ofPieces(database, disk);
        this.slots = new SlotCounter(slots);
        this.isActive = isActive;
    }

    /** Returns the tables of the pieces. The node runs them as a job. */
    public TableParts parts() {
        return parts;
    }

    /** Returns the number of pieces: exact below 10,000, and from there on an estimate. */
    public long count() {
        return inTransaction(connection ->
                Sql.first(connection, COUNT, row -> row.getLong(1), MAX_COUNTED, MAX_COUNTED).orElseThrow());
    }

    /** Throws STORE_FULL if slots or disk space are lacking, or the node is not active; MALFORMED for a bad size. */
    void put(UUID directory, UUID key, byte[] data) {
        if (data.length == 0 || data.length > ByteStore.MAX_BYTES) {
            throw MALFORMED.because("a piece has 1 to " + ByteStore.MAX_BYTES + " bytes, not " + data.length);
        }
        try {
            withPermit(connection -> {
                requireRoom();  // only now, because a drain may begin while a call waits
                Sql.run(connection, LOCK_KEY, key.hashCode());
                boolean isNew = Sql.run(connection, INSERT.formatted(parts.currentTable()), directory, key,
                        data.length, data, directory, key) > 0;
                if (isNew && !slots.tryAdd(connection, data.length)) {
                    throw STORE_FULL.because("the server has too few free slots");
                }
                return null;
            });
        } catch (ProblemException failure) {
            if (SqlFailure.findIn(failure).filter(cause -> cause.is(SqlFailure.DISK_FULL)).isEmpty()) {
                throw failure;
            }
            disk.recordFull();
            throw STORE_FULL.because(DISK_IS_FULL, failure);
        }
        disk.recordChange(data.length);
    }

    /** Returns empty also if PostgreSQL reports the piece as corrupt, so that the directory replaces it. */
    Optional<byte[]> get(UUID directory, UUID key) {
        try {
            return withPermit(connection -> Sql.first(connection, SELECT, row -> row.getBytes(1), directory, key));
        } catch (ProblemException failure) {
            if (SqlFailure.findIn(failure).filter(SqlFailure::isCorruption).isEmpty()) {
                throw failure;
            }
            LOG.warn("a piece is corrupt key={} cause={}", key, failure.detail());
            return Optional.empty();
        }
    }

    void delete(UUID directory, UUID key) {
        withPermit(connection -> {
            Optional<Integer> size = Sql.first(connection, DELETE, row -> row.getInt(1), directory, key);
            if (size.isPresent()) {
                SlotCounter.free(connection, Slots.room(size.get()), size.get());
            }
            return size;
        }).ifPresent(disk::recordChange);
    }

    /** Returns the next {@link #PAGE} keys in ascending order, or fewer at the end. Empty {@code after}: the first. */
    List<UUID> keysAfter(UUID directory, Optional<UUID> after) {
        return withPermit(connection -> after.isEmpty() ? Sql.rows(connection, FIRST_KEYS, Sql::uuid, directory, PAGE)
                : Sql.rows(connection, NEXT_KEYS, Sql::uuid, directory, after.get(), PAGE));
    }

    /** Counts whole slots, also those of chunks. The capacity is lower if the disk has less room than the slots. */
    StoreUsage usage() {
        Slots count = inTransaction(slots::slots);
        long used = count.used() * Chunk.MAX_BYTES;
        long room = isDiskFull() ? 0 : Math.min(count.free() * Chunk.MAX_BYTES, disk.room().orElse(Long.MAX_VALUE));
        return new StoreUsage(Optional.of(used + room), used);
    }

    private boolean isDiskFull() {
        return !disk.mayGrow() || disk.state() == Disk.State.FULL;
    }

    private void requireRoom() {
        if (!isActive.getAsBoolean()) {
            throw STORE_FULL.because("the server is read-only, is draining or has left");
        }
        if (!disk.mayGrow()) {
            throw STORE_FULL.because(DISK_IS_FULL);
        }
    }

    private <T> T withPermit(Database.Work<T> work) {
        try {
            return bulkhead.run(() -> inTransaction(work));
        } catch (ProblemException failure) {
            throw failure.problem() == BUSY ? STORE_UNAVAILABLE.because(failure.detail(), failure) : failure;
        }
    }

    /** Uses the index even if the plan was made while the table was empty. */
    private <T> T inTransaction(Database.Work<T> work) {
        try {
            return database.inTransactionByIndex(work);
        } catch (SqlFailure failure) {
            throw STORE_UNAVAILABLE.because("the database of the server failed: " + failure.getMessage(), failure);
        }
    }
}
