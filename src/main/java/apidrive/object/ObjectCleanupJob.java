package apidrive.object;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.object.resumable.Uploads;

/** Deletes uploads that have expired, and objects whose lifetime has ended, with their chunks. */
public final class ObjectCleanupJob implements Job {
    private static final int BATCH = 200;  // rows per transaction
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Database database;
    private final ObjectPins objects;

    /** {@code database} is the directory's database for jobs, which {@code objects} uses too. */
    public ObjectCleanupJob(Database database, ObjectPins objects) {
        this.database = database;
        this.objects = objects;
    }

    @Override
    public String name() {
        return "objects";
    }

    @Override
    public String description() {
        return "Deletes uploads that have expired, and objects whose lifetime has ended";
    }

    @Override
    public Duration step(Instant now) {
        boolean hasMoreUploads = Uploads.deleteExpired(database, now, BATCH) == BATCH;
        boolean hasMoreObjects = objects.deleteExpired(now, BATCH) == BATCH;
        return hasMoreUploads || hasMoreObjects ? Duration.ZERO : INTERVAL;
    }
}
