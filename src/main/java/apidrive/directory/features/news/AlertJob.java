package apidrive.directory.features.news;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.rewind.Actor;

/**
 * Raises an alert when one actor overwrites or deletes more than 50 files one by one in ten minutes, at most once a
 * day. It reads each batch of the log once, from the queue that the fold fills. One node at a time may run it.
 */
public final class AlertJob implements Job {
    static final int MAX_FILES = 50;
    private static final String WINDOW = "interval '10 minutes'";
    private static final int BATCH = 2_000;  // rows of the log; a batch of the fold is never split
    private static final Duration IDLE = Duration.ofSeconds(2);  // short, because an actor that has ended has no name
    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(10);
    /** A burst begins after such a pause. Earlier changes are probably honest work, which the undo should keep. */
    private static final Duration PAUSE = Duration.ofMinutes(2);
    private static final Duration MAX_LEAD = Duration.ofHours(1);  // for an actor that never pauses

    private static final String NEXT = """
            SELECT number FROM (SELECT number, sum(size) OVER (ORDER BY number) - size AS earlier
                                  FROM directory.alert_queue ORDER BY number LIMIT 200) AS oldest
             WHERE earlier <\s""" + BATCH;
    /** Only a link can choose its detail. The log does not say whether a row has replaced a file; the versions do. */
    private static final String COUNT = """
            WITH batch AS (DELETE FROM directory.alert_queue WHERE number = ANY (?) RETURNING space, head, size),
            counted AS (
                INSERT INTO directory.alert_file AS old (actor, entry, space, at)
                SELECT who, change.entry, max(change.space), max(change.at) FROM batch, LATERAL (
                       SELECT *, %1$s AS who FROM directory.change
                        WHERE space = batch.space AND position > head AND position <= head + size AND NOT is_folder
                          AND EXISTS (SELECT FROM directory.space WHERE space = batch.space AND account IS NOT NULL)
                       OFFSET 0) AS change
                 WHERE who IS NOT NULL AND entry IS NOT NULL AND CASE
                       WHEN detail = '%2$s' AND action <> 'write' AND account IS NOT NULL THEN false
                       WHEN action IN ('write', 'copy', 'move') THEN change.at IN (
                            SELECT COALESCE(first_at, stored_at) FROM directory.version
                             WHERE entry = change.entry AND space = change.space AND version > 1
                             ORDER BY version DESC LIMIT 20)
                       -- a person has ticked many files in the browser
                       WHEN action = 'trash' AND EXISTS (
                            SELECT FROM directory.session WHERE id = who AND kind = 'browser') THEN false
                       -- S3 moves a file by a copy and a deletion
                       WHEN action IN ('trash', 'delete') THEN NOT EXISTS (
                            SELECT FROM directory.entry AS file JOIN directory.version USING (entry, space, version)
                              JOIN directory.version AS copy USING (content, space)
                             WHERE file.entry = change.entry AND space = change.space AND copy.entry <> file.entry
                               AND copy.replaced_at IS NULL AND copy.stored_at > change.at - %3$s OFFSET 0) END
                   -- turned off, or a backup program in its bucket
                   AND NOT EXISTS (
                       SELECT FROM directory.credential WHERE id = who AND (is_muted OR kind = 'access-key' AND (
                              SELECT is_from_s3 FROM directory.entry
                               WHERE entry = folders[2] AND space = change.space)) OFFSET 0)
                   -- the actor has just added the file: WebDAV clients write a new file twice, and temporary files go
                   AND NOT EXISTS (
                       SELECT FROM (SELECT at AS added_at, action, %1$s AS adder FROM directory.change AS first
                                     WHERE entry = change.entry AND position > 0 ORDER BY position LIMIT 1) AS first
                        WHERE adder = who AND first.action IN ('write', 'copy') AND added_at > change.at - %3$s
                          AND NOT EXISTS (SELECT FROM directory.placement
                                           WHERE entry = change.entry AND space = change.space AND since < added_at))
                 GROUP BY who, change.entry
                    ON CONFLICT (actor, entry) DO UPDATE SET space = excluded.space, at = GREATEST(old.at, excluded.at)
                RETURNING actor)
            SELECT DISTINCT actor FROM counted"""
            .formatted(LoggedChange.SOURCE, Event.OTHER_SPACE, WINDOW);
    private static final String BURST = """
            SELECT first, at FROM (SELECT lag(at, %d) OVER (ORDER BY at) AS first, at
                                     FROM directory.alert_file WHERE actor = ?) AS file
             WHERE first >= at - %s ORDER BY at LIMIT 1""".formatted(MAX_FILES, WINDOW);
    private static final String OF_TODAY =
            "SELECT id FROM directory.alert WHERE actor = ? AND at > ?::timestamptz - interval '24 hours'";
    private static final String EARLIER = """
            SELECT at, account FROM directory.change
             WHERE at >= ? AND at <= ? AND %s = ? AND action <> 'read' ORDER BY at, number LIMIT 1"""
            .formatted(LoggedChange.SOURCE);
    private static final String RAISE = """
            INSERT INTO directory.alert (actor, kind, name, owner, since, at)
            SELECT actor_id, kind, CASE WHEN kind <> 'browser' THEN NULLIF(rtrim(name, '/'), '') END,
                   CASE WHEN owner_name IS NOT NULL THEN owner END, ?, ?
              FROM (SELECT ?::uuid, ?::uuid) AS given (actor_id, logged_account), %s
            RETURNING id""".formatted(Actor.DESCRIBE);
    private static final String ADD_READERS = """
            INSERT INTO directory.alert_reader (alert, account)
            SELECT DISTINCT id, reader FROM directory.alert, LATERAL (
                   SELECT owner UNION
                   SELECT account FROM directory.alert_file AS file JOIN directory.space USING (space)
                    WHERE file.actor = alert.actor AND file.at >= ?) AS concerned (account)
              JOIN directory.account AS team USING (account), %s
             WHERE id = ? ON CONFLICT DO NOTHING""".formatted(News.READERS_OF_TEAM);
    /** With those that stay, the next file continues the burst, and the managers of its space get the alert too. */
    private static final String KEEP_NEWEST = """
            DELETE FROM directory.alert_file WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM directory.alert_file WHERE actor = ? ORDER BY at DESC OFFSET %d))"""
            .formatted(MAX_FILES);
    private static final String DELETE_OLD = """
            WITH files AS (DELETE FROM directory.alert_file WHERE at < ?::timestamptz - interval '1 hour')
            DELETE FROM directory.alert WHERE at < (SELECT directory.guarded(?::timestamptz)) - ?::interval""";

