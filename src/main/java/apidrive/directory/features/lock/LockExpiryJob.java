package apidrive.directory.features.lock;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.files.rows.LockRows;

/**
 * Deletes the locks that have ended. They stop no write before that either, but only the deletion changes the tag of
 * the folder, which makes the sync apps' copies writable again.
 */
public record LockExpiryJob(Database database) implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(30);  // as often as the apps ask for changes
    private static final int BATCH = 1_000;
    private static final String DELETE = """
            DELETE FROM directory.lock WHERE (space, token) IN (
                SELECT space, token FROM directory.lock WHERE NOT (%s) LIMIT ? FOR UPDATE SKIP LOCKED)"""
            .formatted(LockRows.IS_VALID);

    @Override
    public String name() {
        return "ended-locks";
    }

    @Override
    public String description() {
        return "Tells the sync apps that the lock of a file has ended";
    }

    @Override
    public Duration step(Instant now) {
        return database.update(DELETE, BATCH) == BATCH ? Duration.ZERO : INTERVAL;
    }
}
