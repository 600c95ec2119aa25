package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Purges entries that have been in the trash for 30 days, and folders that a client deleted recursively. One step
 * deletes at most 1,000 files. Once an hour it also deletes old rows from the change log.
 */
public final class TrashCleanupJob implements Job {
    private static final int BATCH = 1_000;
    private static final int OLDER_VERSIONS = 10_000;  // in one step; the files of a batch can have millions
    private static final Duration IDLE = Duration.ofSeconds(1);  // until the next search for deleted folders
    private static final Duration PAUSE = Duration.ofMillis(5);  // between batches, so that clients do not wait
    private static final Duration LOG_INTERVAL = Duration.ofHours(1);

    private static final String DUE = """
            SELECT space, name, entry FROM directory.trash JOIN directory.space USING (space)
             WHERE ends_at <= ? ORDER BY ends_at LIMIT 1 FOR UPDATE OF trash SKIP LOCKED""";
    private static final String CHILDREN = """
            SELECT entry, version IS NULL FROM directory.entry WHERE space = ? AND parent = ? LIMIT ?""";

    private record Due(int space, String name, long entry) {
    }

    private record Child(long entry, boolean isFolder) {
    }

    private final Database database;
    private final Duration restoreWindow;
    private Instant logCleanedAt = Instant.MIN;

    /** {@code restoreWindow} must be the same as for {@link Directory}. */
    public TrashCleanupJob(Database database, Duration restoreWindow) {
        this.database = database;
        this.restoreWindow = restoreWindow;
    }

    @Override
    public String name() {
        return "trash";
    }

    @Override
    public String description() {
        return "Deletes files and folders that have been in the trash for 30 days";
    }

    @Override
    public Duration step(Instant now) {
        if (!now.isBefore(logCleanedAt.plus(LOG_INTERVAL))) {
            database.run(connection -> {
                ChangeTable.deleteOld(connection, now);
            });
            logCleanedAt = now;
        }
        return database.inTransactionByIndex(connection -> deleteBatch(connection, now)) ? PAUSE : IDLE;
    }

    /** Returns false if nothing is due. */
    private boolean deleteBatch(Connection connection, Instant now) throws SQLException {
        Optional<Due> due = Sql.first(connection, DUE,
                row -> new Due(row.getInt(1), row.getString(2), row.getLong(3)), now);
        // Waiting for the lock could deadlock with a restore.
        if (due.isPresent() && Spaces.tryLock(connection, due.get().name())) {
            long freed = deleteBatch(connection, due.get().space(), due.get().entry(), now.plus(restoreWindow));
            Spaces.addUsed(connection, due.get().name(), -freed);
        }
        return due.isPresent();
    }

    /** Deletes files in the first leaf folder, and the folder itself once it is empty; returns the bytes freed. */
    private static long deleteBatch(Connection connection, int space, long top, Instant releaseAt)
            throws SQLException {
        long entry = top;
        while (true) {
            List<Child> children = Sql.rows(connection, CHILDREN, row -> new Child(row.getLong(1), row.getBoolean(2)),
                    space, entry, BATCH);
            Optional<Child> folder = children.stream().filter(Child::isFolder).findFirst();
            if (folder.isEmpty()) {
                List<Long> deleted = new ArrayList<>(children.stream().map(Child::entry).toList());
                if (children.size() < BATCH) {
                    deleted.add(entry);
                }
                FileRows.Deleted older = FileRows.deleteOlder(connection, space, deleted, OLDER_VERSIONS, releaseAt);
                if (older.versions() == OLDER_VERSIONS) {
                    return older.bytes();
                }
                long freed = older.bytes() + FileRows.deleteAll(connection, space, deleted, releaseAt);
                EntryRows.delete(connection, space, deleted);
                return freed;
            }
            entry = folder.get().entry();
        }
    }
}