    /** The times of the first file that counts, and of the one that exceeds the limit. */
    private record Burst(Instant first, Instant at) {
    }

    /** A row of the log. {@code account} is null for a link, and for a token of the drive. */
    private record Logged(Instant at, UUID account) {
    }

    private final Database database;
    private Instant nextCleanup = Instant.MIN;

    public AlertJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "alerts";
    }

    @Override
    public String description() {
        return "Raises an alert when one device, key or link overwrites or deletes many files";
    }

    @Override
    public Duration step(Instant now) {
        if (database.inTransactionByIndex(AlertJob::readBatch)) {
            return Duration.ZERO;
        }
        if (now.isAfter(nextCleanup)) {
            database.inTransactionByIndex(
                    connection -> Sql.run(connection, DELETE_OLD, now, now, Notifications.MAX_AGE.toString()));
            nextCleanup = now.plus(CLEANUP_INTERVAL);
        }
        return IDLE;
    }

    /** Returns false if the queue is empty. */
    private static boolean readBatch(Connection connection) throws SQLException {
        List<Long> next = Sql.rows(connection, NEXT, row -> row.getLong(1));
        if (next.isEmpty()) {
            return false;
        }
        for (UUID actor : Sql.rows(connection, COUNT, Sql::uuid, Sql.array(connection, "bigint", next, one -> one))) {
            Optional<Burst> burst = Sql.first(connection, BURST,
                    row -> new Burst(Instants.instant(row, 1), Instants.instant(row, 2)), actor);
            if (burst.isPresent()) {
                Optional<UUID> today = Sql.first(connection, OF_TODAY, Sql::uuid, actor, burst.get().at());
                UUID alert = today.isPresent() ? today.get() : raise(connection, actor, burst.get());
                Sql.run(connection, ADD_READERS, burst.get().first(), alert);
                Sql.run(connection, KEEP_NEWEST, actor);
            }
        }
        return true;
    }

    /** Goes back through all changes of the actor, because ransomware may upload for long before it deletes. */
    private static UUID raise(Connection connection, UUID actor, Burst burst) throws SQLException {
        Logged first = new Logged(burst.first(), null);
        Instant later;
        do {
            later = first.at();
            first = Sql.first(connection, EARLIER, row -> new Logged(Instants.instant(row, 1),
                    row.getObject(2, UUID.class)), later.minus(PAUSE), later, actor).orElse(first);
        } while (first.at().isBefore(later) && first.at().isAfter(burst.first().minus(MAX_LEAD)));
        return Sql.first(connection, RAISE, Sql::uuid, first.at().minusMillis(1), burst.at(), actor, first.account())
                .orElseThrow();
    }
}
