package apidrive.object;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.object.resumable.Uploads;

/** Deletes uploads that have expired, and objects whose lifetime has ended, with their chunks. */
public final class ObjectCleanupJob implements Job {
    private static final int BATCH = 200;  // rows per transaction
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Uploads uploads;
    private final ObjectPins objects;

    public ObjectCleanupJob(Uploads uploads, ObjectPins objects) {
        this.uploads = uploads;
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
        boolean hasMore = uploads.deleteExpired(now, BATCH) == BATCH | objects.deleteExpired(now, BATCH) == BATCH;
        return hasMore ? Duration.ZERO : INTERVAL;
    }
}
