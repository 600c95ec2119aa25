package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.sql.Instants;
import apidrive.sql.Sql;
import apidrive.wire.ChunkId;

/** Statements that extend leases. */
final class LeaseRows {
    private static final String RENEW = """
            WITH due AS (
                SELECT id FROM apidrive.chunk
                 WHERE id = ANY (?) AND leased_until < ? AND (leased_until > ? OR is_pinned AND ?)
                 ORDER BY id FOR UPDATE)
            UPDATE apidrive.chunk SET leased_until = ?, checked_at = COALESCE(?, checked_at) FROM due WHERE chunk.id = due.id""";
    private static final String MERGE = """
            WITH due AS (
                SELECT chunk.id, told.copies, told.leased_until, told.is_pinned
                  FROM unnest(?, ?, ?, ?) AS told (id, copies, leased_until, is_pinned) JOIN apidrive.chunk ON chunk.id = told.id
                 WHERE (chunk.is_pinned OR chunk.leased_until > ?)
                   AND (chunk.leased_until < told.leased_until OR chunk.copies < told.copies OR told.is_pinned)
                 ORDER BY chunk.id FOR UPDATE OF chunk)
            UPDATE apidrive.chunk SET leased_until = GREATEST(chunk.leased_until, due.leased_until),
                                      copies = GREATEST(chunk.copies, due.copies), is_pinned = chunk.is_pinned OR due.is_pinned
              FROM due WHERE chunk.id = due.id
            RETURNING chunk.id, chunk.leased_until""";

    private LeaseRows() {
    }

    /**
     * Extends leases that end before {@code term.renewBelow()} to the end of the term. {@code checkedAt} is when the bytes were
     * read for a client, whose reading extends only leases that have not ended; null: a client asked for the lease.
     */
    static void renew(Connection connection, Collection<ChunkId> ids, Lease.Term term, Instant checkedAt) throws SQLException {
        Sql.run(connection, RENEW, Columns.uuids(connection, ids), term.renewBelow(), term.now(), checkedAt == null,
                term.until(), checkedAt);
    }

    /**
     * Gives chunks that a pin or a lease keeps at {@code now} the later lease, the greater number of copies, and the mark of a
     * pinned chunk. Locks their rows; returns the end of the lease of those that changed.
     */
    static Map<ChunkId, Instant> merge(Connection connection, Collection<Put> puts, Instant now) throws SQLException {
        return merge(connection, puts.stream().map(put -> put.chunk().id()).toList(), puts.stream().map(Put::copies).toList(),
                puts.stream().map(Put::leasedUntil).toList(), puts.stream().map(put -> !put.pins().isEmpty()).toList(), now);
    }

    /** Extends leases like {@link #merge(Connection, Collection, Instant)}, with values from a peer; adds no pins. */
    static void mergeHeld(Connection connection, Collection<InventoryEntry> told, Instant now) throws SQLException {
        merge(connection, told.stream().map(InventoryEntry::id).toList(), told.stream().map(InventoryEntry::copies).toList(),
                told.stream().map(InventoryEntry::leasedUntil).toList(), told.stream().map(one -> false).toList(), now);
    }

    private static Map<ChunkId, Instant> merge(Connection connection, List<ChunkId> ids, List<Integer> copies,
            List<Instant> leasedUntil, List<Boolean> arePinned, Instant now) throws SQLException {
        Map<ChunkId, Instant> merged = new HashMap<>();
        Sql.each(connection, MERGE, row -> merged.put(Columns.id(row, 1), Instants.instant(row, 2)),
                Columns.uuids(connection, ids), Columns.smallints(connection, copies),
                Columns.instants(connection, leasedUntil),
                connection.createArrayOf("boolean", arePinned.toArray()), now);
        return merged;
    }
}
