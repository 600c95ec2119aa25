package apidrive.chunk.postgres;

import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import org.postgresql.util.ByteStreamWriter;

/** Inserts new chunks within a transaction: their metadata, pins and bytes, and hints for nodes that lack a copy. */
record ChunkInserter(Connection connection, Lease.Term term) {
    private static final String INSERT_HINTS = """
            INSERT INTO apidrive.heal (chunk, node, created_at, due_at)
            SELECT hint.chunk, hint.node, ?, ? FROM unnest(?, ?) AS hint (chunk, node)""";
    /**
     * Three statements in one round trip, each with its own snapshot. The first takes the shared slot lock. The second
     * inserts the new chunks with their pins and hints, and counts them in an unlocked row of slot_shard; if all rows
     * are locked, nothing is counted and the shard is null. The third reads the room that is in use, whether any of
     * the chunks has a deferred delete pending, and whether any pin is released. A generic plan is forced because
     * planning takes as long as execution. OFFSET 0 forces an index lookup per id: a plan made while a table was empty
     * would scan all of it.
     */
    private static final String INSERT = """
            SELECT pg_advisory_xact_lock_shared(?), set_config('plan_cache_mode', 'force_generic_plan', true);
            WITH added AS (
                INSERT INTO apidrive.chunk
                    (id, digest, size, copies, expiry_partition, leased_until, is_pinned, pins, stored_at)
                SELECT id, digest, size, copies, expiry_partition, leased_until, is_pinned, pins, ?
                  FROM unnest(?, ?, ?, ?, ?, ?, ?, ?)
                      AS fresh (id, digest, size, copies, expiry_partition, leased_until, is_pinned, pins)
                    ON CONFLICT (id) DO NOTHING
                RETURNING id, size, apidrive.chunk_room(expiry_partition, size) AS room),
            pinned AS (
                INSERT INTO apidrive.pin (pin, chunk)
                SELECT pin, chunk FROM unnest(?, ?) AS given (pin, chunk) JOIN added ON added.id = given.chunk
                    ON CONFLICT DO NOTHING),
            hinted AS (%s JOIN added ON added.id = hint.chunk ON CONFLICT DO NOTHING),
            counted AS (
                UPDATE apidrive.slot_shard SET room = room + (SELECT COALESCE(sum(added.room), 0) FROM added),
                                               bytes = bytes + (SELECT COALESCE(sum(size), 0) FROM added)
                 WHERE shard = (SELECT shard FROM apidrive.slot_shard ORDER BY shard LIMIT 1 FOR UPDATE SKIP LOCKED)
                RETURNING shard)
            SELECT added.id, (SELECT shard FROM counted) FROM added;
            SELECT COALESCE(sum(room), 0),
                   EXISTS (SELECT FROM unnest(?) AS stored (id)
                            WHERE EXISTS (SELECT FROM apidrive.deferred_delete
                                           WHERE deferred_delete.id = stored.id OFFSET 0)),
                   EXISTS (SELECT FROM unnest(?) AS given (pin)
                            WHERE EXISTS (SELECT FROM apidrive.released_pin
                                           WHERE released_pin.pin = given.pin OFFSET 0))
              FROM apidrive.slot_shard""".formatted(INSERT_HINTS);
    private static final String INSERT_BYTES = "INSERT INTO %s (id, expiry_partition, data) VALUES (?, ?, ?)";

    /**
     * The result of an insert.
     *
     * @param ids            the chunks that were new
     * @param isCounted      false if other transactions had locked all counters
     * @param used           bytes of room in use, the new chunks included
     * @param hasReleasedPin whether any put, of a new or an existing chunk, has a pin that is released
     */
    record Inserted(List<ChunkId> ids, boolean isCounted, long used, boolean hasReleasedPin) {
    }

