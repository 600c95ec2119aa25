package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.CHUNK_DAMAGED;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.BlockList;
import apidrive.chunk.GetResult;
import apidrive.chunk.Lease;
import apidrive.chunk.PinOwners;
import apidrive.chunk.Releases;
import apidrive.cluster.release.DirectoryEpochs;
import apidrive.cluster.release.DirectoryPins;
import apidrive.cluster.release.NodeReleases;
import apidrive.cluster.release.PinCollectorJob;
import apidrive.cluster.release.PinDeletionJob;
import apidrive.cluster.release.PinReleaseJob;
import apidrive.cluster.release.ReleaseSender;
import apidrive.cluster.release.SignedBlockList;
import apidrive.cluster.repair.HandoffJob;
import apidrive.cluster.repair.HealJob;
import apidrive.cluster.repair.ScrubJob;
import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.replication.read.HedgedReader;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.write.ReplicatedWriter;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.batch.Throttle;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;

/**
 * The process of a simulated node, from its start until it stops or crashes. It wires the real replication classes to
 * a simulated disk and network.
 */
final class NodeProcess {
    private static final long USUAL_DELAY = 20;  // milliseconds until another thread takes up a task
    private static final long MAX_DELAY = 5_000;

    final SimulatedNode node;
    final HandoffJob handoff;
    final SyncJob sync;
    final ScrubJob scrub;
    private final World world;
    private final SimulatedDisk disk;
    private final ProcessDisk own;
    private final View view;
    private final Lease lease;
    private final ReplicatedWriter writer;
    private final HedgedReader reader;
    private final OtherReplicas others;
    private final ChunkBlocker blocker;
    private final LocalReplicaStore replicaStore;
    private final HealQueue queue;
    private final List<Job> jobs;
    private boolean isStopped;

    NodeProcess(SimulatedNode node, World world) {
        this.node = node;
        this.world = world;
        this.disk = node.disk;
        this.lease = world.lease();
        this.own = new ProcessDisk(this, disk, lease, world);
        this.view = world.isGossiping() ? new GossipView(node, this, world) : new SimulatedView(node, this, world);
        SimulatedPeers peers = new SimulatedPeers(this, world);
        this.queue = crashable(HealQueue.class, disk.heals);
        Random random = new Random(world.timeline.random.nextLong());
        Throttle throttle = new Throttle(world.bytesPerSecond(), () -> 0);
        Releases released = crashable(Releases.class, disk.chunks.releases());
        DirectoryPins directory = crashable(DirectoryPins.class, disk.directory);
        NodeReleases releases = new NodeReleases(released, crashable(DirectoryEpochs.class, disk.epochs),
                new NodeReleases.Served(directory, () -> Optional.of(node.signer())), node);
        this.replicaStore = new LocalReplicaStore(own, view, queue, releases, lease, node);
        this.writer = new ReplicatedWriter(view, own, peers, queue, lease, node, this::soon,
                task -> later(ReplicatedWriter.LINGER.toMillis(), task),
                task -> later(ReplicatedWriter.HEDGE_DELAY.toMillis(), task));
        this.reader = new HedgedReader(view, peers, world.copies(), this::soon,
                task -> later(HedgedReader.HEDGE_DELAY.toMillis(), task), random);
        this.others = new OtherReplicas(view, peers, node, world.copies());
        this.blocker = new ChunkBlocker(view, peers, own.blocks(), (id, isBlocked, minVersion) -> {
            long version = Math.max(minVersion, ChronoUnit.MICROS.between(Instant.EPOCH, node.instant()));
            return SignedBlockList.sign(World.DRIVE, new BlockList.Entry(id, version, isBlocked));
        }, node);
        this.sync = new SyncJob(view, peers, own, queue, lease, random);
        this.handoff = new HandoffJob(view, peers, own, queue);
        this.scrub = new ScrubJob(view, (ids, now) -> disk.get(ids, now), queue, throttle,
                crashable(ScrubJob.Cursor.class, disk));
        HealJob heal = new HealJob(view, peers, own, queue, lease, throttle);
        this.jobs = new ArrayList<>(List.of(sync, heal, handoff, scrub, writer.hintAckJob(),
                new Expiry()));
        if (world.hasObjects()) {
            jobs.add(new PinReleaseJob(new PinReleaseJob.Locked(directory, node::signer, this::maybeCrash),
                    new ReleaseSender(view, peers, releases, Runnable::run), () -> false, _ -> false, node));
            jobs.add(new PinDeletionJob(released, disk::forget));
            jobs.add(new PinCollectorJob(view, peers, crashable(PinOwners.class, disk.chunks.owners()), releases,
                    heal::pollMissedRelease));
        }
    }

