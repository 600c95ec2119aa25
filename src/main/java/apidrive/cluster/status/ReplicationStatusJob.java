package apidrive.cluster.status;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

import apidrive.common.job.Job;

/** Counts the copies of chunks at intervals, and publishes the result. */
public final class ReplicationStatusJob implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration PAUSE_PER_CHUNK = Duration.ofNanos(30_000);  // 30 times what it takes to count one

    private final ReplicationStatusCollector statusCollector;
    private final Consumer<ReplicationStatus> listener;

    public ReplicationStatusJob(ReplicationStatusCollector statusCollector, Consumer<ReplicationStatus> listener) {
        this.statusCollector = statusCollector;
        this.listener = listener;
    }

    @Override
    public String name() {
        return "replication-status";
    }

    @Override
    public String description() {
        return "Counts the known copies of chunks, and the chunks that would be lost with each server";
    }

    @Override
    public Duration step(Instant now) {
        ReplicationStatus status = statusCollector.collect(now);
        listener.accept(status);
        return INTERVAL.plus(PAUSE_PER_CHUNK.multipliedBy(status.chunks()));
    }
}
