package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Lease;
import apidrive.job.Job;
import apidrive.job.Progress;

/** Creates partitions in advance, and deletes those that are due. */
public final class PartitionSweepJob implements Job {
    private static final int LOOKS_AN_EXPIRY_PARTITION = 8;  // so that a slot is freed at most an eighth of an expiry partition late
    private static final Duration OFTENEST = Duration.ofSeconds(1);
    private static final Duration SELDOMEST = Duration.ofMinutes(10);
    private static final Duration COUNT_AGAIN = Duration.ofSeconds(10);  // counting reads an index entry for each due chunk

    private final ChunkStore store;
    private final Duration interval;
    private Instant counted = Instant.MIN;
    private volatile Progress progress;  // null at rest

    /** Sweeps {@code store}, whose leases are {@code lease}. */
    public PartitionSweepJob(ChunkStore store, Lease lease) {
        this.store = store;
        Duration part = lease.lifetime().dividedBy(30L * LOOKS_AN_EXPIRY_PARTITION);
        this.interval = part.compareTo(OFTENEST) < 0 ? OFTENEST : part.compareTo(SELDOMEST) > 0 ? SELDOMEST : part;
    }

    @Override
    public String name() {
        return "expiry";
    }

    @Override
    public String description() {
        return "Makes partitions ahead, frees the slots of expired chunks and drops partitions that are due";
    }

    @Override
    public Duration step(Instant now) {
        if (progress == null || !now.isBefore(counted.plus(COUNT_AGAIN))) {
            progress = count(now);
        }
        if (store.sweep(now)) {
            return Duration.ZERO;
        }
        progress = null;
        return interval;
    }

    @Override
    public Optional<Progress> progress() {
        return Optional.ofNullable(progress).filter(reached -> reached.all() > 0);
    }

    private Progress count(Instant now) {
        counted = now;
        long left = store.due(now);
        long all = progress == null ? left : Math.max(left, progress.all());
        return new Progress(all - left, all, "chunks");
    }
}