    void start() {
        jobs.forEach(job -> later(world.timeline.between(1, world.pace()), () -> runJob(job)));
        view.start();
    }

    void stop() {
        isStopped = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Throws {@link Crash} if this process has stopped. */
    void requireRunning() {
        if (isStopped) {
            throw new Crash();
        }
    }

    /** Crashes the node now. */
    void crash() {
        world.crash(node);
        throw new Crash();
    }

    void maybeCrash() {
        requireRunning();
        if (world.timeline.chance(world.faults().crash())) {
            crash();
        }
    }

    ReplicaStore replicaStore() {
        return node.isLying ? new LyingReplicaStore(replicaStore, world.timeline, node.signer()) : replicaStore;
    }

    View view() {
        return view;
    }

    /** The size of the network as this node sees it, which limits the quorum. */
    int size() {
        return view.size();
    }

    /** Stores a chunk for a client, with a pin if the chunk belongs to an object. */
    CompletableFuture<WriteResult> store(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin) {
        try {
            return writer.store(chunk, writeConcern, pin, Optional.empty());
        } catch (ProblemException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Retrieves a chunk for a client, from the local disk if possible. */
    CompletableFuture<Optional<Chunk>> retrieve(ChunkId id) {
        GetResult here = own.copies(List.of(id)).get(id);
        if (own.blocks().isBlocked(id)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (here != null && here.refusal().isEmpty()) {
            disk.chunks.renew(List.of(id), lease.from(node.instant()), true);
            if (!here.stored().isPinned()
                    && lease.isLate(Duration.between(node.instant(), here.stored().leasedUntil()))) {
                own.addLateRenewals(List.of(id));
            }
            return CompletableFuture.completedFuture(Optional.of(here.stored().chunk()));
        }
        if (here != null && here.refusal().get() == CHUNK_DAMAGED) {
            queue.add(List.of(new HealQueue.Hint(id, node.id, Set.of())), node.instant());
        }
        return reader.fetch(id).thenApply(found -> found.map(Replica::chunk));
    }

    /** Renews a lease for a client; returns whether any replica has the chunk. */
    boolean renew(ChunkId id) {
        requireRunning();
        Map<ChunkId, Instant> here = disk.chunks.renew(List.of(id), lease.from(node.instant()), false);
        return !others.renew(List.of(id), lease.lifetime()).isEmpty() || !here.isEmpty();
    }

    /** Records an object that this node owns, as a row of its database. */
    void commitObject(UUID pin) {
        maybeCrash();
        disk.directory.objects().add(pin);
        maybeCrash();
    }

    /** Deletes an object of this node, or a failed upload. Its pin is released after the restore window. */
    void delete(UUID pin, Duration window) {
        maybeCrash();
        disk.directory.delete(pin, node.instant().plus(window));
        maybeCrash();
    }

    /** Blocks or unblocks a chunk for an administrator. */
    void block(ChunkId id, boolean isBlocked) {
        requireRunning();
        blocker.change(id, isBlocked);
    }

    /** Runs a task unless this process has stopped. A paused node runs it later. */
    void run(Runnable task) {
        if (isStopped) {
            return;
        }
        if (node.isPaused) {
            later(1_000, task);
            return;
        }
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            if (!isStopped) {
                world.oracle.fail(node + " threw " + e, e);
            }
        }
    }

    private void runJob(Job job) {
        Duration wait;
        try {
            wait = job.step(node.instant());
        } catch (ProblemException _) {
            wait = Duration.ofSeconds(1);  // JobRunner would log the failure and retry
        }
        long pause = wait.isZero() ? 1
                : Math.max(wait.toMillis(), world.timeline.between(world.pace() / 2, world.pace()));
        later(pause, () -> runJob(job));
    }

    private void soon(Runnable task) {
        later(world.timeline.between(0, world.timeline.chance(world.faults().slow()) ? MAX_DELAY : USUAL_DELAY), task);
    }

    /** Calls {@link #run} after a delay. */
    void later(long millis, Runnable task) {
        world.timeline.after(millis, () -> run(task));
    }

    /** Wraps durable state so that each call may crash the node, and fails once this process has stopped. */
    <T> T crashable(Class<T> type, T durable) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
            maybeCrash();
            try {
                return method.invoke(durable, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /** Deletes expired chunks, like the real sweep job. */
    private final class Expiry implements Job {
        @Override
        public String name() {
            return "expiry";
        }

        @Override
        public String description() {
            return "Deletes expired chunks";
        }

        @Override
        public Duration step(Instant now) {
            disk.chunks.sweep(now);
            disk.deleteBlocked(now);
            return Duration.ofMinutes(1);
        }
    }
}
