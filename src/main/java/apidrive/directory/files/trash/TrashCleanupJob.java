package apidrive.directory.files.trash;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.VersionRows;

/**
 * Purges entries whose time in the trash has ended, and folders that a client deleted recursively. One step
 * deletes at most 1,000 files and folders of one space or owner.
 */
public final class TrashCleanupJob implements Job {
    private static final int BATCH = 1_000;
    private static final int OLDER_VERSIONS = 10_000;  // in one step; the files of a batch can have millions
    private static final Duration IDLE = Duration.ofSeconds(1);  // until the next search for deleted folders
    private static final Duration PAUSE = Duration.ofMillis(5);  // between batches, so that clients do not wait
    /**
     * In bytes. With less room on the disk, one batch runs per second: it can add 6 MB of names to the history, and
     * the report of an exhausted disk takes up to two seconds.
     */
    private static final long MIN_ROOM_FOR_SPEED = 128 << 20;

    private static final String TURNS = """
            SELECT space, name, owner FROM directory.trash JOIN directory.space USING (space)
             WHERE ends_at <= (SELECT directory.guarded(?)) GROUP BY space, name, owner ORDER BY min(ends_at)""";
    private static final String DUE = """
            SELECT entry FROM directory.trash
             WHERE ends_at <= (SELECT directory.guarded(?)) AND space = ? AND owner IS NOT DISTINCT FROM ?::text
             ORDER BY ends_at LIMIT ? FOR UPDATE SKIP LOCKED""";
    /** The order makes the planner use the index on the parent, whatever its statistics say. */
    private static final String CHILDREN = """
            SELECT entry FROM unnest(?::bigint[]) AS given (folder),
                   LATERAL (SELECT entry FROM directory.entry WHERE space = ? AND parent = folder
                             ORDER BY key LIMIT ?) AS child
             LIMIT ?""";

    private final Duration restoreWindow;
    private final CleanupTurns turns;

    /** {@code restoreWindow} must be the same as for {@link Directory}. */
    public TrashCleanupJob(Database database, Duration restoreWindow) {
        this.restoreWindow = restoreWindow;
        this.turns = new CleanupTurns(database, TURNS, this::deleteBatch);
    }

    @Override
    public String name() {
        return "trash";
    }

    @Override
    public String description() {
        return "Deletes files and folders whose time in the trash has ended";
    }

    @Override
    public Duration step(Instant now) {
        return turns.runNext(now) && turns.room().bytes() >= MIN_ROOM_FOR_SPEED ? PAUSE : IDLE;
    }

    private void deleteBatch(Connection connection, CleanupTurns.Turn turn, Instant now) throws SQLException {
        int space = turn.space();
        List<Long> entries = deepest(connection, space,
                Sql.rows(connection, DUE, row -> row.getLong(1), now, space, turn.owner(), BATCH));
        Instant releaseAt = now.plus(restoreWindow);
        if (FileRows.deleteOlder(connection, space, entries, OLDER_VERSIONS, releaseAt) < OLDER_VERSIONS) {
            FileRows.release(connection, space, VersionRows.deleteAll(connection, space, entries), releaseAt);
            EntryRows.delete(connection, space, entries, now);
        }
    }

    /** Returns a batch of these entries and of those below them. With each folder, it has everything in it. */
    private static List<Long> deepest(Connection connection, int space, List<Long> items) throws SQLException {
        List<Long> found = new ArrayList<>();
        List<Long> level = items;
        while (!level.isEmpty()) {
            found.addAll(level);
            level = Sql.rows(connection, CHILDREN, row -> row.getLong(1),
                    connection.createArrayOf("bigint", level.toArray()), space, BATCH, BATCH);
        }
        // A level that was cut off fills the batch, so no folder above it is included.
        return found.subList(Math.max(0, found.size() - BATCH), found.size());
    }
}
