package apidrive.directory.files.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.log.ReadTable;

/**
 * Deletes expired rows of the logs of changes and reads, and expired {@link Places}. One step deletes one batch of
 * each, because a statement for a whole backlog could exceed its time limit at every attempt.
 */
public final class LogCleanupJob implements Job {
    static final int BATCH = 1_000;  // rows in a transaction
    static final Duration INTERVAL = Duration.ofHours(1);

    private static final Duration PAUSE = Duration.ofMillis(5);  // between batches, so that clients do not wait
    static final int SPACES = 500;  // whose places one step checks
    private static final String LAST_SPACE =
            "SELECT space FROM directory.space WHERE space > ? ORDER BY space OFFSET ? LIMIT 1";

    private final Database database;
    private int afterSpace;

    public LogCleanupJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "log-cleanup";
    }

    @Override
    public String description() {
        return "Deletes old rows of the logs of changes and reads, and the earlier names of files after their history";
    }

    @Override
    public Duration step(Instant now) {
        Instant guarded = database.autocommit(connection -> GuardedClock.read(connection, now));
        int changes = database.inTransactionByIndex(connection -> ChangeTable.deleteOld(connection, guarded, BATCH));
        int reads = database.inTransactionByIndex(connection -> ReadTable.deleteOld(connection, guarded, BATCH));
        boolean hasMorePlaces = deletePlaces(guarded);
        return changes == BATCH || reads == BATCH || hasMorePlaces ? PAUSE : INTERVAL;
    }

    /** Deletes a batch in the current page of spaces. Returns false when the last page is done. */
    private boolean deletePlaces(Instant now) {
        Optional<Integer> last = database.first(LAST_SPACE, row -> row.getInt(1), afterSpace, SPACES - 1);
        int places = database.inTransactionByIndex(connection ->
                Places.deleteExpired(connection, now, afterSpace, last.orElse(Integer.MAX_VALUE), BATCH));
        if (places == BATCH) {
            return true;
        }
        afterSpace = last.orElse(0);
        return last.isPresent();
    }
}
