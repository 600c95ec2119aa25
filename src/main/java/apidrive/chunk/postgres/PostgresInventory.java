package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import apidrive.chunk.IdRange;
import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Summary;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/** Lists and updates the rows of {@code chunk}, in the order of their ids. */
public final class PostgresInventory implements Inventory {
    /** The columns of {@link InventoryEntry}. */
    private static final String COLUMNS = "id, copies, leased_until, pins";
    private static final String LIST = """
            SELECT held.*
              FROM unnest(?, ?) AS part (first, last)
             CROSS JOIN LATERAL (
                SELECT %s FROM apidrive.chunk
                 WHERE id BETWEEN part.first AND part.last AND id > ?
                     AND (is_pinned OR leased_until > ?) AND damaged_at IS NULL
                 ORDER BY id LIMIT ?) AS held
             ORDER BY held.id LIMIT ?""".formatted(COLUMNS);
    private static final String FIND = """
            SELECT %s FROM apidrive.chunk
            WHERE id = ANY (?) AND (is_pinned OR leased_until > ?) AND damaged_at IS NULL""".formatted(COLUMNS);
    private static final String ANY = "SELECT %s FROM apidrive.chunk WHERE id = ANY (?)".formatted(COLUMNS);
    private static final String PINS = """
            SELECT given.id, found.pin
              FROM unnest(?) AS given (id)
             CROSS JOIN LATERAL (
                SELECT pin FROM apidrive.pin WHERE chunk = given.id AND pin > ? ORDER BY pin LIMIT ?) AS found
             ORDER BY given.id, found.pin""";
    private static final String DELETE_PINS = "DELETE FROM apidrive.pin WHERE chunk = ANY (?)";
    private static final String DELETE_HINTS = "DELETE FROM apidrive.heal WHERE chunk = ANY (?)";
    /** Fails if a chunk has a pin: the foreign key of {@code pin} protects it. */
    private static final String DELETE = """
            WITH gone AS (SELECT id FROM apidrive.chunk WHERE id = ANY (?) ORDER BY id FOR UPDATE)
            DELETE FROM apidrive.chunk USING gone WHERE chunk.id = gone.id
            RETURNING chunk.id, expiry_partition, size, apidrive.chunk_room(expiry_partition, size)""";

    private final Database database;
    private final ObjectTable objects;

    public PostgresInventory(Database database) {
        this.database = database;
        this.objects = new ObjectTable(database);
    }

