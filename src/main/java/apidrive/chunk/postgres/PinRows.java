package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.InventoryEntry;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/**
 * Statements on the rows of {@code pin} within a transaction. The transaction first locks the rows of the chunks in
 * the order of their ids, so a concurrent store and release run one after the other.
 */
final class PinRows {
    private static final String LOCK = "SELECT id FROM apidrive.chunk WHERE id = ANY (?) ORDER BY id FOR UPDATE";
    private static final String RELEASED = "SELECT pin FROM apidrive.released_pin WHERE pin = ANY (?)";
    private static final String INSERT = """
            INSERT INTO apidrive.pin (pin, chunk) SELECT pin, chunk FROM unnest(?, ?) AS given (pin, chunk)
                ON CONFLICT DO NOTHING RETURNING pin, chunk""";
    private static final String MARK = """
            UPDATE apidrive.chunk SET is_pinned = true, pins = chunk.pins # added.pins
              FROM unnest(?, ?) AS added (id, pins) WHERE chunk.id = added.id""";

    private PinRows() {
    }

    /** Locks the rows of these chunks; returns those that exist. */
    static Set<ChunkId> lock(Connection connection, Collection<ChunkId> ids) throws SQLException {
        return new HashSet<>(Columns.ids(connection, LOCK, Columns.uuids(connection, ids)));
    }

    /** Returns those of the pins that are released. */
    static Set<UUID> released(Connection connection, Collection<UUID> pins) throws SQLException {
        if (pins.isEmpty()) {
            return Set.of();
        }
        return Set.copyOf(Sql.rows(connection, RELEASED, Sql::uuid,
                connection.createArrayOf("uuid", pins.toArray())));
    }

    /** Inserts pin rows without updating the chunks' pin flags and checksums; returns the pins that were new. */
    private static Map<ChunkId, Set<UUID>> insert(Connection connection, Map<ChunkId, Set<UUID>> pinsByChunk)
            throws SQLException {
        List<UUID> pins = new ArrayList<>();
        List<ChunkId> chunks = new ArrayList<>();
        pinsByChunk.forEach((id, chunkPins) -> chunkPins.forEach(pin -> {
            pins.add(pin);
            chunks.add(id);
        }));
        Map<ChunkId, Set<UUID>> added = new HashMap<>();
        if (!pins.isEmpty()) {
            Sql.each(connection, INSERT, row ->
                    added.computeIfAbsent(Columns.id(row, 2), _ -> new HashSet<>()).add(row.getObject(1, UUID.class)),
                    connection.createArrayOf("uuid", pins.toArray()), Columns.uuids(connection, chunks));
        }
        return added;
    }

    /** Adds pins to chunks whose rows this transaction has locked. */
    static void add(Connection connection, Map<ChunkId, Set<UUID>> pinsByChunk) throws SQLException {
        Map<ChunkId, Set<UUID>> added = insert(connection, pinsByChunk);
        if (!added.isEmpty()) {
            List<ChunkId> ids = List.copyOf(added.keySet());
            Sql.run(connection, MARK, Columns.uuids(connection, ids),
                    Columns.bigints(connection,
                            ids.stream().map(id -> InventoryEntry.checksum(added.get(id))).toList()));
        }
    }
}
