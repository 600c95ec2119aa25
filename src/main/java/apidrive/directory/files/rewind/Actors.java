package apidrive.directory.files.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.LoggedChange;

/** Searches the log for the actors that a caller may undo, and for their changes. Thread-safe. */
public final class Actors {
    /** A search reads the log of the whole history, about a million rows a second. */
    private static final Duration MAX_SEARCH = Duration.ofMinutes(2);
    private static final int MAX_LISTED = 200;

    /** Begins a statement with the {@link #parameters}. The table {@code spaces} has all private spaces. */
    private static final String WITH_SPACES = """
            WITH caller AS (SELECT ?::boolean AS administers, ?::text[] AS subjects, ?::timestamptz AS now),
            spaces AS MATERIALIZED (
                SELECT space, name AS space_name, account AS holder, key_id IS NOT NULL AS is_encrypted, %s AS start,
                       administers OR 'manager ' || account = ANY (subjects) AS is_managed
                  FROM directory.space, caller WHERE account IS NOT NULL)
            """.formatted(Past.HISTORY_START);
    private static final String RECENT = WITH_SPACES + """
            , recent AS (
                SELECT %s AS actor_id, account AS logged_account, count(*) AS changes, max(at) AS last, is_managed
                  FROM directory.change JOIN spaces USING (space)
                 WHERE at > (SELECT min(start) FROM spaces) AND at > start AND %s
                   AND (is_managed OR account = ?::uuid OR account IS NULL)
                 GROUP BY 1, 2, is_managed)
            SELECT actor_id, kind, name, owner, owner_name, sum(changes) AS changes, max(last) AS last
              FROM recent, %s
             WHERE actor_id IS NOT NULL AND (is_managed OR owner = ?::uuid)
             GROUP BY 1, 2, 3, 4, 5 ORDER BY last DESC LIMIT %d"""
            .formatted(LoggedChange.SOURCE, Chart.IS_CHANGE_OR_REWIND, Actor.DESCRIBE, MAX_LISTED);
    /** A file takes what the actor has written along to another space. */
    private static final String CHANGED_SPACES = WITH_SPACES + """
            SELECT space, space_name, start, last, (SELECT display_name FROM directory.account WHERE account = holder),
                   is_encrypted FROM spaces JOIN (
                   SELECT found.space, max(at) AS last
                     FROM directory.change, (SELECT ?::uuid, ?::text) AS given (actor_id, person), LATERAL (
                          SELECT change.space
                           UNION ALL
                          SELECT space FROM directory.entry WHERE entry = change.entry AND action = 'write') AS found
                    WHERE at > (SELECT min(start) FROM spaces) AND %s AND %s
                    GROUP BY found.space) AS changed USING (space)
             WHERE last > start AND (is_managed OR ? AND EXISTS (
                       SELECT FROM directory.right_in_force, caller
                        WHERE space = spaces.space AND subject = ANY (subjects) AND may_change))
             ORDER BY last DESC""".formatted(Chart.IS_CHANGE_OR_REWIND, Actor.HAS_ROW);

    /** An actor, with the number of its changes in the history, and the time of the last. */
    public record Recent(Actor actor, long changes, Instant last) {
    }

    /**
     * A space in which an actor has changed files.
     *
     * @param start when its history begins
     * @param last  the time of the actor's last change there
     */
    public record ChangedSpace(int number, String name, Instant start, Instant last, String displayName,
            boolean isEncrypted) {
    }

    /** The spaces in which the caller may undo an actor, the latest first, and the actor's changes in all of them. */
    public record Changes(Actor actor, List<ChangedSpace> spaces, Chart chart) {
    }

    private final Database database;
    private final InstantSource clock;

    public Actors(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /** Returns at most 200 devices, keys, browsers and links whose changes the caller may undo, the latest first. */
    public List<Recent> recent(Caller caller) {
        Object account = caller.account().orElse(null);
        return search(connection -> Sql.rows(connection, RECENT,
                row -> new Recent(Actor.of(row), row.getLong("changes"), Instants.instant(row, "last")),
                parameters(connection, caller, clock.instant(), account, account)));
    }

    /**
     * Returns where the caller may undo an actor, and counts its changes there by the hour, or those of the day that
     * begins at {@code day} by the minute. Throws NOT_FOUND, also for another person's credential that has changed
     * nothing in the caller's spaces.
     *
     * @param actor as in {@link Undo#actor}
     */
    public Changes changesOf(String actor, Optional<Instant> day, Caller caller) {
        return search(connection -> changes(connection, Actor.find(connection, actor), day, caller, clock.instant()));
    }

    private <T> T search(Database.Work<T> work) {
        return database.inSnapshot(connection -> TimeLimit.extend(connection, MAX_SEARCH, work));
    }

    private static Changes changes(Connection connection, Actor actor, Optional<Instant> day, Caller caller,
            Instant now) throws SQLException {
        List<ChangedSpace> spaces = Sql.rows(connection, CHANGED_SPACES, row -> new ChangedSpace(row.getInt(1),
                row.getString(2), Instants.instant(row, 3), Instants.instant(row, 4), row.getString(5),
                row.getBoolean(6)),
                parameters(connection, caller, now, actor.id(), actor.person(), actor.belongsTo(caller)));
        if (spaces.isEmpty() && actor.kind() != Actor.Kind.PERSON && !actor.belongsTo(caller)
                && !caller.isAdministrator()) {
            throw Actor.notFound();
        }
        Instant start = spaces.stream().map(ChangedSpace::start).min(Comparator.naturalOrder()).orElse(now);
        return new Changes(actor, spaces,
                Chart.of(connection, actor, spaces.stream().map(ChangedSpace::number).toList(), start, day));
    }

    private static Object[] parameters(Connection connection, Caller caller, Instant now, Object... more)
            throws SQLException {
        List<String> subjects = caller.subjectList(connection);
        return Stream.concat(Stream.of(caller.isStillAdministrator(subjects),
                connection.createArrayOf("text", subjects.toArray()), now), Stream.of(more)).toArray();
    }
}
