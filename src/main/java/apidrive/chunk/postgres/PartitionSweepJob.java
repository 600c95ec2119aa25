package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Lease;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.wire.Durations;

/** Creates expiry partitions in advance, and drops expired ones. */
public final class PartitionSweepJob implements Job {
    private static final int SWEEPS_PER_PARTITION = 8;  // limits how late a slot is freed
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(10);
    // counting reads an index entry for each due chunk
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

    private final ChunkStore store;
    private final Duration interval;
    private Instant countedAt = Instant.MIN;
    private volatile Progress progress;  // null while idle

    /** Creates the job; its interval depends on the lifetime of {@code lease}. */
    public PartitionSweepJob(ChunkStore store, Lease lease) {
        this.store = store;
        Duration wanted = lease.lifetime().dividedBy(30L * SWEEPS_PER_PARTITION);
        this.interval = Durations.clamp(wanted, MIN_INTERVAL, MAX_INTERVAL);
    }

    @Override
    public String name() {
        return "expiry";
    }

    @Override
    public String description() {
        return "Creates partitions in advance, frees the slots of expired chunks and drops expired partitions";
    }

    @Override
    public Duration step(Instant now) {
        if (progress == null || !now.isBefore(countedAt.plus(COUNT_INTERVAL))) {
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
        return Optional.ofNullable(progress).filter(reached -> reached.total() > 0);
    }

    private Progress count(Instant now) {
        countedAt = now;
        long left = store.due(now);
        long all = progress == null ? left : Math.max(left, progress.total());
        return new Progress(all - left, all, "chunks");
    }
}
