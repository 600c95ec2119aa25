package apidrive.directory.base.connection;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.text.Phrases.span;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import apidrive.common.health.Check;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/**
 * The clock by which the drive deletes for good. It shows the time of the calendar, but when that jumps ahead by more
 * than an hour, it catches up by a day in each hour that the drive runs. It follows a jump back at once, so that rows
 * with too early a date do not expire when the calendar is corrected. Thread-safe.
 *
 * <p>Rows get their dates from the calendar. A statement that deletes by time compares them with
 * {@code directory.guarded(now)}, and a row that is to go at once gets that time as its end.
 *
 * @param calendar this node's clock
 */
public record GuardedClock(Database directory, InstantSource calendar) implements InstantSource {
    private static final int SPEED = 24;
    /** Restarts and failovers take less, so they delay no deletion and prolong no object lock. */
    private static final Duration TOLERANCE = Duration.ofHours(1);

    private static final String READ = "SELECT directory.guarded(?)";
    private static final String ADVANCE = """
            INSERT INTO directory.guarded_clock AS old (stops_at, compared_at)
            VALUES (LEAST(now(), ?) + interval '%1$s', now())
                ON CONFLICT (only_one) DO UPDATE
               SET stops_at = LEAST(excluded.stops_at, old.stops_at + ? * interval '1 ms'), compared_at = now(),
                   set_back_at = CASE WHEN old.compared_at - now() > '%1$s' THEN now() ELSE old.set_back_at END,
                   set_back_by = CASE WHEN old.compared_at - now() > '%1$s' THEN old.compared_at - now()
                                      ELSE old.set_back_by END""".formatted(TOLERANCE);
    private static final String CONFIRM = """
            UPDATE directory.guarded_clock
               SET stops_at = now() + interval '%1$s', compared_at = now(), set_back_at = NULL, set_back_by = NULL
             WHERE ? BETWEEN now() - interval '%1$s' AND now() + interval '%1$s'""".formatted(TOLERANCE);
    private static final String START_AT_LAST_CHANGE = """
            INSERT INTO directory.guarded_clock (stops_at, compared_at)
            SELECT LEAST(now(), GREATEST((SELECT max(at) FROM directory.change),
                                         (SELECT max(at) FROM directory.audit)))
                   + interval '%s', now()
                ON CONFLICT DO NOTHING""".formatted(TOLERANCE);
    private static final String STATE = """
            SELECT now(), directory.guarded(now()),
                   (SELECT extract(epoch FROM set_back_by)::bigint FROM directory.guarded_clock
                     WHERE set_back_at > now() - interval '1 day')""";
    private static final String CHECK_CLOCKS = "Check the date and the time service of all servers and databases. ";

    /** Asks the directory; throws if it is away. */
    @Override
    public Instant instant() {
        return directory.autocommit(connection -> read(connection, calendar.instant()));
    }

    /** Returns the guarded time; {@code now} is that of the calendar. */
    public static Instant read(Connection connection, Instant now) throws SQLException {
        return Sql.first(connection, READ, row -> Instants.instant(row, 1), now).orElseThrow();
    }

    /** Starts the clock of a restored dump at its last change, unless the database has a guarded clock already. */
    public static void startRestored(Connection connection) throws SQLException {
        Sql.run(connection, START_AT_LAST_CHANGE);
    }

    /** Follows the earlier of this node's and the directory's clocks. {@code elapsed} is from a monotonic clock. */
    public void advance(Duration elapsed) {
        directory.update(ADVANCE, calendar.instant(), elapsed.toMillis() * SPEED);
    }

    /**
     * Catches up at once, and ends the report of a jump. Throws MALFORMED unless the time that an administrator has
     * {@code stated} agrees with the directory's clock.
     */
    public void confirm(Instant stated) {
        advance(Duration.ZERO);  // a new drive has no row yet
        if (directory.update(CONFIRM, stated) == 0) {
            throw MALFORMED.because("the clock of the directory differs from yours by more than an hour; "
                    + "correct it first");
        }
    }

    /** Warns while clocks disagree or this clock catches up, and for a day after a jump back. */
    public Check check() {
        return directory.first(STATE, row ->
                check(Instants.instant(row, 1), Instants.instant(row, 2), Duration.ofSeconds(row.getLong(3))))
                .orElseThrow();
    }

    private Check check(Instant now, Instant guarded, Duration setBack) {
        Duration difference = Duration.between(now, calendar.instant()).abs();
        if (difference.compareTo(TOLERANCE) > 0) {
            return Check.warning("The clocks of this server and of the directory differ by " + span(difference),
                    CHECK_CLOCKS + "Until they agree, deleting for good goes by the earlier one.");
        }
        Duration lag = Duration.between(guarded, now);
        if (!lag.isZero()) {
            return Check.warning("The clock has jumped ahead, or the drive was off", CHECK_CLOCKS
                    + "Deleting for good is " + span(lag) + " behind the calendar, and catches up by itself in "
                    + span(lag.dividedBy(SPEED - 1)) + ". If the date is right and you cannot wait, say so on "
                    + "the admin page.");
        }
        if (!setBack.isZero()) {
            return Check.warning("The clock was set back by " + span(setBack), CHECK_CLOCKS
                    + "Changes that were made while it was wrong keep their wrong dates. This warning ends a day "
                    + "after the jump.");
        }
        return Check.ok("The clock shows no jump");
    }
}
