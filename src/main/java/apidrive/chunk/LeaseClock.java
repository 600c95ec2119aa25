package apidrive.chunk;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/**
 * The running time of the node, in which leases are measured. It stops while the node is off, and ignores jumps of the
 * database's clock, so neither ends a lease. {@link #tick} must be called every 30 seconds. Thread-safe.
 */
public final class LeaseClock implements InstantSource {
    /** A longer gap between ticks means that the node was off, or that the database's clock jumped. */
    static final Duration MAX_PAUSE = Duration.ofMinutes(2);

    private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtext('apidrive.running_period'))";
    private static final String LAST = """
            SELECT clock_timestamp(), starts_at, real_start, seen_at
              FROM (SELECT) AS always LEFT JOIN (
                SELECT * FROM apidrive.running_period ORDER BY starts_at DESC LIMIT 1) AS last ON true""";
    private static final String SEEN = "UPDATE apidrive.running_period SET seen_at = ? WHERE starts_at = ?";
    private static final String START = """
            INSERT INTO apidrive.running_period (starts_at, real_start, seen_at) VALUES (?, ?, ?)
                ON CONFLICT (starts_at) DO UPDATE SET real_start = EXCLUDED.real_start, seen_at = EXCLUDED.seen_at""";

    /** Simultaneous readings of this clock, the wall clock and the host's monotonic clock. */
    private record Reading(Instant time, Instant real, long nanos) {
    }

    private final Database database;
    private volatile Reading last;

    /** Ticks once; throws {@link apidrive.common.sql.SqlFailure} when the database does not answer. */
    public LeaseClock(Database database) {
        this.database = database;
        tick();
    }

    /** Returns the time in whole microseconds, as timestamptz stores it. */
    @Override
    public Instant instant() {
        Reading reading = last;
        long passed = Math.min(System.nanoTime() - reading.nanos(), MAX_PAUSE.toNanos());
        return reading.time().plusNanos(passed).truncatedTo(ChronoUnit.MICROS);
    }

    /** Converts running time to wall-clock time, assuming that the node keeps running until then. */
    public Instant toRealTime(Instant time) {
        Reading reading = last;
        return time.plus(Duration.between(reading.time(), reading.real()));
    }

    /** Records that the node is running, for all processes that share the database. */
    public void tick() {
        last = database.inTransaction(connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(LOCK);
                long nanos = System.nanoTime();
                try (ResultSet row = statement.executeQuery(LAST)) {
                    row.next();
                    Instant now = Instants.instant(row, 1);
                    return new Reading(row.getObject(2) == null ? start(connection, now, now)
                            : next(connection, Instants.instant(row, 2), Instants.instant(row, 3),
                                    Instants.instant(row, 4), now), now, nanos);
                }
            }
        });
    }

    private static Instant next(Connection connection, Instant startsAt, Instant realStart, Instant seenAt,
            Instant now) throws SQLException {
        Duration pause = Duration.between(seenAt, now);
        if (pause.isNegative() || pause.compareTo(MAX_PAUSE) > 0) {
            return start(connection, startsAt.plus(Duration.between(realStart, seenAt)), now);
        }
        Sql.run(connection, SEEN, now, startsAt);
        return startsAt.plus(Duration.between(realStart, now));
    }

    /** Starts a new running period at running time {@code time}, which it returns. */
    private static Instant start(Connection connection, Instant time, Instant now) throws SQLException {
        Sql.run(connection, START, time, now, now);
        return time;
    }
}
