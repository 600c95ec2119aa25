package apidrive.replication;

import static apidrive.problem.Problem.CHUNK_DAMAGED;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.GetResult;
import apidrive.chunk.Lease;
import apidrive.chunk.PinOwners;
import apidrive.chunk.Releases;
import apidrive.job.Job;
import apidrive.problem.ProblemException;
import apidrive.replication.read.HedgedReader;
import apidrive.replication.release.PinCollectorJob;
import apidrive.replication.release.PinReleaseJob;
import apidrive.replication.repair.HandoffJob;
import apidrive.replication.repair.HealJob;
import apidrive.replication.repair.RepairThrottle;
import apidrive.replication.repair.ScrubJob;
import apidrive.replication.repair.SyncJob;
import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.LocalReplicaStore;
import apidrive.replication.replica.Replica;
import apidrive.replication.replica.ReplicaStore;
import apidrive.replication.write.ReplicatedWriter;
import apidrive.replication.write.WriteConcern;
import apidrive.replication.write.WriteResult;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;

/**
 * A node from its start to its end: the real classes of repair, wired as a node wires them, on a simulated disk and
 * network.
 */
final class Life {
    private static final long USUAL_DELAY = 20;  // milliseconds until another thread takes up a task
    private static final long LONGEST_DELAY = 5_000;

    final SimulatedNode node;
    final HandoffJob handoff;
    final SyncJob sync;
    final ScrubJob scrub;
    private final World world;
    private final SimulatedDisk disk;
    private final LiveDisk own;
    private final View view;
    private final Lease lease;
    private final ReplicatedWriter spreading;
    private final HedgedReader fetching;
    private final OtherReplicas others;
    private final ChunkBlocker blocking;
    private final LocalReplicaStore replicaStore;
    private final Releases releases;
    private final PinReleaseJob releasing;
    private final HealQueue queue;
    private final List<Job> jobs;
    private boolean isOver;

    Life(SimulatedNode node, World world) {
        this.node = node;
        this.world = world;
        this.disk = node.disk;
        this.lease = world.lease();
        this.own = new LiveDisk(this, disk, lease, world);
        this.view = world.isGossiping() ? new GossipView(node, this, world) : new SimulatedView(node, this, world);
        SimulatedPeers peers = new SimulatedPeers(this, world);
        this.queue = mortal(HealQueue.class, disk.heals);
        Random random = new Random(world.timeline.random.nextLong());
        RepairThrottle budget = new RepairThrottle(world.bytesPerSecond(), () -> Double.NaN);
        this.releases = mortal(Releases.class, disk.chunks.releases());
        this.releasing = new PinReleaseJob(releases, view, peers, disk::forget, () -> false, node, node, Runnable::run);
        this.replicaStore = new LocalReplicaStore(own, view, queue, releasing, lease, node);
        this.spreading = new ReplicatedWriter(view, own, peers, queue, lease, node, this::soon,
                task -> later(ReplicatedWriter.LEISURE.toMillis(), task), task -> later(ReplicatedWriter.HURRY.toMillis(), task));
        this.fetching = new HedgedReader(view, peers, world.copies(), this::soon, task -> later(HedgedReader.HEDGE.toMillis(), task), random);
        this.others = new OtherReplicas(view, peers, node, world.copies());
        this.blocking = new ChunkBlocker(view, peers, own.blocks(), node);
        this.sync = new SyncJob(view, peers, own, queue, lease, random);
        this.handoff = new HandoffJob(view, peers, own, queue);
        this.scrub = new ScrubJob(view, own, (ids, now) -> disk.get(ids, now), queue, budget, mortal(ScrubJob.Bookmark.class, disk));
        HealJob heal = new HealJob(view, peers, own, queue, lease, budget);
        this.jobs = new ArrayList<>(List.of(sync, heal, handoff, scrub, spreading.receipts(),
                new Expiry()));
        if (world.hasObjects()) {
            jobs.add(releasing);
            jobs.add(new PinCollectorJob(view, peers, mortal(PinOwners.class, disk.chunks.owners()), releasing,
                    heal::takeMissedRelease));
        }
    }

    void begin() {
        jobs.forEach(job -> later(world.timeline.between(1, world.pace()), () -> work(job)));
        view.begin();
    }

    void end() {
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }

