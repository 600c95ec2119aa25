package apidrive.replication.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;

import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.job.Job;
import apidrive.replication.replica.ClusterView;
import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.ReplicaStores;

/** The jobs of this node that repair and move copies, and their status. */
public final class RepairJobs {
    private static final Duration GOOD_FOR = Duration.ofSeconds(2);

    private final HealQueue queue;
    private final RepairThrottle budget;
    private final SyncJob sync;
    private final HealJob heal;
    private final HandoffJob handoff;
    private final ScrubJob scrub;
    private HealQueue.Backlog backlog;
    private Instant counted;

    /**
     * {@code bytesPerSecond} limits what healing and scrub move together while clients do not wait; {@code
     * latencyMillis} returns the current latency of clients, NaN if there are none.
     */
    public RepairJobs(ClusterView network, ReplicaStores peers, LocalChunks own, HealQueue queue, Lease lease, ScrubJob.Reader reader,
            ScrubJob.Bookmark bookmark, double bytesPerSecond, DoubleSupplier latencyMillis) {
        this.queue = queue;
        this.budget = new RepairThrottle(bytesPerSecond, latencyMillis);
        this.sync = new SyncJob(network, peers, own, queue, lease, new Random());
        this.heal = new HealJob(network, peers, own, queue, lease, budget);
        this.handoff = new HandoffJob(network, peers, own, queue);
        this.scrub = new ScrubJob(network, own, reader, queue, budget, bookmark);
    }

    /** Returns the jobs. */
    public List<Job> jobs() {
        return List.of(sync, heal, handoff, scrub);
    }

    /** Returns the size of the heal queue, which is a few seconds old because counting reads the whole queue. */
    public synchronized HealQueue.Backlog backlog(Instant now) {
        if (backlog == null || now.isBefore(counted) || !now.isBefore(counted.plus(GOOD_FOR))) {
            backlog = queue.backlog(now);
            counted = now;
        }
        return backlog;
    }

    public RepairThrottle budget() {
        return budget;
    }

    public SyncJob sync() {
        return sync;
    }

    public HealJob heal() {
        return heal;
    }

    public HandoffJob handoff() {
        return handoff;
    }

    public ScrubJob scrub() {
        return scrub;
    }
}
