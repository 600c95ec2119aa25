package apidrive;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.Slots;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresPins;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.config.NodeConfig;
import apidrive.job.JobRunner;
import apidrive.peer.transport.PeerClient;
import apidrive.peer.transport.PeerRoute;
import apidrive.replication.ChunkBlocker;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.read.HedgedReader;
import apidrive.replication.read.ReplicaLocator;
import apidrive.replication.release.PinCollectorJob;
import apidrive.replication.release.PinReleaseJob;
import apidrive.replication.repair.RepairJobs;
import apidrive.replication.repair.RepairRequests;
import apidrive.replication.repair.ScrubCursor;
import apidrive.replication.replica.LocalReplicaStore;
import apidrive.replication.replica.MemberClusterView;
import apidrive.replication.replica.PostgresHealQueue;
import apidrive.replication.replica.ReplicaStores;
import apidrive.replication.rpc.RemoteReplicaStores;
import apidrive.replication.rpc.ReplicaRpc;
import apidrive.replication.status.ChunkCounts;
import apidrive.replication.status.ReplicationStatus;
import apidrive.replication.status.ReplicationStatusCollector;
import apidrive.replication.status.ReplicationStatusJob;
import apidrive.replication.status.ReplicationStatusTable;
import apidrive.replication.write.DelayedTasks;
import apidrive.replication.write.ReplicatedWriter;
import apidrive.replication.write.WriteConcern;
import apidrive.sql.Database;
import apidrive.wire.NodeId;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** The part of a node that keeps the network's copies: stores that spread, reads that fetch, and what mends the rest. */
final class ReplicationModule implements AutoCloseable {
    private static final int CALLS = 256;  // to other nodes under way at once; each waits on a thread
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final double MEDIAN = 0.5;
    private static final int PART_FETCHED = 4;  // of the cache, for chunks of other nodes
    private static final int PART_FREE = 20;  // with fewer slots free, deleted files make room at once

    private final ExecutorService calls = threads();
    private final DelayedTasks leisures = new DelayedTasks(ReplicatedWriter.LEISURE);
    private final DelayedTasks hurries = new DelayedTasks(ReplicatedWriter.HURRY);
    private final DelayedTasks hedges = new DelayedTasks(HedgedReader.HEDGE);
    private final ReplicatedChunks chunks;
    private final RepairJobs repair;
    private final ReplicatedWriter spreading;
    private final LocalReplicaStore replicaStore;
    private final PinReleaseJob releasing;
    private final PinCollectorJob collector;
    private final ReplicationStatusCollector statusCollector;
    private final ReplicaLocator whereabouts;
    private final RepairRequests orders;
    private final ChunkBlocker blocking;
    private final ReplicationStatusTable book;
    private final ReplicationMetrics surveyed;
    private final LeaseClock clock;

    /** {@code beforeRelease} runs before releases are sent to a peer, and throws if this node may not release. */
    ReplicationModule(NodeConfig config, Database database, PostgresChunkStore store, ChunkService own, Lease lease,
            LeaseClock clock, InstantSource realTime, MemberClusterView network, PeerClient client,
            Consumer<NodeId> beforeRelease, MeterRegistry metrics) {
        RemoteReplicaStores peers = new RemoteReplicaStores(client, network);
        NodeConfig.Network settings = config.network();
        PostgresHealQueue queue = new PostgresHealQueue(database, network.self());
        this.spreading = new ReplicatedWriter(network, own, peers, queue, lease, clock, Runnable::run, leisures, hurries);
        HedgedReader fetching = new HedgedReader(network, peers, settings.copies(), Runnable::run, hedges, new Random());
        this.chunks = new ReplicatedChunks(own, network, peers, spreading, fetching, queue, clock,
                new WriteConcern(settings.copies(), settings.ack()), config.cacheBytes() / PART_FETCHED);
        this.repair = new RepairJobs(network, peers, own, queue, lease, store::get, new ScrubCursor(database), settings.repairRate(),
                latency(metrics));
        PostgresReleases releases = new PostgresReleases(database);
        ReplicaStores receivers = peer -> {
            beforeRelease.accept(peer);
            return peers.replicaStore(peer);
        };
        this.releasing = new PinReleaseJob(releases, network, receivers, own::forget, () -> isFull(own.slots()), realTime,
                clock, calls);
        this.collector = new PinCollectorJob(network, peers, new PostgresPins(database), releasing,
                repair.heal()::takeMissedRelease);
        this.replicaStore = new LocalReplicaStore(own, network, queue, releasing, lease, clock);
        this.whereabouts = new ReplicaLocator(network, peers, replicaStore, calls);
        this.orders = new RepairRequests(network, queue, clock);
        this.blocking = new ChunkBlocker(network, peers, own.blocks(), clock);
        this.statusCollector = new ReplicationStatusCollector(network, new ChunkCounts(database, network.self()), repair.sync(),
                settings.copies());
        this.book = new ReplicationStatusTable(database, clock::real);
        this.surveyed = new ReplicationMetrics(metrics, clock);
        this.clock = clock;
        measure(metrics);
    }

