package apidrive.chunk.postgres;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Releases;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Stores released pins in {@code released_pin}, and deletes their {@code pin} and {@code chunk} rows. */
public final class PostgresReleases implements Releases {
    /** Time between the release and the second search for rows: more than most transactions take. */
    public static final Duration SEARCH_SOON = Duration.ofSeconds(5);
    /** Time between the release and the last search: more than any transaction may take. */
    public static final Duration SEARCH_AGAIN = Duration.ofMinutes(2);

    private static final String ADD = """
            INSERT INTO apidrive.released_pin (pin, released_at, search_at)
            SELECT pin, ?, ? FROM unnest(?) AS given (pin)
                ON CONFLICT DO NOTHING""";
    private static final String DUE = """
            SELECT pin FROM apidrive.released_pin WHERE NOT is_settled AND search_at <= ?
            ORDER BY search_at LIMIT ?""";
    private static final String SEARCHED = """
            UPDATE apidrive.released_pin
            SET search_at = released_at + make_interval(secs => CASE WHEN released_at > ? THEN ? ELSE ? END),
                                             is_settled = (released_at <= ?)
             WHERE pin = ?""";
    private static final String PURGE = """
            WITH past AS (
                SELECT pin FROM apidrive.released_pin WHERE released_at <= ? AND is_settled
                LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM apidrive.released_pin USING past WHERE released_pin.pin = past.pin""";
    /** The time of the next search is at most two minutes away, unless the clock was set back. */
    private static final String SET_BACK = """
            UPDATE apidrive.released_pin SET released_at = ?, search_at = ? WHERE NOT is_settled AND search_at > ?""";
    private static final String CHUNKS = "SELECT chunk FROM apidrive.pin WHERE pin = ? ORDER BY chunk LIMIT ?";
    private static final String DELETE = "DELETE FROM apidrive.pin WHERE pin = ? AND chunk = ANY (?) RETURNING chunk";
    private static final String UNPINNED = """
            UPDATE apidrive.chunk
            SET pins = pins # ?, is_pinned = EXISTS (SELECT FROM apidrive.pin WHERE pin.chunk = chunk.id)
             WHERE id = ANY (?)
            RETURNING id, is_pinned, leased_until""";

    private final Database database;

    public PostgresReleases(Database database) {
        this.database = database;
    }

    @Override
    public void add(Collection<UUID> pins, Instant now) {
        if (!pins.isEmpty()) {
            database.inTransaction(connection ->
                    Sql.run(connection, ADD, now, now, pins(connection, new TreeSet<>(pins))));
        }
    }

    @Override
    public List<UUID> due(Instant now, int limit) {
        return database.autocommit(connection -> Sql.rows(connection, DUE, Sql::uuid, now, limit));
    }

    @Override
    public int purge(Instant now, int limit) {
        return database.inTransactionByIndex(connection -> {
            Sql.run(connection, SET_BACK, now, now, now.plus(SEARCH_AGAIN));
            return Sql.run(connection, PURGE, now.minus(RETENTION), limit);
        });
    }

    @Override
    public Freed free(UUID pin, int limit, Instant now) {
        return database.inTransactionByIndex(connection -> {
            List<ChunkId> chunks = Columns.ids(connection, CHUNKS, pin, limit);
            if (chunks.size() < limit) {
                markSearched(connection, pin, now);
            }
            return new Freed(chunks.isEmpty() ? Set.of() : free(connection, pin, chunks), chunks.size() == limit);
        });
    }

    private static Set<ChunkId> free(Connection connection, UUID pin, List<ChunkId> chunks) throws SQLException {
        Set<ChunkId> locked = PinRows.lock(connection, chunks);
        List<ChunkId> unpinned = Columns.ids(connection, DELETE, pin, Columns.uuids(connection, locked));
        Set<ChunkId> free = new HashSet<>();
        Sql.each(connection, UNPINNED, row -> {
            if (!row.getBoolean(2) && !Instants.instant(row, 3).isAfter(Instant.EPOCH)) {
                free.add(Columns.id(row, 1));
            }
        }, InventoryEntry.checksum(List.of(pin)), Columns.uuids(connection, unpinned));
        return free.isEmpty() ? free : PostgresInventory.delete(connection, free);
    }

    private static void markSearched(Connection connection, UUID pin, Instant now) throws SQLException {
        Sql.run(connection, SEARCHED, now.minus(SEARCH_SOON), (double) SEARCH_SOON.toSeconds(),
                (double) SEARCH_AGAIN.toSeconds(), now.minus(SEARCH_AGAIN), pin);
    }

    private static Array pins(Connection connection, Collection<UUID> pins) throws SQLException {
        return connection.createArrayOf("uuid", pins.toArray());
    }
}
