package apidrive.cluster.release;

import java.util.Optional;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.KnownDirectory.Position;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;

/**
 * Keeps epochs in {@code directory_epoch}, in the node's database. That of the node's own directory also goes to
 * {@link KnownDirectory}, so that a full node stops using a database with an older one.
 */
public final class PostgresDirectoryEpochs implements DirectoryEpochs {
    private static final String READ = "SELECT epoch FROM apidrive.directory_epoch WHERE directory = ? AND epoch >= ?";
    private static final String RAISE = """
            INSERT INTO apidrive.directory_epoch AS old (directory, epoch) VALUES (?, ?)
                ON CONFLICT (directory) DO UPDATE SET epoch = greatest(old.epoch, excluded.epoch) RETURNING epoch""";

    private final Database database;
    private final KnownDirectory known;

    public PostgresDirectoryEpochs(Database database, KnownDirectory known) {
        this.database = database;
        this.known = known;
    }

    @Override
    public Optional<NodeId> ownDirectory() {
        return known.id();
    }

    @Override
    public long raise(NodeId directory, long epoch) {
        long highest = database.first(READ, row -> row.getLong(1), directory.uuid(), epoch)
                .or(() -> database.first(RAISE, row -> row.getLong(1), directory.uuid(), epoch)).orElseThrow();
        if (!known.id().equals(Optional.of(directory))) {
            return highest;
        }
        known.advance(new Position(directory.uuid(), highest, 0));
        return known.position().orElseThrow().epoch();
    }
}
