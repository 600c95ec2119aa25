package apidrive.replication.status;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

import apidrive.job.Job;

/** Counts the copies of chunks at intervals, and publishes the result. One step is one replication status. */
public final class ReplicationStatusJob implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration FOR_EACH_CHUNK = Duration.ofNanos(30_000);  // 30 times what it takes to count one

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
        return "Counts the copies of chunks that are known, for the views and metrics, and what would be lost with each server";
    }

    @Override
    public Duration step(Instant now) {
        ReplicationStatus replicationStatus = statusCollector.look(now);
        listener.accept(replicationStatus);
        return INTERVAL.plus(FOR_EACH_CHUNK.multipliedBy(replicationStatus.chunks()));
    }
}
