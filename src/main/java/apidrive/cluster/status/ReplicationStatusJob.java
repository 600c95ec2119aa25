package apidrive.cluster.status;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

import apidrive.common.job.SleepingJob;

/** Counts the copies of chunks at intervals, and publishes the result. */
public final class ReplicationStatusJob implements SleepingJob {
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
        listener.accept(statusCollector.collect(now));
        return statusCollector.interval();
    }
}
