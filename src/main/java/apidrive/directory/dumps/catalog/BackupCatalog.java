package apidrive.directory.dumps.catalog;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.directory.dumps.Dump;
import apidrive.directory.features.store.PieceSet;

/**
 * Lists all stored bytes that the directory needs, wherever they are: those of all versions, the trash, parts, objects
 * and unfinished uploads. The list is a file, because it can be larger than the memory.
 */
public final class BackupCatalog {
    private static final int FETCH_ROWS = 1_000;
    /** The content of a multipart upload stores only the list of its parts. Inline contents are in the dump. */
    private static final String ITEMS = """
            SELECT DISTINCT ON (key) key, item.pin, digest, item.root, tree, item.size, copies, is_public,
                   piece_set IS NOT NULL AS is_in_object_store
              FROM (SELECT content AS key, content AS pin, space, root AS digest, NULL::uuid AS root,
                           ''::bytea AS tree, CASE WHEN multipart_tag IS NULL THEN size END AS size, copies,
                           aes_key IS NULL AS is_public
                      FROM directory.content JOIN directory.space USING (space) WHERE inline IS NULL
                     UNION ALL
                    SELECT pin, pin, space, root, NULL, '', size, copies, false
                      FROM directory.part JOIN directory.space USING (space)
                     UNION ALL
                    SELECT pin, pin, NULL, NULL, root, '', NULL, NULL, NOT encrypted FROM directory.object_pin
                     UNION ALL
                    SELECT encode(substr(sha256(uuid_send(pin) || tree), 1, 16), 'hex')::uuid, pin, NULL, NULL, NULL,
                           tree, received, copies, false
                      FROM directory.upload WHERE pin IS NOT NULL AND received > octet_length(tail)) AS item
              LEFT JOIN directory.piece_set ON (piece_set.space, piece_set.pin) = (item.space, item.pin) AND %s
             ORDER BY key, is_in_object_store""".formatted(PieceSet.IS_ONLY_IN_OBJECT_STORE);

    private BackupCatalog() {
    }

    /**
     * Writes a line for each item, in the order of the keys' bytes; returns the sum of their
     * {@link CatalogItem#bytes}. The connection must be in a transaction.
     */
    public static long write(Connection connection, Path file) throws SQLException {
        return TimeLimit.extend(connection, Dump.MAX_STATEMENT, same -> writeItems(same, file));
    }

    private static long writeItems(Connection connection, Path file) throws SQLException {
        long bytes = 0;
        try (BufferedWriter out = Files.newBufferedWriter(file);
             PreparedStatement query = connection.prepareStatement(ITEMS)) {
            query.setFetchSize(FETCH_ROWS);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    CatalogItem item = item(rows);
                    out.append(item.line()).append('\n');
                    bytes += item.bytes();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    /** Reads a file that {@link #write} wrote. The caller must close the stream. */
    @SuppressWarnings("StreamResourceLeak")  // the caller closes it
    public static Stream<CatalogItem> read(Path file) throws IOException {
        return Files.lines(file).map(CatalogItem::parse);
    }

    private static CatalogItem item(ResultSet row) throws SQLException {
        byte[] digest = row.getBytes("digest");
        Optional<ChunkId> root = digest != null ? Optional.of(ChunkId.of(Digest.ofBytes(digest)))
                : Optional.ofNullable(row.getObject("root", UUID.class)).map(ChunkId::new);
        return new CatalogItem(row.getObject("key", UUID.class), row.getObject("pin", UUID.class), root,
                row.getBytes("tree"), row.getLong("size"), row.getInt("copies"), row.getBoolean("is_public"),
                row.getBoolean("is_in_object_store"));
    }
}
