package apidrive.directory.features.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Roles;

/**
 * Where the contents of a space are now, and whether they are safe.
 *
 * @param stores       the space's own stores, the shared ones and the servers
 * @param layouts      the layouts of the contents that are in stores
 * @param chunkBytes   the size of the contents that are in the chunks of the network
 * @param chunks       the number of chunks that these bytes fill
 * @param movedBytes   the size of the contents that are in stores
 * @param inlineBytes  the size of the contents that are in their rows, where they stay whatever the policy is
 * @param waitingBytes the size of the contents that the policy will move, now or when they are old enough
 * @param degraded     the number of stripes that lack a piece, but can be read
 * @param unreadable   the number of stripes that cannot be read until a store is back
 * @param unchecked    the number of contents and parts that may lack copies since the directory was restored
 * @param lost         the number of restored contents and parts whose bytes are gone
 * @param error        why a move failed last; empty if none is failing
 */
public record StorageReport(List<Share> stores, List<Layout> layouts, long chunkBytes, long chunks, long inlineBytes,
        long movedBytes, long waitingBytes, long degraded, long unreadable, long unchecked, long lost,
        Optional<String> error) {
    private static final String LAYOUTS = """
            SELECT DISTINCT location, data_pieces, parity_pieces FROM directory.piece_set
             WHERE space = ? AND state = 'active'""";
    private static final String SHARES = """
            SELECT store, count(*), sum(size) FROM directory.piece WHERE space = ? AND store IS NOT NULL
             GROUP BY store""";
    /** The condition for waiting contents is that of {@link StoragePolicy#target}. */
    private static final String BYTES = """
            WITH object AS (
                SELECT space, content AS pin, size, inline IS NOT NULL AS is_inline FROM directory.content
                 WHERE space = ? AND multipart_tag IS NULL
                 UNION ALL SELECT space, pin, size, false FROM directory.part WHERE space = ? AND content IS NOT NULL),
            target AS (
                SELECT object.*, location, CASE WHEN size < min_bytes THEN 1 ELSE data_pieces END AS data_pieces,
                       parity_pieces
                  FROM object LEFT JOIN directory.storage_policy USING (space))
            SELECT sum(target.size) FILTER (WHERE state IS NULL AND NOT is_inline),
                   sum(target.size) FILTER (WHERE state IS NOT NULL),
                   sum(target.size) FILTER (WHERE CASE WHEN is_inline THEN false
                       WHEN state IS NULL THEN (target.location, target.data_pieces) <> ('servers', 1)
                       ELSE NOT is_fixed AND (target.location, target.data_pieces, target.parity_pieces)
                                          <> (moved.location, moved.data_pieces, moved.parity_pieces) END),
                   sum(ceil(target.size::numeric / ?)) FILTER (WHERE state IS NULL AND NOT is_inline),
                   sum(target.size) FILTER (WHERE is_inline)
              FROM target LEFT JOIN directory.piece_set AS moved
                ON moved.space = target.space AND moved.pin = target.pin AND state = 'active'""";
    private static final String STRIPES = """
            SELECT count(*) FILTER (WHERE available >= needed), count(*) FILTER (WHERE available < needed)
              FROM apidrive_view.incomplete_stripes WHERE space_number = ?""";
    private static final String REVIVED = """
            SELECT count(*) FILTER (WHERE NOT is_lost), count(*) FILTER (WHERE is_lost) FROM directory.revived_pin
              JOIN (SELECT space, content AS pin FROM directory.content
                     UNION ALL SELECT space, pin FROM directory.part) AS object USING (pin)
             WHERE space = ? AND lacks_copies""";
    private static final String ERROR = """
            SELECT error FROM directory.piece_set WHERE space = ? AND state = 'writing' AND error IS NOT NULL
             ORDER BY due_at DESC LIMIT 1""";

    /** A store, and the number and size of the space's pieces in it. */
    public record Share(Store store, long pieces, long bytes) {
    }

    /** Scans the rows of a space. Throws NOT_FOUND unless the caller manages it. */
    public static StorageReport of(Database database, String name, Caller caller) {
        return database.autocommit(connection -> {
            int space = Roles.managedSpace(connection, name, caller);
            long[] bytes = Sql.first(connection, BYTES,
                    row -> new long[] {row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)},
                    space, space, Chunk.MAX_BYTES).orElseThrow();
            long[] stripes = Sql.first(connection, STRIPES, row -> new long[] {row.getLong(1), row.getLong(2)}, space)
                    .orElseThrow();
            long[] revived = Sql.first(connection, REVIVED, row -> new long[] {row.getLong(1), row.getLong(2)}, space)
                    .orElseThrow();
            return new StorageReport(shares(connection, space),
                    Sql.rows(connection, LAYOUTS, PieceSet::layout, space), bytes[0], bytes[3], bytes[4], bytes[1],
                    bytes[2], stripes[0], stripes[1], revived[0], revived[1],
                    Sql.first(connection, ERROR, row -> row.getString(1), space));
        });
    }

    private static List<Share> shares(Connection connection, int space) throws SQLException {
        Map<UUID, long[]> counts = new HashMap<>();
        Sql.each(connection, SHARES,
                row -> counts.put(row.getObject(1, UUID.class), new long[] {row.getLong(2), row.getLong(3)}), space);
        // a shared store that is being removed may have belonged to a deleted space
        Predicate<Store> isOfInterest =
                store -> !store.isDraining() || store.space().isPresent() || counts.containsKey(store.id());
        return StoreRows.visibleTo(connection, space).stream().filter(isOfInterest).map(store -> {
            long[] count = counts.getOrDefault(store.id(), new long[2]);
            return new Share(store, count[0], count[1]);
        }).toList();
    }
}
