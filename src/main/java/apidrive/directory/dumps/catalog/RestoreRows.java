package apidrive.directory.dumps.catalog;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.Digest;
import apidrive.directory.dumps.Dump;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.PieceSet;

/** The state of a restore from a backup. While it has a row, no node uses the directory. */
public final class RestoreRows {
    private static final String BEGIN = "INSERT INTO directory.backup_restore (dump) VALUES (?)";
    private static final String READ = "SELECT dump, items FROM directory.backup_restore";
    private static final String ADVANCE = "UPDATE directory.backup_restore SET items = ?";
    private static final String END = "DELETE FROM directory.backup_restore";
    private static final String DELETE_SETS = """
            WITH sets AS (DELETE FROM directory.piece_set WHERE %s RETURNING space, piece_set)
            DELETE FROM directory.piece WHERE (space, piece_set) IN (SELECT * FROM sets)""";
    private static final String DELETE_OBJECT_STORE = "DELETE FROM directory.store WHERE kind = 'object_store'";
    private static final String START_AGAIN = """
            UPDATE directory.backup_restore SET items = 0
             WHERE EXISTS (SELECT FROM directory.store WHERE kind = 'object_store')""";
    private static final String NEXT_LOST = """
            SELECT space, piece_set, stripe, pin FROM directory.piece JOIN directory.piece_set USING (space, piece_set)
             WHERE is_damaged AND (piece.space, piece.piece_set, stripe) > (?, ?, ?) AND %s
             ORDER BY space, piece_set, stripe LIMIT 1""".formatted(PieceSet.IS_ONLY_IN_OBJECT_STORE);
    private static final String DELETE_DELETIONS = "DELETE FROM directory.piece_deletion";
    private static final String LOSE_PIECES = """
            UPDATE directory.piece SET store = NULL, key = NULL, is_damaged = true
             WHERE store IN (SELECT store FROM directory.store WHERE kind = 'server' OR ?)""";
    private static final String DELETE_STORES = "DELETE FROM directory.store WHERE kind = 'server' OR ?";
    private static final String DELETE_POLICIES = "DELETE FROM directory.storage_policy WHERE location <> 'servers'";
    private static final String DELETE_WEBHOOKS = "DELETE FROM directory.webhook";
    /** The drive of the backup may still run, and the points of its copy would displace its own. */
    private static final String END_SCHEDULE =
            "UPDATE directory.backup_plan SET maker = 'command' WHERE maker = 'schedule'";
    private static final String SKIP_CHECKS = "DELETE FROM directory.revived_pin WHERE pin <> ALL (?)";
    /** The chunks of a content that had moved to pieces come back, under the pin that was released for them. */
    private static final String CANCEL_RELEASES = """
            DELETE FROM directory.%s
             WHERE pin IN (SELECT content FROM directory.content UNION ALL SELECT pin FROM directory.part)""";

    /**
     * A restore that has begun.
     *
     * @param dump  the SHA-256 of the dump that was loaded
     * @param items how many items at the start of the {@link BackupCatalog} are stored again
     */
    public record Unfinished(Digest dump, long items) {
    }

    /** A piece that the object store lacks, and the pin of its object. */
    public record LostPiece(PieceSet set, int stripe, UUID pin) {
        /** Sorts before all pieces. */
        public static final LostPiece START =
                new LostPiece(new PieceSet(0, new UUID(0, 0), Layout.OBJECT_STORE), 0, new UUID(0, 0));
    }

    private final Database database;

    public RestoreRows(Database database) {
        this.database = database;
    }

    /** Closes the drive. Call it as the owner, in the transaction that loads the dump. */
    public static void begin(Connection connection, Digest dump) throws SQLException {
        Sql.run(connection, BEGIN, dump.bytes());
        Sql.run(connection, CANCEL_RELEASES.formatted("pending_release"));
        Sql.run(connection, CANCEL_RELEASES.formatted("released_pin"));
    }

    public Optional<Unfinished> unfinished() {
        return database.first(READ, row -> new Unfinished(Digest.ofBytes(row.getBytes(1)), row.getLong(2)));
    }

    /** Records that the chunks of the first {@code items} items are durable. */
    public void advance(long items) {
        database.update(ADVANCE, items);
    }

    /** Returns the next piece that is marked as damaged, of the sets that a restore keeps in the object store. */
    public Optional<LostPiece> nextLostPiece(LostPiece after) {
        return database.inTransactionByIndex(connection -> Sql.first(connection, NEXT_LOST, row -> new LostPiece(
                new PieceSet(row.getInt(1), row.getObject(2, UUID.class), Layout.OBJECT_STORE), row.getInt(3),
                row.getObject(4, UUID.class)), after.set().space(), after.set().id(), after.stripe()));
    }

    /**
     * Forgets the object store and its pieces, if there is one and the drive is still closed. Its items need chunks
     * then, and an earlier run may have skipped them, so the restore begins at the first item again.
     */
    public void forgetObjectStore() {
        database.inTransaction(connection -> TimeLimit.extend(connection, Dump.MAX_STATEMENT, same -> {
            if (Sql.run(same, START_AGAIN) > 0) {
                Sql.run(same, DELETE_SETS.formatted("location = 'object_store'"));
                Sql.run(same, DELETE_OBJECT_STORE);
            }
            return null;
        }));
    }

    /**
     * Opens the drive. All contents are chunks or in the object store now, so this forgets all other pieces and the
     * lost servers. Contents with a {@code missing} pin keep their pieces in stores, which may be their last copy. A
     * rehearsal forgets those stores too: it would delete the pieces that the real drive has there. It also
     * forgets the webhooks, whose receivers would take its events for those of the real drive.
     */
    public void finish(Collection<UUID> missing, boolean isRehearsal) {
        database.inTransaction(connection ->
                TimeLimit.extend(connection, Dump.MAX_STATEMENT, same -> open(same, missing, isRehearsal)));
    }

    /** Returns false if another command has opened the drive, which may have new pieces by now. */
    private static boolean open(Connection connection, Collection<UUID> missing, boolean isRehearsal)
            throws SQLException {
        if (Sql.run(connection, END) == 0) {
            return false;
        }
        Array kept = connection.createArrayOf("uuid", missing.toArray());
        Sql.run(connection, DELETE_SETS.formatted("pin <> ALL (?) AND NOT " + PieceSet.IS_ONLY_IN_OBJECT_STORE), kept);
        Sql.run(connection, DELETE_DELETIONS);
        Sql.run(connection, LOSE_PIECES, isRehearsal);
        Sql.run(connection, DELETE_STORES, isRehearsal);
        if (isRehearsal) {
            Sql.run(connection, DELETE_POLICIES);
            Sql.run(connection, DELETE_WEBHOOKS);
        }
        Sql.run(connection, END_SCHEDULE);
        Sql.run(connection, SKIP_CHECKS, kept);
        return true;
    }
}
