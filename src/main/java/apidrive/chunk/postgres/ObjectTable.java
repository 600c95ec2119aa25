package apidrive.chunk.postgres;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The rows of {@code object}: the objects whose root chunk is on this node. Only the node that hashed the bytes makes
 * such a row; it sends the row with the chunk to the other nodes. Thread-safe.
 */
public final class ObjectTable {
    /**
     * If the first uploader stores the same bytes again, the latest media type and file name win, unless both are
     * absent. It cannot add an encoding later, because a wrong one makes the object unreadable in browsers.
     */
    private static final String SAVE = """
            INSERT INTO apidrive.object (root, size, sha1, sha256, sha512, media_type, file_name, encoding, uploader)
            SELECT * FROM unnest(?, ?, ?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (root) DO UPDATE SET media_type = excluded.media_type, file_name = excluded.file_name,
                   encoding = CASE WHEN object.encoding = excluded.encoding THEN object.encoding END
             WHERE (object.media_type, object.file_name, object.encoding)
                   IS DISTINCT FROM (excluded.media_type, excluded.file_name, excluded.encoding)
              AND object.uploader = excluded.uploader AND object.uploader <> ''
              AND (excluded.media_type <> 'application/octet-stream' OR excluded.file_name IS NOT NULL)""";
    private static final String FIND = """
            SELECT chunk.digest, object.size, sha1, sha256, sha512, media_type, file_name, encoding, uploader
              FROM apidrive.object JOIN apidrive.chunk ON chunk.id = object.root
             WHERE %s""";
    private static final String BY_ROOT = FIND.formatted("root = ANY (?)");

    private final Database database;

    public ObjectTable(Database database) {
        this.database = database;
    }

    /** Adds objects whose root chunks this transaction has stored. {@code stored} must be sorted by root. */
    static void save(Connection connection, List<StoredObject> stored) throws SQLException {
        if (stored.isEmpty()) {
            return;
        }
        Sql.run(connection, SAVE, array(connection, "uuid", stored, object -> object.id().uuid()),
                array(connection, "bigint", stored, StoredObject::size),
                bytes(connection, stored, object -> object.digests().sha1().orElseThrow()),
                bytes(connection, stored, object -> object.digests().sha256().orElseThrow()),
                bytes(connection, stored, object -> object.digests().sha512().orElseThrow()),
                array(connection, "text", stored, object -> object.label().mediaType()),
                array(connection, "text", stored, object -> object.label().fileName().orElse(null)),
                array(connection, "text", stored, object -> object.label().contentEncoding().orElse(null)),
                array(connection, "text", stored, StoredObject::uploader));
    }

    /** Returns the objects whose roots are among these chunks. */
    public Map<ChunkId, StoredObject> find(Collection<ChunkId> roots) {
        return database.inTransactionByIndex(connection -> {
            Map<ChunkId, StoredObject> found = new HashMap<>();
            Sql.rows(connection, BY_ROOT, ObjectTable::object, Columns.uuids(connection, roots))
                    .forEach(object -> found.put(object.id(), object));
            return found;
        });
    }

    /** Returns an object whose bytes have this SHA-1, SHA-256 or SHA-512, in hexadecimal digits. */
    public Optional<StoredObject> find(String hash) {
        String column = switch (hash.length()) {
            case 40 -> "sha1";
            case 64 -> "sha256";
            case 128 -> "sha512";
            default -> throw new IllegalArgumentException("not a hash: " + hash.length() + " digits");
        };
        return database.inTransactionByIndex(connection ->
                Sql.first(connection, FIND.formatted(column + " = ? LIMIT 1"),
                ObjectTable::object, HexFormat.of().parseHex(hash)));
    }

    private static StoredObject object(ResultSet row) throws SQLException {
        return new StoredObject(Digest.ofBytes(row.getBytes("digest")), row.getLong("size"),
                ObjectDigests.of(row.getBytes("sha1"), row.getBytes("sha256"), row.getBytes("sha512")),
                new Label(row.getString("media_type"), Optional.ofNullable(row.getString("file_name")))
                .withContentEncoding(row.getString("encoding")), row.getString("uploader"));
    }

    private static Array array(Connection connection, String type, List<StoredObject> objects,
            Function<StoredObject, Object> column) throws SQLException {
        return connection.createArrayOf(type, objects.stream().map(column).toArray());
    }

    private static Array bytes(Connection connection, List<StoredObject> objects,
            Function<StoredObject, String> hex) throws SQLException {
        return connection.createArrayOf("bytea",
                objects.stream().map(object -> HexFormat.of().parseHex(hex.apply(object))).toArray(byte[][]::new));
    }
}
