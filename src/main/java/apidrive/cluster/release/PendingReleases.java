package apidrive.cluster.release;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** Schedules the release of pins in the directory's database. Files and objects without a name both do this. */
public final class PendingReleases {
    private static final String SCHEDULE = """
            INSERT INTO directory.pending_release AS old (due_at, pin, payer, size)
            SELECT ?, * FROM unnest(?, ?::text[], ?::bigint[])
                ON CONFLICT (pin) DO UPDATE SET due_at = least(old.due_at, excluded.due_at),
                   payer = COALESCE(old.payer, excluded.payer), size = greatest(old.size, excluded.size)""";
    /** The first key is "pins"; the locks of spaces have one key, and never collide. */
    private static final String LOCK_SHARED_PINS = "SELECT pg_advisory_xact_lock(x'70696e73'::integer, 0)";
    private static final String BYTES_AFTER = """
            SELECT (array_agg(pin ORDER BY pin DESC))[1], sum(size)
              FROM (SELECT pin, size FROM directory.pending_release WHERE pin > ? ORDER BY pin LIMIT 1000) AS page
            HAVING count(*) > 0""";
    private static final String EXPEDITE = """
            UPDATE directory.pending_release SET due_at = (SELECT directory.guarded(?))
             WHERE due_at > (SELECT directory.guarded(?))""";

    /**
     * The pin of data that a client has stored.
     *
     * @param payer the {@linkplain apidrive.common.owner.Owner#id id} against which the deleted data counts, or null
     * @param size  the bytes that the pin keeps
     */
    public record Deleted(UUID pin, String payer, long size) {
        /** Pins that count against no payer. */
        public static List<Deleted> withoutPayer(UUID... pins) {
            return Stream.of(pins).map(pin -> new Deleted(pin, null, 0)).toList();
        }

        /** Reads the first three columns. */
        public static Deleted of(ResultSet row) throws SQLException {
            return new Deleted(row.getObject(1, UUID.class), row.getString(2), row.getLong(3));
        }
    }

    private PendingReleases() {
    }

    /**
     * Schedules releases in the transaction that deletes the last use of the pins. An earlier time wins. Skips items
     * whose pin is null.
     */
    public static void add(Connection connection, Collection<Deleted> deleted, Instant at) throws SQLException {
        Map<UUID, Deleted> sorted = new TreeMap<>();  // one order avoids deadlocks
        deleted.stream().filter(one -> one.pin() != null).forEach(one -> sorted.put(one.pin(), one));
        if (!sorted.isEmpty()) {
            Sql.run(connection, SCHEDULE, at, connection.createArrayOf("uuid", sorted.keySet().toArray()),
                    sorted.values().stream().map(Deleted::payer).toArray(String[]::new),
                    sorted.values().stream().map(Deleted::size).toArray(Long[]::new));
        }
    }

    /**
     * Schedules releases in the transaction in which one space has stopped using the pins of files. Skips those that
     * another space still uses, as it does after a move.
     */
    public static void addUnlessShared(Connection connection, Collection<Deleted> deleted, Instant at)
            throws SQLException {
        Set<UUID> shared = stillUsed(connection, deleted.stream().map(Deleted::pin).toList());
        add(connection, deleted.stream().filter(one -> !shared.contains(one.pin())).toList(), at);
    }

    /** If two transactions end the last two uses, each still sees the other's. So they take turns, and check again. */
    private static Set<UUID> stillUsed(Connection connection, List<UUID> pins) throws SQLException {
        if (pins.isEmpty() || PostgresDirectoryPins.ofFiles(connection, pins).isEmpty()) {
            return Set.of();
        }
        Sql.rows(connection, LOCK_SHARED_PINS, row -> row);
        return PostgresDirectoryPins.ofFiles(connection, pins);
    }

    /**
     * Schedules the release of a failed upload, in a transaction of its own, unless its pin is in use. No transaction
     * that records the pin may be running.
     */
    public static void add(Database directory, Deleted failed, Instant at) {
        directory.inTransactionByIndex(connection -> {
            if (PostgresDirectoryPins.needed(connection, List.of(failed.pin())).isEmpty()) {
                add(connection, List.of(failed), at);
            }
            return null;
        });
    }

    /** Makes all scheduled releases due now. */
    public static void expedite(Database directory, Instant now) {
        directory.update(EXPEDITE, now, now);
    }

    /** Returns the bytes that all pending releases will free. Reads them in pages. */
    public static long bytes(Database directory) {
        record Page(UUID last, long bytes) {
        }
        long sum = 0;
        Optional<Page> page = Optional.of(new Page(new UUID(0, 0), 0));
        while (page.isPresent()) {
            sum += page.get().bytes();
            page = directory.first(BYTES_AFTER, row -> new Page(Sql.uuid(row), row.getLong(2)), page.get().last());
        }
        return sum;
    }
}
