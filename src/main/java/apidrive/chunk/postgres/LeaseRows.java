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
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Statements that extend leases. */
final class LeaseRows {
    private static final String RENEW = """
            WITH due AS (
                SELECT id FROM apidrive.chunk
                 WHERE id = ANY (?) AND leased_until < ? AND (leased_until > ? OR is_pinned AND ?)
                 ORDER BY id FOR UPDATE)
            UPDATE apidrive.chunk SET leased_until = ?, checked_at = COALESCE(?, checked_at)
            FROM due WHERE chunk.id = due.id""";
    private static final String MERGE = """
            WITH due AS (
                SELECT chunk.id, given.copies, given.leased_until, given.is_pinned
                  FROM unnest(?, ?, ?, ?) AS given (id, copies, leased_until, is_pinned)
                  JOIN apidrive.chunk ON chunk.id = given.id
                 WHERE (chunk.is_pinned OR chunk.leased_until > ?)
                   AND (chunk.leased_until < given.leased_until OR chunk.copies < given.copies OR given.is_pinned)
                 ORDER BY chunk.id FOR UPDATE OF chunk)
            UPDATE apidrive.chunk SET leased_until = GREATEST(chunk.leased_until, due.leased_until),
                                      copies = GREATEST(chunk.copies, due.copies),
                                      is_pinned = chunk.is_pinned OR due.is_pinned
              FROM due WHERE chunk.id = due.id
            RETURNING chunk.id, chunk.leased_until""";

    private LeaseRows() {
    }

    /**
     * Extends leases that end before {@code term.renewBelow()} to the end of the term.
     *
     * @param checkedAt when a client read the bytes, in which case only unexpired leases are extended; null if the
     *                  client explicitly requested a lease
     */
    static void renew(Connection connection, Collection<ChunkId> ids, Lease.Term term, Instant checkedAt)
            throws SQLException {
        Sql.run(connection, RENEW, Columns.uuids(connection, ids), term.renewBelow(), term.now(), checkedAt == null,
                term.until(), checkedAt);
    }

    /**
     * Merges puts into the chunks that have a pin or a lease at {@code now}: raises the lease and the copy count, and
     * sets {@code is_pinned} if the put has pins. Locks the updated rows, and returns their expiry times.
     */
    static Map<ChunkId, Instant> merge(Connection connection, Collection<Put> puts, Instant now) throws SQLException {
        return merge(connection, puts.stream().map(put -> put.chunk().id()).toList(),
                puts.stream().map(Put::copies).toList(), puts.stream().map(Put::leasedUntil).toList(),
                puts.stream().map(put -> !put.pins().isEmpty()).toList(), now);
    }

    /** Extends leases like {@link #merge(Connection, Collection, Instant)}, with values from a peer; adds no pins. */
    static void mergeEntries(Connection connection, Collection<InventoryEntry> entries, Instant now)
            throws SQLException {
        merge(connection, entries.stream().map(InventoryEntry::id).toList(),
                entries.stream().map(InventoryEntry::copies).toList(),
                entries.stream().map(InventoryEntry::leasedUntil).toList(),
                entries.stream().map(_ -> false).toList(), now);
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
