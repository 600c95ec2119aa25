package apidrive.common.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/**
 * The time of the PostgreSQL server, so that all processes on one database agree, whatever the clocks of
 * their hosts show. Between measurements it advances with the host's monotonic clock.
 */
public final class DatabaseClock implements InstantSource {
    private static final String NOW = "SELECT clock_timestamp()";

    /** The time of the database, and the value of the monotonic clock at the same moment. */
    private record Reading(Instant time, long nanos) {
    }

    private final Database database;
    private volatile Reading last;

    /** Measures once; throws {@link SqlFailure} when the database does not answer. */
    public DatabaseClock(Database database) {
        this.database = database;
        measure();
    }

    /** The time in whole microseconds, the precision of timestamptz. */
    @Override
    public Instant instant() {
        Reading reading = last;
        return reading.time().plusNanos(System.nanoTime() - reading.nanos()).truncatedTo(ChronoUnit.MICROS);
    }

    /** Asks the server again; returns how far this clock had drifted from it. */
    public Duration measure() {
        Reading reading = database.autocommit(connection -> {
            try (Statement statement = connection.createStatement()) {
                long startNanos = System.nanoTime();
                Instant time = time(statement);
                return new Reading(time, startNanos + (System.nanoTime() - startNanos) / 2);
            }
        });
        Duration drift = last == null ? Duration.ZERO
                : Duration.between(reading.time(), last.time().plusNanos(reading.nanos() - last.nanos()));
        last = reading;
        return drift;
    }

    private static Instant time(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(NOW)) {
            row.next();
            return Instants.instant(row, 1);
        }
    }
}