    @Override
    public List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now) {
        return new SummaryQuery(within, bits, now).run(database);
    }

    @Override
    public List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now) {
        return page(within, after, Math.min(limit, MAX_LIST), now);
    }

    @Override
    public List<InventoryEntry> find(Collection<ChunkId> ids, Instant now) {
        return database.autocommit(connection ->
                Sql.rows(connection, FIND, PostgresInventory::entry, Columns.uuids(connection, ids), now));
    }

    @Override
    public void merge(Collection<InventoryEntry> leases, Instant now) {
        database.run(connection -> {
            LeaseRows.mergeEntries(connection, leases, now);
        });
    }

    @Override
    public int release(Collection<InventoryEntry> copies) {
        List<ChunkId> ids = copies.stream().map(InventoryEntry::id).toList();
        Set<InventoryEntry> requested = new HashSet<>(copies);
        return database.inTransaction(connection -> {
            Set<ChunkId> locked = PinRows.lock(connection, ids);  // no other transaction can add a pin to these now
            List<InventoryEntry> current =
                    Sql.rows(connection, ANY, PostgresInventory::entry, Columns.uuids(connection, locked));
            List<ChunkId> unchanged = current.stream().filter(requested::contains).map(InventoryEntry::id).toList();
            if (unchanged.isEmpty()) {
                return 0;
            }
            Sql.run(connection, DELETE_PINS, Columns.uuids(connection, unchanged));
            return deleteRows(connection, unchanged).size();
        });
    }

    @Override
    public Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int max) {
        return database.inTransactionByIndex(connection -> {
            Map<ChunkId, Set<UUID>> pins = new HashMap<>();
            Sql.each(connection, PINS, row -> pins.computeIfAbsent(Columns.id(row, 1), _ -> new LinkedHashSet<>())
                    .add(row.getObject(2, UUID.class)), Columns.uuids(connection, ids), after, max);
            return pins;
        });
    }

    @Override
    public Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids) {
        return objects.find(ids);
    }

    @Override
    public Map<ChunkId, Set<String>> owners(Collection<ChunkId> ids, int max) {
        return database.inTransactionByIndex(connection -> LeaseOwnerRows.find(connection, ids, max));
    }

    @Override
    public Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
        return database.inTransactionByIndex(connection -> {
            Set<ChunkId> known = PinRows.lock(connection, owners.keySet());  // a removal of strangers waits
            LeaseOwnerRows.insert(connection, known.stream().collect(Collectors.toMap(id -> id, owners::get)));
            return known;
        });
    }

    @Override
    public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> requested) {
        return database.inTransaction(connection -> {
            Set<ChunkId> known = PinRows.lock(connection, requested.keySet());
            Set<UUID> released = PinRows.released(connection,
                    requested.values().stream().flatMap(Set::stream).distinct().toList());
            Map<ChunkId, Set<UUID>> added = new HashMap<>();
            known.forEach(id -> {
                Set<UUID> pins = new HashSet<>(requested.get(id));
                pins.removeAll(released);
                if (!pins.isEmpty()) {
                    added.put(id, pins);
                }
            });
            PinRows.add(connection, added);
            return known;
        });
    }

    /** Deletes these chunks, which must have no pins, and their hints; returns those that existed. */
    static Set<ChunkId> delete(Connection connection, Collection<ChunkId> ids) throws SQLException {
        Sql.run(connection, DELETE_HINTS, Columns.uuids(connection, ids));
        return deleteRows(connection, ids);
    }

    /**
     * Reads the first rows of the given partitions. It queries one range first, then two, four, and so on, to avoid
     * reading many rows beyond the limit.
     */
    private List<InventoryEntry> page(Collection<IdPrefix> within, ChunkId after, int limit, Instant now) {
        List<IdRange> ranges = IdRange.of(within).stream().filter(range -> !range.isBelow(after)).toList();
        return database.inTransaction(connection -> {
            List<InventoryEntry> page = new ArrayList<>();
            for (int from = 0, count = 1; from < ranges.size() && page.size() < limit; from += count, count *= 2) {
                List<IdRange> batch = ranges.subList(from, Math.min(ranges.size(), from + count));
                int left = limit - page.size();
                page.addAll(Sql.rows(connection, LIST, PostgresInventory::entry, IdRange.firsts(connection, batch),
                        IdRange.lasts(connection, batch), after.uuid(), now, left, left));
            }
            return page;
        });
    }

    private static InventoryEntry entry(ResultSet row) throws SQLException {
        return new InventoryEntry(Columns.id(row, 1), row.getInt(2), Instants.instant(row, 3), row.getLong(4));
    }

    /** Deletes the rows, frees their slots, and queues their bytes for deletion. */
    private static Set<ChunkId> deleteRows(Connection connection, Collection<ChunkId> ids) throws SQLException {
        List<DeferredDeletes.DeferredDelete> gone = new ArrayList<>();
        AtomicLong size = new AtomicLong();
        AtomicLong room = new AtomicLong();
        Sql.each(connection, DELETE, row -> {
            gone.add(new DeferredDeletes.DeferredDelete(Columns.id(row, 1), row.getInt(2)));
            size.addAndGet(row.getInt(3));
            room.addAndGet(row.getInt(4));
        }, Columns.uuids(connection, ids));
        if (!gone.isEmpty()) {
            DeferredDeletes.enqueue(connection, gone);
            SlotCounter.free(connection, room.get(), size.get());
        }
        return gone.stream().map(DeferredDeletes.DeferredDelete::id).collect(Collectors.toSet());
    }
}
