package apidrive.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;

import apidrive.chunk.Lease;
import apidrive.chunk.OwnChunks;
import apidrive.job.Job;

/** The jobs of this node that repair and move copies, and their status. */
public final class Repair {
    private static final Duration GOOD_FOR = Duration.ofSeconds(2);

    private final HealQueue queue;
    private final Budget budget;
    private final Sync sync;
    private final Heal heal;
    private final Handover handover;
    private final Scrub scrub;
    private HealQueue.Backlog backlog;
    private Instant counted;

    /**
     * {@code bytesPerSecond} limits what healing and scrub move together while clients do not wait; {@code
     * latencyMillis} returns the current latency of clients, NaN if there are none.
     */
    public Repair(Network network, Peers peers, OwnChunks own, HealQueue queue, Lease lease, Scrub.Reader reader,
            Scrub.Bookmark bookmark, double bytesPerSecond, DoubleSupplier latencyMillis) {
        this.queue = queue;
        this.budget = new Budget(bytesPerSecond, latencyMillis);
        this.sync = new Sync(network, peers, own, queue, lease, new Random());
        this.heal = new Heal(network, peers, own, queue, lease, budget);
        this.handover = new Handover(network, peers, own, queue);
        this.scrub = new Scrub(network, own, reader, queue, budget, bookmark);
    }

    /** Returns the jobs. */
    public List<Job> jobs() {
        return List.of(sync, heal, handover, scrub);
    }

    /** Returns the size of the heal queue, which is a few seconds old because counting reads the whole queue. */
    public synchronized HealQueue.Backlog backlog(Instant now) {
        if (backlog == null || now.isBefore(counted) || !now.isBefore(counted.plus(GOOD_FOR))) {
            backlog = queue.backlog(now);
            counted = now;
        }
        return backlog;
    }

    public Budget budget() {
        return budget;
    }

    public Sync sync() {
        return sync;
    }

    public Heal heal() {
        return heal;
    }

    public Handover handover() {
        return handover;
    }

    public Scrub scrub() {
        return scrub;
    }
}
