package apidrive.directory.features.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Roles;
import apidrive.directory.features.store.StoredBytes.Sum;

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
    private static final String STRIPES = """
            SELECT count(*) FILTER (WHERE available >= needed), count(*) FILTER (WHERE available < needed)
              FROM apidrive_view.incomplete_stripes WHERE space_number = ?""";
    private static final String REVIVED = """
            SELECT count(*) FILTER (WHERE NOT is_lost), count(*) FILTER (WHERE is_lost) FROM directory.revived_pin
              JOIN (SELECT space, content AS pin FROM directory.content
                     UNION ALL SELECT space, pin FROM directory.part) AS object USING (pin)
             WHERE space = ? AND lacks_copies AND EXISTS (SELECT FROM directory.revived_pin WHERE lacks_copies)""";
    private static final String ERROR = """
            SELECT error FROM directory.piece_set WHERE space = ? AND state = 'writing' AND error IS NOT NULL
             ORDER BY due_at DESC LIMIT 1""";

    /** A store, and the number and size of the space's pieces in it. */
    public record Share(Store store, long pieces, long bytes) {
        static Share of(Store store, StoredBytes stored) {
            Predicate<Sum> isInStore = sum -> sum.isIn(store);
            return new Share(store, stored.units(isInStore), stored.bytes(isInStore));
        }
    }

    /**
     * Reads the sums of a space. Only the pieces that are missing, and the pins after a restore, are counted row by
     * row. Throws NOT_FOUND unless the caller manages the space.
     */
    public static StorageReport of(Database database, String name, Caller caller) {
        StoragePolicy policy = new StoragePolicies(database).get(name, caller);
        return database.inTransactionByIndex(connection -> {
            int space = Roles.managedSpace(connection, name, caller);
            StoredBytes stored = StoredBytes.of(connection, "space " + space);
            long moved = stored.bytes(Sum::isMoved);
            long[] stripes = Sql.first(connection, STRIPES, row -> new long[] {row.getLong(1), row.getLong(2)}, space)
                    .orElseThrow();
            long[] revived = Sql.first(connection, REVIVED, row -> new long[] {row.getLong(1), row.getLong(2)}, space)
                    .orElseThrow();
            return new StorageReport(shares(connection, space, stored), stored.layouts(),
                    stored.bytes(Sum::isAllObjects) - moved,
                    stored.units(Sum::isAllObjects) - stored.units(Sum::isMoved), stored.bytes(Sum::isInline), moved,
                    stored.waiting(policy), stripes[0], stripes[1], revived[0], revived[1],
                    Sql.first(connection, ERROR, row -> row.getString(1), space));
        });
    }

    private static List<Share> shares(Connection connection, int space, StoredBytes stored) throws SQLException {
        // a shared store that is being removed may have belonged to a deleted space
        Predicate<Share> isOfInterest =
                share -> !share.store().isDraining() || share.store().space().isPresent() || share.pieces() > 0;
        return StoreRows.visibleTo(connection, space).stream().map(store -> Share.of(store, stored))
                .filter(isOfInterest).toList();
    }
}
