package apidrive.chunk.postgres;

import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.OBJECT_DELETED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a batch of puts in one transaction: inserts new chunks, adds leases and pins to existing ones, and repairs
 * damaged ones.
 */
final class PutTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(PutTransaction.class);

    private static final String SELECT_ALL = """
            SELECT id, digest, copies, leased_until, damaged_at IS NOT NULL
            FROM apidrive.chunk WHERE id = ANY (?)""";
    /** A chunk stays in a partition for pinned chunks, because it would need more room in an expiry partition. */
    private static final String REPAIR = """
            WITH before AS (SELECT id, expiry_partition, size FROM apidrive.chunk WHERE id = ? FOR UPDATE)
            UPDATE apidrive.chunk SET damaged_at = NULL, digest = ?, size = ?,
                                      expiry_partition = CASE WHEN before.expiry_partition <= 0
                                                              THEN before.expiry_partition ELSE ? END
              FROM before WHERE chunk.id = before.id
            RETURNING chunk.expiry_partition,
                      apidrive.chunk_room(before.expiry_partition, before.size), before.size""";
    /** Searches all partitions, because a damaged chunk's row may point to a wrong or dropped one. */
    private static final String DELETE_BYTES = "DELETE FROM apidrive.chunk_data WHERE id = ?";

    /** The row of a chunk that is stored again. */
    private record ExistingRow(Digest digest, int copies, Instant leasedUntil, boolean isDamaged) {
    }

    /** The partition of a repaired chunk, and the room and size that were counted for it until now. */
    private record Repaired(int expiryPartition, long oldRoom, int oldSize) {
    }

    private final Connection connection;
    private final Lease.Term term;
    private final SlotCounter slotCounter;
    private final ChunkInserter inserter;
    private final Map<ChunkId, PutResult> results = new HashMap<>();
    private Set<UUID> released = Set.of();

    PutTransaction(Connection connection, Lease.Term term, SlotCounter slotCounter) {
        this.connection = connection;
        this.term = term;
        this.slotCounter = slotCounter;
        this.inserter = new ChunkInserter(connection, term);
    }

    /**
     * Stores chunks concurrently with other transactions. Rows are locked in ascending order, which avoids deadlocks.
     * Returns false if there may be too few slots, or if a pin is released; the caller must then roll back. Both are
     * rare, so they are checked after the insert, in the same round trip.
     */
    boolean put(Map<ChunkId, PreparedPut> requested) throws SQLException {
        Map<ChunkId, PreparedPut> batch = new TreeMap<>(requested);
        while (!batch.isEmpty()) {
            ChunkInserter.Inserted fresh = inserter.insert(batch.values());
            if (fresh.hasReleasedPin() || !fresh.isCounted() || !slotCounter.allowsConcurrentInserts(fresh.used())) {
                return false;
            }
            store(fresh.ids(), batch);
            batch.keySet().removeAll(fresh.ids());
            updateExisting(batch);
            insertHints(batch.values().stream().filter(prepared -> results.containsKey(prepared.id())));
            batch.keySet().removeAll(results.keySet());  // those left were deleted meanwhile, and are inserted again
        }
        insertOwners(requested);
        return true;
    }

    /**
     * Stores chunks like {@link #put}, but under the exclusive slot lock, so that even the last slot can be used.
     * Leaves out released pins. Calls {@code fitsOnDisk} once for each new chunk that has room in the slots.
     */
    void putExclusively(Map<ChunkId, PreparedPut> requested, Predicate<PreparedPut> fitsOnDisk) throws SQLException {
        Map<ChunkId, PreparedPut> batch = unreleased(requested);
        long room = slotCounter.acquireExclusive(connection);
        Set<ChunkId> known = selectExisting(batch.keySet()).keySet();
        List<PreparedPut> fresh = new ArrayList<>();
        for (PreparedPut prepared : batch.values()) {
            if (known.contains(prepared.id())) {
                continue;
            }
            if (prepared.room() <= room && fitsOnDisk.test(prepared)) {
                fresh.add(prepared);
                room -= prepared.room();
            } else {
                results.put(prepared.id(), PutResult.refused(NO_FREE_SLOT));
            }
        }
        if (!fresh.isEmpty()) {
            store(inserter.insert(fresh).ids(), batch);
        }
        Map<ChunkId, PreparedPut> others = new TreeMap<>(batch);
        others.keySet().retainAll(known);
        updateExisting(others);
        if (!results.keySet().containsAll(known)) {
            throw new SQLException("a chunk was deleted while it was stored again", SqlFailure.SERIALIZATION_FAILURE);
        }
        insertHints(others.values().stream());
        insertOwners(batch);
    }

    /** Returns the result of a put, which may have been merged with others of the same chunk. */
    PutResult result(Put put) {
        return put.without(released, term.now()).isPresent() ? results.get(put.chunk().id())
                : PutResult.refused(OBJECT_DELETED);
    }

    /** Strips released pins from the puts, and drops puts that are left with no pin or lease. */
    private Map<ChunkId, PreparedPut> unreleased(Map<ChunkId, PreparedPut> requested) throws SQLException {
        released = PinRows.released(connection,
                requested.values().stream().flatMap(one -> one.put().pins().stream()).collect(Collectors.toSet()));
        if (released.isEmpty()) {
            return requested;
        }
        Map<ChunkId, PreparedPut> left = new TreeMap<>();
        requested.forEach((id, prepared) -> prepared.put().without(released, term.now())
                .ifPresent(put -> left.put(id, new PreparedPut(put, prepared.expiryPartition()))));
        return left;
    }

    private void store(List<ChunkId> inserted, Map<ChunkId, PreparedPut> batch) throws SQLException {
        List<PreparedPut> puts = inserted.stream().map(batch::get).toList();
        inserter.insertBytes(puts);
        ObjectTable.save(connection, objects(puts));
        puts.forEach(prepared -> results.put(prepared.id(), PutResult.stored(prepared.put().leasedUntil())));
    }

    /** Updates known chunks. A chunk that was deleted meanwhile gets no result. */
    private void updateExisting(Map<ChunkId, PreparedPut> batch) throws SQLException {
        Set<ChunkId> missed = tryUpdate(batch.keySet(), batch);
        if (missed.isEmpty()) {
            return;
        }
        // Either a concurrent put has made the same change, or the chunk was deleted and stored again without it.
        // With the rows locked, a second attempt misses only chunks that need no change.
        Set<ChunkId> unchanged = tryUpdate(PinRows.lock(connection, missed), batch);
        if (!unchanged.isEmpty()) {
            selectExisting(unchanged).forEach((id, row) -> results.put(id, PutResult.stored(row.leasedUntil())));
        }
    }

    /** Updates those of the chunks that exist; returns the ones that seemed to need a change, but got none. */
    private Set<ChunkId> tryUpdate(Set<ChunkId> ids, Map<ChunkId, PreparedPut> batch) throws SQLException {
        if (ids.isEmpty()) {
            return Set.of();
        }
        Map<ChunkId, ExistingRow> known = selectExisting(ids);
        List<PreparedPut> toMerge = new ArrayList<>();
        for (Map.Entry<ChunkId, ExistingRow> entry : known.entrySet()) {
            PreparedPut prepared = batch.get(entry.getKey());
            ExistingRow row = entry.getValue();
            if (row.isDamaged()) {  // checked first, because the stored digest itself may be corrupt
                repair(prepared);
                toMerge.add(prepared);
            } else if (!row.digest().equals(prepared.chunk().digest())) {
                results.put(prepared.id(), PutResult.refused(ID_TAKEN));
            } else if (prepared.put().changesRow(row.copies(), row.leasedUntil())) {
                toMerge.add(prepared);
            } else {
                results.put(prepared.id(), PutResult.stored(row.leasedUntil()));
            }
        }
        merge(toMerge);
        return known.keySet().stream().filter(id -> !results.containsKey(id)).collect(Collectors.toUnmodifiableSet());
    }

    private void merge(List<PreparedPut> toMerge) throws SQLException {
        if (!toMerge.isEmpty()) {
            LeaseRows.merge(connection, toMerge.stream().map(PreparedPut::put).toList(), Instant.EPOCH)
                    .forEach((id, until) -> results.put(id, PutResult.stored(until)));
            List<PreparedPut> known = toMerge.stream().filter(prepared -> results.containsKey(prepared.id())).toList();
            PinRows.add(connection, pins(known));
            ObjectTable.save(connection, objects(known));
        }
    }

    private static Map<ChunkId, Set<UUID>> pins(List<PreparedPut> batch) {
        return batch.stream().filter(one -> !one.put().pins().isEmpty())
                .collect(Collectors.toMap(PreparedPut::id, one -> one.put().pins()));
    }

    private static List<StoredObject> objects(List<PreparedPut> batch) {
        return batch.stream().sorted(Comparator.comparing(PreparedPut::id))
                .flatMap(one -> one.put().object().stream()).toList();
    }

    private Map<ChunkId, ExistingRow> selectExisting(Collection<ChunkId> ids) throws SQLException {
        Map<ChunkId, ExistingRow> known = new TreeMap<>();
        Sql.each(connection, SELECT_ALL,
                row -> known.put(Columns.id(row, 1), new ExistingRow(Digest.ofBytes(row.getBytes(2)),
                row.getInt(3), Instants.instant(row, 4), row.getBoolean(5))),
                Columns.uuids(connection, ids));
        return known;
    }

    private void insertOwners(Map<ChunkId, PreparedPut> batch) throws SQLException {
        LeaseOwnerRows.insert(connection, batch.values().stream().map(PreparedPut::put)
                .filter(put -> !put.owners().isEmpty() && result(put).refusal().isEmpty())
                .collect(Collectors.toMap(put -> put.chunk().id(), Put::owners, (one, other) -> one, TreeMap::new)));
    }

    /** Records which nodes lack a copy of the stored chunks. */
    private void insertHints(Stream<PreparedPut> batch) throws SQLException {
        inserter.insertHints(batch.filter(one -> !one.put().hints().isEmpty()
                && results.get(one.id()).refusal().isEmpty()).toList());
    }

    private void repair(PreparedPut prepared) throws SQLException {
        Chunk chunk = prepared.chunk();
        Optional<Repaired> repaired = Sql.first(connection, REPAIR,
                row -> new Repaired(row.getInt(1), row.getLong(2), row.getInt(3)),
                chunk.id().uuid(), chunk.digest().bytes(), chunk.size(), prepared.expiryPartition());
        if (repaired.isEmpty()) {
            return;  // deleted meanwhile; any bytes now belong to another put
        }
        PreparedPut placed = new PreparedPut(prepared.put(), repaired.get().expiryPartition());
        Sql.run(connection, DELETE_BYTES, chunk.id().uuid());
        inserter.insertBytes(List.of(placed));
        SlotCounter.free(connection, repaired.get().oldRoom() - placed.room(),
                repaired.get().oldSize() - chunk.size());
        LOG.info("A damaged chunk was repaired.");
    }
}
