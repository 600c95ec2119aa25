package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.batch.Throttle;
import apidrive.common.job.Job;

/** The jobs of this node that repair and move copies, and their status. */
public final class RepairJobs {
    private static final Duration BACKLOG_TTL = Duration.ofSeconds(2);

    private final HealQueue queue;
    private final Throttle throttle;
    private final SyncJob sync;
    private final HealJob heal;
    private final HandoffJob handoff;
    private final ScrubJob scrub;
    private HealQueue.Backlog backlog;
    private Instant countedAt;

    /**
     * {@code bytesPerSecond} is the highest combined rate of heal and scrub.
     * {@code served} returns the number of chunks that this node has stored or read for clients.
     */
    public RepairJobs(ClusterView network, ReplicaStores peers, LocalChunks local, HealQueue queue, Lease lease,
            ScrubJob.Reader reader, ScrubJob.Cursor cursor, double bytesPerSecond, LongSupplier served) {
        this.queue = queue;
        this.throttle = new Throttle(bytesPerSecond, served);
        this.sync = new SyncJob(network, peers, local, queue, lease, new Random());
        this.heal = new HealJob(network, peers, local, queue, lease, throttle);
        this.handoff = new HandoffJob(network, peers, local, queue);
        this.scrub = new ScrubJob(network, reader, queue, throttle, cursor);
    }

    /** Returns the jobs. */
    public List<Job> jobs() {
        return List.of(sync, heal, handoff, scrub);
    }

    /** Returns the size of the heal queue, cached for a few seconds because several metrics and pages ask for it. */
    public synchronized HealQueue.Backlog backlog(Instant now) {
        if (backlog == null || now.isBefore(countedAt) || !now.isBefore(countedAt.plus(BACKLOG_TTL))) {
            backlog = queue.backlog(now);
            countedAt = now;
        }
        return backlog;
    }

    public Throttle throttle() {
        return throttle;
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
