package apidrive.cluster.release;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.chunk.Releases;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** The directory's tables {@code pending_release}, {@code unknown_pin}, {@code released_pin} and its running time. */
public final class PostgresDirectoryPins implements DirectoryPins {
    /** The most that one call adds to the running time: twice the interval of {@link PinReleaseJob}'s calls. */
    static final Duration MAX_STEP = Duration.ofMinutes(2);

    private static final String RUNNING_TIME = "COALESCE((SELECT seconds FROM directory.running_time), 0)";
    /** The database's clock keeps two nodes from counting the same time. It can only make the step smaller. */
    private static final String ADD_RUNNING_TIME = """
            INSERT INTO directory.running_time AS old (seconds, counted_at) VALUES (0, now())
                ON CONFLICT (only_one) DO UPDATE SET counted_at = now(),
                   seconds = old.seconds
                           + greatest(0, least(?, floor(extract(epoch FROM now() - old.counted_at))))""";
    /** The row may stem from a commit that no standby has yet. Writing it again makes this commit wait for one. */
    private static final String CONFIRM_RELEASED =
            "UPDATE directory.released_pin SET is_sent = is_sent WHERE pin = ANY (?) RETURNING pin";
    /** Finds the pins that files use; a content that has moved to stores needs none. Each branch uses an index. */
    private static final String OF_FILES = """
            SELECT pin FROM (SELECT space, content AS pin FROM directory.content WHERE content = ANY (?)
                              UNION ALL SELECT space, pin FROM directory.part WHERE pin = ANY (?)) AS file
             WHERE NOT EXISTS (SELECT FROM directory.piece_set WHERE (space, pin) = (file.space, file.pin)
                                  AND state = 'active' AND release_at IS NULL)
            """;
    private static final String NEEDED = OF_FILES + """
             UNION ALL SELECT pin FROM directory.object_pin WHERE pin = ANY (?)
             UNION ALL SELECT pin FROM directory.upload WHERE pin = ANY (?)
             UNION ALL SELECT pin FROM directory.pending_release WHERE pin = ANY (?)""";
    private static final String DELETE_UNKNOWN = "DELETE FROM directory.unknown_pin WHERE pin = ANY (?)";
    private static final String INSERT_UNKNOWN = """
            INSERT INTO directory.unknown_pin (pin, since) SELECT pin, %s FROM unnest(?) AS given (pin)
                ON CONFLICT DO NOTHING""".formatted(RUNNING_TIME);
    /** The row locks make a commit with such a pin wait, and then fail: see the function {@code claim_pin}. */
    private static final String DELETE_EXPIRED_UNKNOWN = """
            WITH expired AS (
                SELECT pin FROM directory.unknown_pin WHERE since <= %s - ? AND %s
                 ORDER BY since LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM directory.unknown_pin USING expired WHERE unknown_pin.pin = expired.pin
            RETURNING unknown_pin.pin""".formatted(RUNNING_TIME, DeletionPause.IS_OVER);
    private static final String DELETE_DUE = """
            WITH due AS (
                SELECT pin FROM directory.pending_release
                 WHERE due_at <= (SELECT CASE WHEN ? THEN 'infinity' ELSE directory.guarded(?) END) AND %s
                 ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM directory.pending_release AS pending USING due WHERE pending.pin = due.pin
            RETURNING pending.pin""".formatted(DeletionPause.IS_OVER);
    private static final String INSERT_RELEASED = """
            INSERT INTO directory.released_pin (pin, since) SELECT pin, %s FROM unnest(?) AS given (pin)
                ON CONFLICT DO NOTHING""".formatted(RUNNING_TIME);
    private static final String UNSENT =
            "SELECT pin FROM directory.released_pin WHERE NOT is_sent ORDER BY since LIMIT ?";
    private static final String SENT = "UPDATE directory.released_pin SET is_sent = true WHERE pin = ANY (?)";
    private static final String PURGE = """
            WITH past AS (
                SELECT pin FROM directory.released_pin WHERE is_sent AND since <= %s - ?
                 LIMIT ? FOR UPDATE SKIP LOCKED)
            DELETE FROM directory.released_pin USING past WHERE released_pin.pin = past.pin""".formatted(RUNNING_TIME);

    private final Database directory;

    public PostgresDirectoryPins(Database directory) {
        this.directory = directory;
    }

    @Override
    public Set<UUID> released(Collection<UUID> pins) {
        return directory.inTransactionByIndex(connection -> {
            Set<UUID> released =
                    Set.copyOf(Sql.rows(connection, CONFIRM_RELEASED, Sql::uuid, array(connection, pins)));
            List<UUID> needed = needed(connection, pins);
            Set<UUID> unknown = new TreeSet<>(pins);
            unknown.removeAll(released);
            needed.forEach(unknown::remove);
            Sql.run(connection, DELETE_UNKNOWN, array(connection, needed));
            Sql.run(connection, INSERT_UNKNOWN, array(connection, unknown));
            return released;
        });
    }

    @Override
    public void releaseDue(Instant dueBy, int limit) {
        directory.inTransactionByIndex(connection -> release(connection,
                Sql.rows(connection, DELETE_DUE, Sql::uuid, dueBy.equals(ANY_TIME), dueBy, limit)));
    }

    @Override
    public int releaseUnknown(int limit) {
        // a pin is recorded with the running time of the last step, which is up to one step too early
        long seconds = UNKNOWN_PIN_RETENTION.plus(MAX_STEP).toSeconds();
        return directory.inTransactionByIndex(connection -> {
            List<UUID> expired = Sql.rows(connection, DELETE_EXPIRED_UNKNOWN, Sql::uuid, seconds, limit);
            if (!expired.isEmpty()) {
                Set<UUID> unknown = new TreeSet<>(expired);
                needed(connection, expired).forEach(unknown::remove);
                release(connection, unknown);
            }
            return expired.size();
        });
    }

    @Override
    public List<UUID> unsent(int limit) {
        return directory.autocommit(connection -> Sql.rows(connection, UNSENT, Sql::uuid, limit));
    }

    @Override
    public void markSent(Collection<UUID> pins) {
        directory.inTransactionByIndex(connection -> Sql.run(connection, SENT, array(connection, pins)));
    }

    @Override
    public void addRunningTime(Duration elapsed) {
        directory.update(ADD_RUNNING_TIME, Math.min(elapsed.toSeconds(), MAX_STEP.toSeconds()));
    }

    @Override
    public int purge(int limit) {
        return directory.inTransactionByIndex(connection ->
                Sql.run(connection, PURGE, Releases.RETENTION.toSeconds(), limit));
    }

    private static int release(Connection connection, Collection<UUID> pins) throws SQLException {
        if (pins.isEmpty()) {
            return 0;
        }
        Sql.run(connection, DELETE_UNKNOWN, array(connection, pins));
        return Sql.run(connection, INSERT_RELEASED, array(connection, pins));
    }

    static List<UUID> needed(Connection connection, Collection<UUID> pins) throws SQLException {
        Array all = array(connection, pins);
        return Sql.rows(connection, NEEDED, Sql::uuid, all, all, all, all, all);
    }

    /** Returns those of the pins that a content or part in any space needs. */
    static Set<UUID> ofFiles(Connection connection, Collection<UUID> pins) throws SQLException {
        Array all = array(connection, pins);
        return Set.copyOf(Sql.rows(connection, OF_FILES, Sql::uuid, all, all));
    }

    private static Array array(Connection connection, Collection<UUID> pins) throws SQLException {
        return connection.createArrayOf("uuid", pins.toArray());
    }
}
