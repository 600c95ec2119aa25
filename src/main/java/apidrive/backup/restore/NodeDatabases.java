package apidrive.backup.restore;

import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreUsage;
import apidrive.object.read.ChunkSource;
import apidrive.piece.ByteStore;
import apidrive.piece.StoreConnector;

/** Reads chunks and pieces straight from the databases of nodes, without changing them. Thread-safe. */
record NodeDatabases(List<Database> nodes, UUID directory) implements ChunkSource, StoreConnector {
    private static final String CHUNKS = """
            SELECT data FROM apidrive.chunk JOIN apidrive.chunk_data USING (id, expiry_partition)
             WHERE id = ANY (?)""";
    private static final String PIECE = "SELECT data FROM apidrive.piece_data WHERE directory = ? AND key = ?";

    /** A damaged copy has another id, so the search goes on with the next node. */
    @Override
    public Map<ChunkId, GetResult> retrieve(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> results = new HashMap<>();
        Set<ChunkId> lacking = new HashSet<>(ids);
        for (Iterator<Database> next = nodes.iterator(); next.hasNext() && !lacking.isEmpty();) {
            for (Chunk chunk : read(next.next(), lacking)) {
                if (lacking.remove(chunk.id())) {
                    results.put(chunk.id(), GetResult.found(new StoredChunk(chunk, 1, Instant.EPOCH, true)));
                }
            }
        }
        lacking.forEach(id -> results.put(id, GetResult.refused(OBJECT_NOT_FOUND.because(
                "none of the databases has an intact copy of its chunk " + id + "; name more nodes with --node"))));
        return results;
    }

    @Override
    public ByteStore open(StoreAddress address) {
        return new ServerPieces();
    }

    private static List<Chunk> read(Database node, Set<ChunkId> ids) {
        return node.autocommit(connection -> Sql.rows(connection, CHUNKS, row -> Chunk.of(row.getBytes(1)),
                connection.createArrayOf("uuid", ids.stream().map(ChunkId::uuid).toArray())));
    }

    /** The pieces of all nodes; their keys are unique. */
    private final class ServerPieces implements ByteStore {
        /** Never empty, which would mark the piece as damaged: it may be in a database that was not named. */
        @Override
        public Optional<byte[]> get(UUID key) {
            for (Database node : nodes) {
                Optional<byte[]> piece = node.first(PIECE, row -> row.getBytes(1), directory, key);
                if (piece.isPresent()) {
                    return piece;
                }
            }
            throw STORE_UNAVAILABLE.because("none of the databases has the piece");
        }

        @Override
        public void put(UUID key, byte[] data) {
            throw readOnly();
        }

        @Override
        public void delete(UUID key) {
            throw readOnly();
        }

        @Override
        public boolean list(Consumer<List<UUID>> pages) {
            return false;
        }

        @Override
        public StoreUsage usage() {
            throw readOnly();
        }

        private static ProblemException readOnly() {
            return STORE_UNAVAILABLE.because("an export only reads pieces");
        }
    }
}
