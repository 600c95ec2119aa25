package apidrive.app;

import java.time.Duration;
import java.util.Random;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.postgres.ChunkSumJob;
import apidrive.chunk.postgres.DeferredDeleteJob;
import apidrive.chunk.postgres.DeferredDeletes;
import apidrive.chunk.postgres.DiskSpaceJob;
import apidrive.chunk.postgres.PartitionSweepJob;
import apidrive.chunk.postgres.PostgresBlockList;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.cluster.release.SignedBlockList;
import apidrive.common.config.NodeConfig;
import apidrive.common.gate.GateLimits;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;

/** The part of a node that stores chunks in its own database. It knows nothing about peers. */
final class ChunkModule implements AutoCloseable {
    private static final int MIN_THREADS = 2;  // even on one core: one works while the other waits for the disk
    private static final int MAX_WRITERS = 16;  // one for each row of apidrive.slot_shard
    private static final int WRITE_QUEUE = 1_024;  // chunks: at most 64 MiB of heap
    private static final Duration MAX_WRITE_WAIT = Duration.ofSeconds(10);
    private static final int READ_QUEUE = 2 * GateLimits.MAX_TRANSFERS;  // room for every admitted request

    private final Database database;
    private final Disk disk;
    private final LeaseClock clock;
    private final Lease lease;
    private final PostgresChunkStore store;
    private final PostgresInventory inventory;
    private final PostgresBlockList blocks;
    private final ChunkService service;

    ChunkModule(NodeContext context) {
        NodeConfig config = context.config();
        this.database = context.database();
        this.disk = context.disk();
        this.clock = context.leaseClock();
        this.lease = new Lease(config.chunks().lifetime());
        this.store = new PostgresChunkStore(database, disk, config.chunks().slots(), lease);
        store.createPartitionsAhead(clock.instant());
        this.inventory = new PostgresInventory(database);
        this.blocks = new PostgresBlockList(database);
        this.service = new ChunkService(store, inventory, new SignedBlockList(blocks, context.epochs()), clock, lease,
                limits(config), context.metrics());
    }

    Lease lease() {
        return lease;
    }

    PostgresChunkStore store() {
        return store;
    }

    PostgresInventory inventory() {
        return inventory;
    }

    ChunkService service() {
        return service;
    }

    /** Whether the expiry partition for new chunks exists. */
    boolean isReady() {
        return store.isReady(lease.from(clock.instant()));
    }

    void start(JobRunner jobs) {
        jobs.start(new PartitionSweepJob(store, lease), clock);
        jobs.start(blocks, clock);
        jobs.start(new DeferredDeleteJob(new DeferredDeletes(database), disk));
        jobs.start(new ChunkSumJob(database, new Random()));
        jobs.start(store.pinnedParts());
        jobs.start(new DiskSpaceJob(disk, store.pinnedParts()));
        jobs.start(service.renewals(), clock);
    }

    @Override
    public void close() {
        service.close();
    }

    /** Divides the connections of the pool among writers, readers, and at least one for all other statements. */
    private static ChunkService.Limits limits(NodeConfig config) {
        int pool = config.postgres().pool();
        int writers = Math.clamp(pool / 4, MIN_THREADS, MAX_WRITERS);
        int readers = Math.min(pool - writers - 1, Math.max(MIN_THREADS, Runtime.getRuntime().availableProcessors()));
        long cacheBytes = config.chunks().cacheBytes() * 3 / 4;  // the rest caches chunks from peers
        return new ChunkService.Limits(writers, WRITE_QUEUE, MAX_WRITE_WAIT, readers, pool - writers - readers,
                READ_QUEUE, cacheBytes);
    }
}
