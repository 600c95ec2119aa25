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

import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Statements that store and copy the rows of {@code lease_owner}, within a transaction. */
final class LeaseOwnerRows {
    private static final String INSERT = """
            INSERT INTO apidrive.lease_owner (chunk, owner) SELECT * FROM unnest(?, ?) ON CONFLICT DO NOTHING""";
    private static final String FIND = """
            SELECT given.id, found.owner
              FROM unnest(?) AS given (id)
             CROSS JOIN LATERAL (
                SELECT owner FROM apidrive.lease_owner WHERE chunk = given.id
                 ORDER BY owner LIKE 'address %' LIMIT ?) AS found""";

    private LeaseOwnerRows() {
    }

    /** Adds owners to chunks that exist. */
    static void insert(Connection connection, Map<ChunkId, Set<String>> owners) throws SQLException {
        List<ChunkId> chunks = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        owners.forEach((chunk, ofChunk) -> ofChunk.forEach(owner -> {
            chunks.add(chunk);
            ids.add(owner);
        }));
        if (!ids.isEmpty()) {
            Sql.run(connection, INSERT, Columns.uuids(connection, chunks), ids.toArray(String[]::new));
        }
    }

    static Map<ChunkId, Set<String>> find(Connection connection, Collection<ChunkId> ids, int max)
            throws SQLException {
        Map<ChunkId, Set<String>> owners = new HashMap<>();
        Sql.each(connection, FIND,
                row -> owners.computeIfAbsent(Columns.id(row, 1), _ -> new HashSet<>()).add(row.getString(2)),
                Columns.uuids(connection, ids), max);
        return owners;
    }
}
