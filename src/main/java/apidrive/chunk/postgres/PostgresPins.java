package apidrive.chunk.postgres;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.PinOwners;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** The rows of {@code pin}. Thread-safe; each method is one transaction. */
public final class PostgresPins implements PinOwners {
    private static final String LACKING = """
            SELECT id FROM apidrive.chunk
             WHERE id = ANY (?) AND NOT EXISTS (SELECT FROM apidrive.pin WHERE pin = ? AND pin.chunk = chunk.id)""";
    /** Searches the index once for each pin, however many chunks it has. */
    private static final String AFTER = """
            WITH RECURSIVE page AS (
                (SELECT pin, 1 AS place FROM apidrive.pin WHERE pin > ? ORDER BY pin LIMIT 1)
                 UNION ALL
                SELECT (SELECT pin.pin FROM apidrive.pin WHERE pin.pin > page.pin ORDER BY pin.pin LIMIT 1), place + 1
                  FROM page
                 WHERE page.pin IS NOT NULL AND place < ?)
            SELECT pin FROM page WHERE pin IS NOT NULL ORDER BY pin""";

    private static final String LAST_CHECKED = "SELECT last_checked_pin FROM apidrive.node";
    private static final String SAVE_LAST_CHECKED = "UPDATE apidrive.node SET last_checked_pin = ?";
    private static final String MARK_UNREACHABLE =
            "INSERT INTO apidrive.unreachable_owner (owner, since) VALUES (?, ?) ON CONFLICT DO NOTHING";
    private static final String UNREACHABLE_SINCE = "SELECT since FROM apidrive.unreachable_owner WHERE owner = ?";
    private static final String UNREACHABLE = "SELECT owner FROM apidrive.unreachable_owner";
    private static final String MARK_REACHABLE = "DELETE FROM apidrive.unreachable_owner WHERE owner = ANY (?)";

    private final Database database;

    public PostgresPins(Database database) {
        this.database = database;
    }

    /** Returns which of these chunks are stored on this node but lack the pin. */
    public Set<ChunkId> lacking(UUID pin, Collection<ChunkId> ids) {
        return database.inTransactionByIndex(connection ->
                Set.copyOf(Columns.ids(connection, LACKING, Columns.uuids(connection, ids), pin)));
    }

    @Override
    public List<UUID> after(UUID after, int limit) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, AFTER, Sql::uuid, after, limit));
    }

    @Override
    public UUID lastChecked() {
        return database.first(LAST_CHECKED, Sql::uuid).orElseThrow();
    }

    @Override
    public void saveLastChecked(UUID pin) {
        database.update(SAVE_LAST_CHECKED, pin);
    }

    @Override
    public Instant markUnreachable(UUID pin, Instant now) {
        return database.inTransaction(connection -> {
            Sql.run(connection, MARK_UNREACHABLE, owner(pin), now);
            return Sql.first(connection, UNREACHABLE_SINCE, row -> Instants.instant(row, 1), owner(pin)).orElse(now);
        });
    }

    @Override
    public List<UUID> unreachable() {
        return database.rows(UNREACHABLE, Sql::uuid);
    }

    @Override
    public void markReachable(Collection<UUID> owners) {
        database.autocommit(connection -> Sql.run(connection, MARK_REACHABLE,
                connection.createArrayOf("uuid", owners.stream().map(PostgresPins::owner).toArray())));
    }

    /** Returns the owner prefix: the first 8 bytes, which a directory's id shares with all of its pins. */
    private static UUID owner(UUID pinOrOwner) {
        return new UUID(pinOrOwner.getMostSignificantBits(), 0);
    }
}