    /** Unwinds what a node does after its death. */
    void check() {
        if (isOver) {
            throw new Crash();
        }
    }

    /** The node dies here and now. */
    void die() {
        world.crash(node);
        throw new Crash();
    }

    void mayDie() {
        check();
        if (world.timeline.chance(world.faults().crash())) {
            die();
        }
    }

    ReplicaStore replicaStore() {
        return node.isLying ? new LyingReplicaStore(replicaStore, world.timeline) : replicaStore;
    }

    View view() {
        return view;
    }

    /** How many nodes it counts on for a promise. */
    int size() {
        return view.size();
    }

    /** As a client's store here, for the object with this pin where there is one. */
    CompletableFuture<WriteResult> store(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin) {
        try {
            return spreading.store(chunk, writeConcern, pin, Optional.empty());
        } catch (ProblemException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** As a user's retrieval here; what is kept here comes from here. */
    CompletableFuture<Optional<Chunk>> retrieve(ChunkId id) {
        GetResult here = own.copies(List.of(id)).get(id);
        if (own.blocks().isBlocked(id)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (here != null && here.refusal().isEmpty()) {
            disk.chunks.renew(List.of(id), lease.from(node.instant()), true);
            if (!here.stored().isPinned() && lease.isLate(Duration.between(node.instant(), here.stored().leasedUntil()))) {
                own.renewedLate(List.of(id));
            }
            return CompletableFuture.completedFuture(Optional.of(here.stored().chunk()));
        }
        if (here != null && here.refusal().get() == CHUNK_DAMAGED) {
            queue.add(List.of(new HealQueue.Need(id, node.id, Set.of())), node.instant());
        }
        return fetching.fetch(id).thenApply(found -> found.map(Replica::chunk));
    }

    /** As a user's renewal here; whether any holder has it. */
    boolean renew(ChunkId id) {
        check();
        Map<ChunkId, Instant> here = disk.chunks.renew(List.of(id), lease.from(node.instant()), false);
        return !others.renew(List.of(id), lease.lifetime()).isEmpty() || !here.isEmpty();
    }

    /** Records an object that this node owns, as a row of its database. */
    void keep(UUID pin) {
        mayDie();
        disk.chunks.releases().objects().add(pin);
        mayDie();
    }

    /**
     * Deletes such an object, if there is one, or an upload that failed; its pin is released after the restore window.
     */
    void delete(UUID pin, Duration window) {
        releases.schedule(List.of(pin), node.instant().plus(window));
        disk.chunks.releases().objects().remove(pin);
        mayDie();
    }

    /** An administrator's change of the block list here. */
    void block(ChunkId id, boolean isBlocked) {
        check();
        blocking.change(id, isBlocked);
    }

    /** Runs what belongs to this life, unless it is over; a paused node does it later. */
    void run(Runnable task) {
        if (isOver) {
            return;
        }
        if (node.isPaused) {
            later(1_000, task);
            return;
        }
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            if (!isOver) {
                world.oracle.fail(node + " threw " + e, e);
            }
        }
    }

    private void work(Job job) {
        Duration wait;
        try {
            wait = job.step(node.instant());
        } catch (ProblemException e) {
            wait = Duration.ofSeconds(1);  // the runner of jobs logs it, and tries again
        }
        long pause = wait.isZero() ? 1 : Math.max(wait.toMillis(), world.timeline.between(world.pace() / 2, world.pace()));
        later(pause, () -> work(job));
    }

    private void soon(Runnable task) {
        later(world.timeline.between(0, world.timeline.chance(world.faults().slow()) ? LONGEST_DELAY : USUAL_DELAY), task);
    }

    /** As {@link #run}, so much later. */
    void later(long millis, Runnable task) {
        world.timeline.after(millis, () -> run(task));
    }

    /** What this life may use until it ends. */
    <T> T mortal(Class<T> type, T lasting) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            mayDie();
            try {
                return method.invoke(lasting, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /** Frees what has run out, as the job of the chunk package does. */
    private final class Expiry implements Job {
        @Override
        public String name() {
            return "expiry";
        }

        @Override
        public String description() {
            return "Frees what has run out";
        }

        @Override
        public Duration step(Instant now) {
            disk.chunks.sweep(now);
            disk.deleteBlocked(now);
            return Duration.ofMinutes(1);
        }
    }
}
