package apidrive.piece.server;

import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.ExternalDisk;
import apidrive.piece.ByteStore;
import apidrive.testing.TestDatabase;

/** Real stores for tests that run without a node. */
public final class LocalStores {
    private static final long SLOTS = 100_000;

    private LocalStores() {
    }

    /** Opens a store in the database. Stores with different ids do not see each other's pieces. */
    public static ByteStore open(TestDatabase database, UUID id) {
        return new LocalStore(new PieceTable(new Database(database.runner()), new ExternalDisk(), SLOTS, () -> true),
                () -> id);
    }
}
