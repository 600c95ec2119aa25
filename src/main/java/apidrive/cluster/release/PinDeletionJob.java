package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.chunk.Releases;
import apidrive.common.job.SleepingJob;
import apidrive.common.wire.ChunkId;

/**
 * Deletes this node's rows of released pins, and the chunks that nothing else needs. It runs on every node, and needs
 * no directory. One step is one batch.
 */
public final class PinDeletionJob implements SleepingJob {
    private static final Duration IDLE = Duration.ofMillis(500);  // the longest time until a deletion begins
    private static final Duration PAUSE = Duration.ofMillis(5);  // between batches, so that clients do not wait
    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);
    private static final int PURGE_BATCH = 1_000;  // rows per transaction
    private static final int BATCH = 1_000;  // chunks per transaction
    private static final int PINS_PER_STEP = 64;  // pins per step, with one batch each
    private static final Duration MAX_STEP = Duration.ofMinutes(1);  // a job that is stuck must not hold up releases

    private final Releases releases;
    private final Consumer<Collection<ChunkId>> onDeleted;
    private Instant purgedAt = Instant.MIN;
    private volatile Instant behindUntil = Instant.MIN;

    /** {@code onDeleted} gets the ids of deleted chunks. */
    public PinDeletionJob(Releases releases, Consumer<Collection<ChunkId>> onDeleted) {
        this.releases = releases;
        this.onDeleted = onDeleted;
    }

    @Override
    public String name() {
        return "pin-deletion";
    }

    @Override
    public String description() {
        return "Deletes this server's chunks of deleted files and objects, unless something else needs them";
    }

    @Override
    public Duration step(Instant now) {
        List<UUID> due = releases.due(now, PINS_PER_STEP);
        boolean hasMore = due.size() == PINS_PER_STEP;
        for (UUID pin : due) {
            Releases.Freed freed = releases.free(pin, BATCH, now);
            onDeleted.accept(freed.chunks());
            hasMore |= freed.hasMore();
        }
        behindUntil = due.size() == PINS_PER_STEP ? now.plus(MAX_STEP) : Instant.MIN;
        if (!now.isBefore(purgedAt.plus(PURGE_INTERVAL)) && releases.purge(now, PURGE_BATCH) < PURGE_BATCH) {
            purgedAt = now;
        }
        return hasMore ? PAUSE : IDLE;
    }

    /** Whether more pins were waiting than the last step could handle. Thread-safe. */
    public boolean isBehind(Instant now) {
        return now.isBefore(behindUntil);
    }
}