    ReplicatedChunks chunks() {
        return chunks;
    }

    RepairJobs repair() {
        return repair;
    }

    ReplicationStatusCollector statusCollector() {
        return statusCollector;
    }

    ReplicaLocator whereabouts() {
        return whereabouts;
    }

    RepairRequests orders() {
        return orders;
    }

    ChunkBlocker blocking() {
        return blocking;
    }

    /** What peers may ask of this node's chunks. */
    List<PeerRoute> routes() {
        return Stream.of(ReplicaRpc.values()).map(route -> route.to(replicaStore)).toList();
    }

    void start(JobRunner jobs) {
        jobs.start(spreading.receipts(), clock);
        jobs.start(releasing);
        jobs.start(collector, clock);
        repair.jobs().forEach(job -> jobs.start(job, clock));
        jobs.start(new ReplicationStatusJob(statusCollector, this::tell), clock);
    }

    @Override
    public void close() {
        leisures.close();
        hurries.close();
        hedges.close();
        calls.shutdownNow();
    }

    private static boolean isFull(Slots slots) {
        return slots.free() * PART_FREE < slots.total();
    }

    private void tell(ReplicationStatus replicationStatus) {
        surveyed.show(replicationStatus);
        book.write(replicationStatus);
    }

    private void measure(MeterRegistry metrics) {
        Gauge.builder("apidrive.repair.rate", repair, all -> all.budget().rate()).baseUnit("bytes")
                .description("What healing and scrub may move a second now").register(metrics);
        FunctionCounter.builder("apidrive.healed.copies", repair, all -> all.heal().healed())
                .description("Copies made by healing, here and elsewhere").register(metrics);
        FunctionCounter.builder("apidrive.healed", repair, all -> all.heal().healedBytes()).baseUnit("bytes")
                .description("Bytes of these").register(metrics);
        FunctionCounter.builder("apidrive.scrub.checked", repair, all -> all.scrub().checked())
                .description("Chunks that the scrub has read").register(metrics);
        FunctionCounter.builder("apidrive.scrub.damaged", repair, all -> all.scrub().damaged())
                .description("Chunks that the scrub found damaged").register(metrics);
        Gauge.builder("apidrive.replication.queue", spreading, ReplicatedWriter::waiting)
                .description("Chunks that wait to be sent to other servers").register(metrics);
    }

    /** What users wait at present: half of the recent retrievals and stores take less. */
    private static DoubleSupplier latency(MeterRegistry metrics) {
        return () -> Stream.of("apidrive.store", "apidrive.retrieve").map(name -> metrics.find(name).timer())
                .mapToDouble(timer -> timer == null ? Double.NaN : median(timer)).filter(millis -> millis > 0).max().orElse(Double.NaN);
    }

    private static double median(Timer timer) {
        return Stream.of(timer.takeSnapshot().percentileValues()).filter(value -> value.percentile() == MEDIAN)
                .mapToDouble(value -> value.value(TimeUnit.MILLISECONDS)).findFirst().orElse(Double.NaN);
    }

    /** Threads come and go with the calls; when all are taken whoever wants to call does it on his own. */
    private static ExecutorService threads() {
        return new ThreadPoolExecutor(0, CALLS, IDLE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "apidrive-peer-call");
            thread.setDaemon(true);
            return thread;
        }, new ThreadPoolExecutor.CallerRunsPolicy());
    }
}
