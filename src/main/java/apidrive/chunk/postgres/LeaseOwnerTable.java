package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import apidrive.common.owner.Owner;
import apidrive.common.owner.Strangers;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Counts the leased chunks of each owner on this node, and removes those of strangers. Thread-safe. */
public final class LeaseOwnerTable {
    private static final int BATCH = 1_000;  // rows of lease_owner per transaction

    /** A chunk whose lease has ended counts until its slot is free, unless a pin keeps it. */
    private static final String COUNT = """
            WITH counted AS (
                SELECT owner, count(*) AS chunks, sum(size) AS bytes
                  FROM apidrive.lease_owner JOIN apidrive.chunk ON chunk.id = lease_owner.chunk
                 WHERE leased_until > ? OR NOT is_pinned GROUP BY owner)
            (SELECT * FROM counted ORDER BY chunks DESC LIMIT ?)
             UNION ALL
            SELECT 'strangers', sum(chunks), sum(bytes) FROM counted WHERE owner LIKE 'address %'""";
    private static final String HAS = """
            SELECT FROM apidrive.lease_owner JOIN apidrive.chunk ON chunk.id = lease_owner.chunk
             WHERE id = ? AND owner = ? AND leased_until > ? AND copies >= ?""";
    private static final String PAGE = """
            SELECT chunk FROM apidrive.lease_owner WHERE chunk > ? AND owner BETWEEN ? AND ? ORDER BY chunk LIMIT ?""";
    private static final String DELETE =
            "DELETE FROM apidrive.lease_owner WHERE chunk = ANY (?) AND owner BETWEEN ? AND ? RETURNING chunk";
    private static final String END_LEASES = """
            UPDATE apidrive.chunk SET leased_until = 'epoch'
             WHERE id = ANY (?) AND NOT EXISTS (SELECT FROM apidrive.lease_owner WHERE lease_owner.chunk = chunk.id)
            RETURNING id, is_pinned""";

    /** A number of chunks, and the sum of their sizes. */
    public record Count(long chunks, long bytes) {
        public static final Count NONE = new Count(0, 0);

        public Count plus(Count other) {
            return new Count(chunks + other.chunks, bytes + other.bytes);
        }

        public Count max(Count other) {
            return new Count(Math.max(chunks, other.chunks), Math.max(bytes, other.bytes));
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final Consumer<Collection<ChunkId>> onRemoved;

    /** {@code clock} is the clock of leases. {@code onRemoved} gets the chunks that have lost an owner. */
    public LeaseOwnerTable(Database database, InstantSource clock, Consumer<Collection<ChunkId>> onRemoved) {
        this.database = database;
        this.clock = clock;
        this.onRemoved = onRemoved;
    }

    /** Returns the counts of the {@code limit} largest owners, and of {@link Owner#STRANGERS}. Reads all rows. */
    public Map<String, Count> count(int limit) {
        return database.rows(COUNT, row -> Map.entry(row.getString(1), new Count(row.getLong(2), row.getLong(3))),
                clock.instant(), limit).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Whether this node has the chunk with a lease that counts against the owner, and this many copies. */
    public boolean has(Owner owner, ChunkId id, int copies) {
        return database.first(HAS, _ -> true, id.uuid(), owner.id(), clock.instant(), copies).isPresent();
    }

    /**
     * Removes strangers as owners from one batch of the chunks above {@code after}. A chunk without another owner
     * loses its lease, and is deleted unless it has a pin. Returns where to continue; empty at the end.
     */
    public Optional<ChunkId> remove(Strangers strangers, ChunkId after) {
        List<ChunkId> page = database.inTransaction(connection -> {
            List<ChunkId> ids =
                    Columns.ids(connection, PAGE, after.uuid(), strangers.first(), strangers.last(), BATCH);
            remove(connection, strangers, PinRows.lock(connection, ids));  // a put that adds an owner or a pin waits
            return ids;
        });
        onRemoved.accept(page);
        return page.size() < BATCH ? Optional.empty() : Optional.of(page.get(BATCH - 1));
    }

    private static void remove(Connection connection, Strangers strangers, Set<ChunkId> locked) throws SQLException {
        List<ChunkId> disowned = Columns.ids(connection, DELETE, Columns.uuids(connection, locked), strangers.first(),
                strangers.last());
        List<ChunkId> unused = new ArrayList<>();
        Sql.each(connection, END_LEASES, row -> {
            if (!row.getBoolean(2)) {
                unused.add(Columns.id(row, 1));
            }
        }, Columns.uuids(connection, disowned));
        PostgresInventory.delete(connection, unused);
    }
}