    /**
     * Inserts those of the chunks that are new, with their pins and hints but without their bytes, and counts them.
     * Other transactions may add chunks meanwhile, unless this one holds the exclusive slot lock.
     */
    Inserted insert(Collection<PreparedPut> batch) throws SQLException {
        List<ChunkId> inserted = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
            Sql.bind(statement, values(batch).toArray());
            statement.execute();
            statement.getMoreResults();
            boolean isCounted = true;
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    inserted.add(Columns.id(rows, 1));
                    isCounted = rows.getObject(2) != null;
                }
            }
            statement.getMoreResults();
            try (ResultSet sum = statement.getResultSet()) {
                sum.next();
                if (sum.getBoolean(2)) {
                    DeferredDeletes.clear(connection, inserted);
                }
                return new Inserted(inserted, isCounted, sum.getLong(1), sum.getBoolean(3));
            }
        }
    }

    /** Inserts the bytes of chunks into their expiry partitions. */
    void insertBytes(Collection<PreparedPut> batch) throws SQLException {
        Map<Integer, List<PreparedPut>> byPartition = batch.stream()
                .collect(Collectors.groupingBy(PreparedPut::expiryPartition, TreeMap::new, Collectors.toList()));
        for (Map.Entry<Integer, List<PreparedPut>> partition : byPartition.entrySet()) {
            insertBytes(partition.getKey(), partition.getValue());
        }
    }

    /** Stores hints for the nodes that lack the chunks, unless the hints exist already. */
    void insertHints(Collection<PreparedPut> batch) throws SQLException {
        if (!batch.isEmpty()) {
            Sql.run(connection, INSERT_HINTS + " ON CONFLICT DO NOTHING", hintValues(batch).toArray());
        }
    }

    private void insertBytes(int partition, List<PreparedPut> batch) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(INSERT_BYTES.formatted(ExpiryPartitions.table(partition)))) {
            for (PreparedPut prepared : batch) {
                Sql.bind(statement, prepared.id().uuid(), partition,
                        ByteStreamWriter.of(ByteBuffer.wrap(prepared.chunk().data())));  // an array would be copied
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** Returns the parameters of {@link #INSERT}. */
    private List<Object> values(Collection<PreparedPut> batch) throws SQLException {
        Array ids = Columns.uuids(connection, batch.stream().map(PreparedPut::id).toList());
        Array pins = connection.createArrayOf("uuid",
                batch.stream().flatMap(one -> one.put().pins().stream()).toArray());
        Array pinned = Columns.uuids(connection,
                batch.stream().flatMap(one -> one.put().pins().stream().map(_ -> one.id())).toList());
        List<Object> values = new ArrayList<>(List.of(SlotCounter.LOCK, term.now(), ids,
                connection.createArrayOf("bytea",
                        batch.stream().map(one -> one.chunk().digest().bytes()).toArray(byte[][]::new)),
                Columns.integers(connection, batch.stream().map(one -> one.chunk().size()).toList()),
                Columns.smallints(connection, batch.stream().map(one -> one.put().copies()).toList()),
                Columns.integers(connection, batch.stream().map(PreparedPut::expiryPartition).toList()),
                Columns.instants(connection, batch.stream().map(one -> one.put().leasedUntil()).toList()),
                Sql.array(connection, "boolean", batch, one -> !one.put().pins().isEmpty()),
                Columns.bigints(connection,
                        batch.stream().map(one -> InventoryEntry.checksum(one.put().pins())).toList()),
                pins, pinned));
        values.addAll(hintValues(batch));
        values.addAll(List.of(ids, pins));
        return values;
    }

    /** Returns the parameters of {@link #INSERT_HINTS}. */
    private List<Object> hintValues(Collection<PreparedPut> batch) throws SQLException {
        List<ChunkId> chunks = batch.stream()
                .flatMap(one -> one.put().hints().stream().map(_ -> one.id())).toList();
        Object[] nodes = batch.stream().flatMap(one -> one.put().hints().stream()).map(NodeId::uuid).toArray();
        return List.of(term.now(), term.now().plus(Put.HINT_DELAY), Columns.uuids(connection, chunks),
                connection.createArrayOf("uuid", nodes));
    }
}
