package apidrive.directory.s3;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.Spaces;

/** Deletes multipart uploads that have expired, one in each step. */
public final class MultipartCleanupJob implements Job {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(5);  // between uploads, so that clients do not wait

    private static final String DUE = """
            SELECT space, name, upload FROM directory.multipart_upload JOIN directory.space USING (space)
             WHERE ends_at <= ? ORDER BY ends_at LIMIT 1 FOR UPDATE OF multipart_upload SKIP LOCKED""";

    private record Due(int space, String name, UUID upload) {
    }

    private final Database database;
    private final Duration restoreWindow;

    /** {@code restoreWindow} must be the same as for {@link apidrive.directory.Directory}. */
    public MultipartCleanupJob(Database database, Duration restoreWindow) {
        this.database = database;
        this.restoreWindow = restoreWindow;
    }

    @Override
    public String name() {
        return "multipart";
    }

    @Override
    public String description() {
        return "Deletes S3 multipart uploads that have not received a part for a day";
    }

    @Override
    public Duration step(Instant now) {
        return database.inTransactionByIndex(connection -> {
            Optional<Due> due = Sql.first(connection, DUE,
                    row -> new Due(row.getInt(1), row.getString(2), row.getObject(3, UUID.class)), now);
            // Waiting for the lock could deadlock with the deletion of the space.
            if (due.isPresent() && Spaces.tryLock(connection, due.get().name())) {
                long freed = MultipartRows.delete(connection, due.get().space(), due.get().upload(),
                        now.plus(restoreWindow));
                Spaces.addUsed(connection, due.get().name(), -freed);
            }
            return due.isPresent() ? PAUSE : IDLE;
        });
    }
}
