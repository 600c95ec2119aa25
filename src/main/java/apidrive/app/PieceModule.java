package apidrive.app;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import apidrive.api.storage.SharedStoreResource;
import apidrive.api.storage.SpaceStorageResource;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.config.NodeConfig;
import apidrive.common.fsck.Check;
import apidrive.common.job.Job;
import apidrive.common.job.JobRunner;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.features.store.StoreProblemsJob;
import apidrive.directory.features.store.StoreVerification;
import apidrive.directory.features.store.Stores;
import apidrive.directory.features.store.StripesToCheck;
import apidrive.directory.files.content.Contents;
import apidrive.piece.DeletionGuards;
import apidrive.piece.PieceCheck;
import apidrive.piece.PieceJobs;
import apidrive.piece.PieceMover;
import apidrive.piece.PieceReader;
import apidrive.piece.PieceTables;
import apidrive.piece.RepairDelays;
import apidrive.piece.ServerListJob;
import apidrive.piece.SpaceStorage;
import apidrive.piece.StoreConnector;
import apidrive.piece.StripeReader;
import apidrive.piece.StripeWriter;
import apidrive.piece.large.DirectUploads;
import apidrive.piece.large.LargePieces;
import apidrive.piece.large.ObjectStoreScrub;

/** The part of a node that moves contents to stores, reads them there, and repairs them. */
final class PieceModule implements AutoCloseable {
    private static final long STOP_SECONDS = 5;
    private static final int PARTS_AT_ONCE = 32;  // requests that send parts to the object store

    /** Each download and each job has a fixed maximum of tasks, which limits the threads. */
    private final ExecutorService transfers = Executors.newCachedThreadPool(Threads.named("apidrive-piece"));
    private final ExecutorService parts = Executors.newFixedThreadPool(PARTS_AT_ONCE, Threads.named("apidrive-part"));
    private final PieceReader reader;
    private final DirectUploads direct;
    private final PieceMover mover;
    private final SpaceStorage spaces;
    private final StoreProblemsJob problems;
    private final Check check;
    private final StoreVerification verification;
    private final DirectoryConnection directoryConnection;
    private final List<Object> resources;
    private final List<Job> jobs = new ArrayList<>();

    PieceModule(NodeContext context, StorageModules storage, StoreModule stores, AccessModule access) {
        InstantSource clock = context.clock();
        ClusterView network = storage.network().view();
        StoreConnector connector = stores::open;
        PieceTables tables = PieceTables.of(context.directoryDatabase(), context.config());
        StripeReader stripes = new StripeReader(tables.pieces(), connector, clock);
        StripeWriter writer = new StripeWriter(tables.deletions(), connector, transfers);
        LargePieces large = tables.large(stores::openLarge, parts, clock);
        this.direct = new DirectUploads(tables.policies(), large);
        this.reader = new PieceReader(tables.sets(), tables.pieces(), stripes, large,
                storage.local().service().blocks()::isBlocked, transfers);
        this.mover = new PieceMover(tables, storage.objects().reader(), reader, stripes, writer, large, clock);
        Database database = context.directoryDatabase();
        this.spaces = new SpaceStorage(database,
                context.spaces(), new SpaceStorage.Network(context.config().network().copies(), network::size,
                () -> context.health().health().copies()));
        this.problems = new StoreProblemsJob(database, context.directory().connection()::isUp, context.health());
        Stores rows = access.stores(database);
        this.verification = new StoreVerification(database, tables.pieces(), clock);
        this.check = new PieceCheck(new StripesToCheck(database), tables.pieces(), stripes,
                new Contents(database)::name);
        this.directoryConnection = context.directory().connection();
        this.resources = List.of(new SpaceStorageResource(access.authenticator(), spaces, rows, verification),
                new SharedStoreResource(access.authenticator(), rows, verification));
        lockedJobs(context, storage, stores).forEach(job -> jobs.add(context.jobLock().guard(job)));
        jobs.add(problems);  // it only reads, and every full node shows its figures
    }

    PieceReader reader() {
        return reader;
    }

    DirectUploads direct() {
        return direct;
    }

    PieceMover mover() {
        return mover;
    }

    SpaceStorage spaces() {
        return spaces;
    }

    StoreProblemsJob problems() {
        return problems;
    }

    /** The part of fsck for pieces. */
    Check check() {
        return check;
    }

    /** Makes the pieces on all servers due for the scrub. Only the directory has their hashes, so it must be up. */
    void scrubServers() {
        if (directoryConnection.isUp()) {
            verification.requestForServers();
        }
    }

    /** The JAX-RS resources that show and change where files are stored. */
    List<Object> resources() {
        return resources;
    }

    void start(JobRunner runner) {
        jobs.forEach(runner::start);
    }

    @Override
    public void close() {
        parts.shutdown();  // uploads wait for the parts in its queue
        transfers.shutdownNow();
        try {
            transfers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates the jobs that write. Unlike requests, they commit only while this node holds the job lock. */
    private List<Job> lockedJobs(NodeContext context, StorageModules storage, StoreModule stores) {
        NodeConfig.Directory directory = context.config().directory();
        InstantSource clock = context.clock();
        ClusterView network = storage.network().view();
        JobLock lock = context.jobLock();
        PieceTables tables = PieceTables.of(lock.database(), context.config());
        StripeReader stripes = new StripeReader(tables.pieces(), stores::open, clock);
        StripeWriter writer = new StripeWriter(tables.deletions(), stores::open, transfers);
        LargePieces large = tables.large(stores::openLarge, parts, clock);
        List<Job> locked = new ArrayList<>(List.of(new ServerListJob(tables, stores::servers, network::isReachable),
                new ObjectStoreScrub(large)));
        locked.addAll(new PieceJobs(tables, stores::open, stripes, writer, transfers, clock).create(
                new PieceMover(tables, storage.objects().reader(), reader, stripes, writer, large, clock),
                new RepairDelays(context.config().network().healDelay(), directory.storeRepairDelay()),
                new DeletionGuards(network::isReplaced, storage.replication().release()::isLowOnSpace,
                        lock::confirm)));
        return locked;
    }
}
