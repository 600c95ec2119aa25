package apidrive.chunk.postgres;

import static apidrive.common.problem.Problem.CHUNK_DAMAGED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads chunks on one connection, with one statement for the rows and one for the bytes of each expiry partition. */
final class ReadTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(ReadTransaction.class);
    /** A chunk's bytes may be repaired, or moved to another partition, between the two statements of a read. */
    private static final int ATTEMPTS = 3;

    private static final String SELECT_LIVE = """
            SELECT id, digest, size, expiry_partition, leased_until, damaged_at IS NOT NULL, copies, is_pinned
              FROM apidrive.chunk WHERE id %s AND (is_pinned OR leased_until > ?)""".formatted(Columns.AMONG);
    /** Large values are read after the sort, and so in the order in which they were written. */
    private static final String SELECT_BYTES = "SELECT id, data FROM %s WHERE id " + Columns.AMONG + " ORDER BY ctid";
    static final String MARK_DAMAGED = """
            UPDATE apidrive.chunk SET damaged_at = ? WHERE id = ? AND damaged_at IS NULL""";

    private record Row(Digest digest, int size, int copies, Instant leasedUntil, boolean isPinned) {
    }

    private final Connection connection;
    private final Instant now;
    private final Map<ChunkId, GetResult> results = new HashMap<>();

    ReadTransaction(Connection connection, Instant now) {
        this.connection = connection;
        this.now = now;
    }

    /** Reads and verifies chunks; see {@link apidrive.chunk.ChunkStore#get}. */
    Map<ChunkId, GetResult> get(Collection<ChunkId> ids) throws SQLException {
        Collection<ChunkId> left = ids;
        for (int attempt = 1; attempt <= ATTEMPTS && !left.isEmpty(); attempt++) {
            left = attempt(left);
        }
        for (ChunkId id : left) {
            markDamaged(id);
            results.put(id, GetResult.refused(CHUNK_DAMAGED));
        }
        return results;
    }

    /** Reads the chunks once; returns those whose bytes did not match their row. */
    private List<ChunkId> attempt(Collection<ChunkId> ids) throws SQLException {
        Map<Integer, Map<ChunkId, Row>> byPartition = new TreeMap<>();
        Sql.each(connection, SELECT_LIVE, row -> {
            ChunkId id = Columns.id(row, 1);
            if (row.getBoolean(6)) {
                results.put(id, GetResult.refused(CHUNK_DAMAGED));
            } else {
                byPartition.computeIfAbsent(row.getInt(4), _ -> new HashMap<>()).put(id, new Row(
                        Digest.ofBytes(row.getBytes(2)), row.getInt(3), row.getInt(7), Instants.instant(row, 5),
                        row.getBoolean(8)));
            }
        }, Columns.uuids(connection, ids), now);
        List<ChunkId> unmatched = new ArrayList<>();
        for (Map.Entry<Integer, Map<ChunkId, Row>> partition : byPartition.entrySet()) {
            Map<ChunkId, byte[]> bytes = bytes(partition.getKey(), partition.getValue().keySet());
            partition.getValue().forEach((id, row) -> {
                if (!matches(id, row, bytes.get(id))) {
                    unmatched.add(id);
                }
            });
        }
        return unmatched;
    }

    private boolean matches(ChunkId id, Row row, byte[] data) {
        if (data == null || data.length != row.size()) {
            return false;
        }
        Chunk chunk = Chunk.of(data);
        boolean matches = chunk.digest().equals(row.digest());
        if (matches) {
            results.put(id, GetResult.found(new StoredChunk(chunk, row.copies(), row.leasedUntil(), row.isPinned())));
        }
        return matches;
    }

    /** Returns bytes by id. Omits chunks whose bytes or whole partition are missing. */
    private Map<ChunkId, byte[]> bytes(int partition, Collection<ChunkId> ids) throws SQLException {
        Map<ChunkId, byte[]> bytes = new HashMap<>();
        try {
            Sql.each(connection, SELECT_BYTES.formatted(ExpiryPartitions.table(partition)),
                    row -> bytes.put(Columns.id(row, 1), row.getBytes(2)), Columns.uuids(connection, ids));
        } catch (SQLException e) {
            if (!SqlFailure.UNDEFINED_TABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
        return bytes;
    }

    private void markDamaged(ChunkId id) throws SQLException {
        Sql.run(connection, MARK_DAMAGED, now, id.uuid());
        LOG.error("The bytes of a chunk do not match its digest and are not served; the view apidrive_view.chunks "
                + "shows it by damaged_at");
    }
}
