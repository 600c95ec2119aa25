package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Disk;
import apidrive.common.wire.Chunk;

/** Deletes the bytes of deleted chunks, whose slots are free already. */
public final class DeferredDeleteJob implements SleepingJob {
    private static final int BATCH = 250;  // chunks per transaction: 16 MiB of dead rows at most
    private static final Duration PAUSE = Duration.ofMillis(20);  // between batches, so that clients do not wait
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final DeferredDeletes deferredDeletes;
    private final Disk disk;

    public DeferredDeleteJob(DeferredDeletes deferredDeletes, Disk disk) {
        this.deferredDeletes = deferredDeletes;
        this.disk = disk;
    }

    @Override
    public String name() {
        return "deferred-delete";
    }

    @Override
    public String description() {
        return "Deletes the bytes of chunks that were deleted";
    }

    @Override
    public Duration step(Instant now) {
        int deleted = deferredDeletes.delete(BATCH);
        disk.recordChange((long) deleted * Chunk.MAX_BYTES);
        return deleted == BATCH ? PAUSE : IDLE;
    }
}
