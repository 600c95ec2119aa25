package apidrive.app;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.LeaseClock;
import apidrive.cluster.repair.RepairJobs;
import apidrive.cluster.repair.RepairRequests;
import apidrive.cluster.repair.ScrubCursor;
import apidrive.cluster.replication.ChunkBlocker;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.read.HedgedReader;
import apidrive.cluster.replication.read.ReplicaLocator;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.cluster.replication.replica.PostgresHealQueue;
import apidrive.cluster.replication.rpc.RemoteReplicaStores;
import apidrive.cluster.replication.rpc.ReplicaRpc;
import apidrive.cluster.replication.write.ReplicatedWriter;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.status.ChunkCounts;
import apidrive.cluster.status.CopyReporter;
import apidrive.cluster.status.ReplicationMetrics;
import apidrive.cluster.status.ReplicationStatus;
import apidrive.cluster.status.ReplicationStatusCollector;
import apidrive.cluster.status.ReplicationStatusJob;
import apidrive.cluster.status.ReplicationStatusTable;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.health.Topic;
import apidrive.common.job.DelayedExecutor;
import apidrive.common.job.JobRunner;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;

/** The part of a node that replicates chunks: quorum writes, reads from peers, and the repair jobs. */
final class ReplicationModule implements AutoCloseable {
    private static final int MAX_CALLS = 256;  // concurrent calls to peers; each blocks a thread
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int PEER_CACHE_DIVISOR = 4;  // a quarter of the cache is for chunks from peers

    private final ExecutorService calls = threads();
    private final DelayedExecutor delayedCopies = new DelayedExecutor(ReplicatedWriter.LINGER);
    private final DelayedExecutor hedgedWrites = new DelayedExecutor(ReplicatedWriter.HEDGE_DELAY);
    private final DelayedExecutor hedgedReads = new DelayedExecutor(HedgedReader.HEDGE_DELAY);
    private final ReplicatedChunks chunks;
    private final RepairJobs repair;
    private final ReplicatedWriter writer;
    private final LocalReplicaStore replicaStore;
    private final RemoteReplicaStores peers;
    private final ReleaseModule release;
    private final ReplicationStatusCollector statusCollector;
    private final CopyReporter copyReporter;
    private final ReplicaLocator locator;
    private final RepairRequests repairRequests;
    private final ChunkBlocker blocker;
    private final ReplicationStatusTable statusTable;
    private final ReplicationMetrics statusMetrics;
    private final LeaseClock clock;

    ReplicationModule(NodeContext context, ChunkModule local, MembershipModule membership) {
        NodeConfig config = context.config();
        Database database = context.database();
        ChunkService localChunks = local.service();
        Lease lease = local.lease();
        MemberClusterView network = membership.view();
        this.clock = context.leaseClock();
        this.peers = new RemoteReplicaStores(membership.client(), network);
        NodeConfig.Network settings = config.network();
        PostgresHealQueue queue = new PostgresHealQueue(database, network.self());
        this.writer = new ReplicatedWriter(network, localChunks, peers, queue, lease, clock, Runnable::run,
                delayedCopies, hedgedWrites);
        HedgedReader reader = new HedgedReader(network, peers, settings.copies(), Runnable::run, hedgedReads,
                new Random());
        this.chunks = new ReplicatedChunks(localChunks, network, peers, writer, reader, queue, clock,
                new WriteConcern(settings.copies(), settings.ack()),
                config.chunks().cacheBytes() / PEER_CACHE_DIVISOR);
        this.repair = new RepairJobs(network, peers, localChunks, queue, lease, local.store()::get,
                new ScrubCursor(database), settings.repairRate(), local.service()::served);
        this.release = new ReleaseModule(context, localChunks, membership);
        this.replicaStore = new LocalReplicaStore(localChunks, network, queue, release.releases(), lease, clock);
        this.locator = new ReplicaLocator(network, peers, replicaStore, calls);
        this.repairRequests = new RepairRequests(network, queue, clock);
        this.blocker = new ChunkBlocker(network, peers, localChunks.blocks(), release.blocks(), clock);
        this.statusCollector = new ReplicationStatusCollector(network,
                new ChunkCounts(database, local.inventory(), network.self()), repair.sync(), settings.copies());
        context.health().add(Topic.COPIES, () -> statusCollector.check(clock.instant()));
        this.copyReporter =
                new CopyReporter(database, network, statusCollector, repair.sync(), membership.client(), clock);
        this.statusTable = new ReplicationStatusTable(database, clock::toRealTime);
        this.statusMetrics = new ReplicationMetrics(context.metrics(), clock);
    }

    ReleaseModule release() {
        return release;
    }

    ReplicatedChunks chunks() {
        return chunks;
    }

    ReplicatedWriter writer() {
        return writer;
    }

    RepairJobs repair() {
        return repair;
    }

    ReplicationStatusCollector statusCollector() {
        return statusCollector;
    }

    CopyReporter copyReporter() {
        return copyReporter;
    }

    ReplicaLocator locator() {
        return locator;
    }

    RepairRequests repairRequests() {
        return repairRequests;
    }

    ChunkBlocker blocker() {
        return blocker;
    }

    /** The routes through which peers read and write this node's chunks. */
    List<PeerRoute> routes() {
        return Stream.of(ReplicaRpc.values()).map(route -> route.route(replicaStore)).toList();
    }

    void start(JobRunner jobs) {
        jobs.start(writer.hintAckJob(), clock);
        release.start(jobs, peers, calls, repair.heal()::pollMissedRelease);
        repair.jobs().forEach(job -> jobs.start(job, clock));
        jobs.start(new ReplicationStatusJob(statusCollector, this::publish), clock);
    }

    @Override
    public void close() {
        delayedCopies.close();
        hedgedWrites.close();
        hedgedReads.close();
        calls.shutdownNow();
    }

    private void publish(ReplicationStatus replicationStatus) {
        statusMetrics.update(replicationStatus);
        statusTable.write(replicationStatus);
    }

    /** Returns a pool that starts threads on demand. If all are busy, the calling thread runs the task. */
    private static ExecutorService threads() {
        return new ThreadPoolExecutor(0, MAX_CALLS, IDLE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(),
                Threads.named("apidrive-peer-call"), new ThreadPoolExecutor.CallerRunsPolicy());
    }
}
