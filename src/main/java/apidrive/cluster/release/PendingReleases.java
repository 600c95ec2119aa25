package apidrive.cluster.release;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** Schedules the release of pins in the directory's database. Files and objects without a name both do this. */
public final class PendingReleases {
    private static final String SCHEDULE = """
            INSERT INTO directory.pending_release (pin, due_at) SELECT pin, ? FROM unnest(?) AS given (pin)
                ON CONFLICT (pin) DO UPDATE SET due_at = least(pending_release.due_at, excluded.due_at)""";
    private static final String EXPEDITE = "UPDATE directory.pending_release SET due_at = ? WHERE due_at > ?";

    private PendingReleases() {
    }

    /** Schedules releases in the transaction that deletes the last use of the pins. An earlier time wins. */
    public static void schedule(Connection connection, Collection<UUID> pins, Instant at) throws SQLException {
        if (!pins.isEmpty()) {
            Sql.run(connection, SCHEDULE, at, connection.createArrayOf("uuid", new TreeSet<>(pins).toArray()));
        }
    }

    /** Schedules the release of pins that were never committed, in a transaction of its own. */
    public static void schedule(Database directory, Collection<UUID> pins, Instant at) {
        directory.run(connection -> schedule(connection, pins, at));
    }

    /** Makes all scheduled releases due now. */
    public static void expedite(Database directory, Instant now) {
        directory.update(EXPEDITE, now, now);
    }
}
