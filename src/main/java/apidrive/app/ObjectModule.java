package apidrive.app;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.api.objects.ObjectResource;
import apidrive.api.objects.TusFilter;
import apidrive.api.objects.UploadResource;
import apidrive.chunk.postgres.ObjectTable;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Job;
import apidrive.common.job.JobRunner;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.JobLock;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.object.ObjectCleanupJob;
import apidrive.object.ObjectPeers;
import apidrive.object.ObjectPins;
import apidrive.object.read.ChunkSource;
import apidrive.object.read.ObjectLookup;
import apidrive.object.read.ObjectReader;
import apidrive.object.resumable.UploadAppend;
import apidrive.object.resumable.Uploads;
import apidrive.object.write.ObjectPinner;
import apidrive.object.write.ObjectWriter;

/** The part of a node that stores and reads objects of any size, as chunks of the whole network. */
final class ObjectModule implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int READ_AHEAD = 16;  // chunks: 1 MiB for each download
    private static final int FETCH_THREADS = 192;  // further downloads fetch their chunks on their own threads

    private final ExecutorService fetchPool;
    private final ObjectPins pins;
    private final ObjectPeers peers;
    private final ObjectWriter writer;
    private final ObjectPinner pinner;
    private final Function<ChunkSource, ObjectReader> readers;
    private final ObjectReader reader;
    private final ObjectResponder responder;
    private final List<Object> resources;
    private final Job cleanup;
    private final OwnerModule owners;

    ObjectModule(NodeContext context, ReplicatedChunks chunks, MembershipModule membership, ClientTraffic traffic,
            Authenticator authenticator, OwnerModule owners) {
        this.owners = owners;
        NodeConfig config = context.config();
        Database database = context.directoryDatabase();
        Supplier<NodeId> directory = () -> context.directory().connection().identity().id();
        InstantSource clock = context.clock();
        MemberClusterView network = membership.view();
        PeerClient client = membership.client();
        this.fetchPool = fetchPool(FETCH_THREADS);
        ObjectTable table = new ObjectTable(context.database());
        this.pins = new ObjectPins(database, directory, clock);
        this.peers = new ObjectPeers(table, pins, network, client, config.network().copies());
        ObjectLookup lookup = new ObjectLookup(table, peers);
        this.readers = source -> new ObjectReader(source, lookup, READ_AHEAD, fetchPool);
        this.reader = readers.apply(chunks::retrieve);
        this.writer = new ObjectWriter(chunks, lookup, config.maxObjectBytes());
        this.pinner = new ObjectPinner(chunks, config.maxObjectBytes());
        Uploads uploads = new Uploads(database, chunks, directory,
                new UploadAppend.LeafSource(chunks, READ_AHEAD, fetchPool), clock,
                owners.limits(), owners.accessChecks(), config.maxObjectBytes());
        JobLock lock = context.jobLock();
        this.cleanup =
                lock.guard(new ObjectCleanupJob(lock.database(), new ObjectPins(lock.database(), directory, clock)));
        this.responder = new ObjectResponder();
        this.resources =
                List.of(new ObjectResource(writer, reader, pins, peers, chunks, responder,
                traffic.rateLimit(), traffic.addresses(), authenticator, owners.limits()),
                new UploadResource(uploads, chunks, traffic.rateLimit(), authenticator), new TusFilter());
    }

    /** The resources and providers of objects. */
    List<Object> resources() {
        return resources;
    }

    OwnerModule owners() {
        return owners;
    }

    ObjectPins pins() {
        return pins;
    }

    /** The routes that peers call for objects. */
    List<PeerRoute> routes() {
        return peers.routes();
    }

    ObjectPeers peers() {
        return peers;
    }

    ObjectWriter writer() {
        return writer;
    }

    ObjectPinner pinner() {
        return pinner;
    }

    /** Reads objects from the whole network. */
    ObjectReader reader() {
        return reader;
    }

    /** Returns a reader that gets the chunks from {@code source}. */
    ObjectReader reader(ChunkSource source) {
        return readers.apply(source);
    }

    ObjectResponder responder() {
        return responder;
    }

    void start(JobRunner jobs) {
        jobs.start(cleanup);
    }

    @Override
    public void close() {
        fetchPool.shutdownNow();
    }

    /** Returns a pool that starts up to {@code maxThreads} threads on demand. */
    private static ExecutorService fetchPool(int maxThreads) {
        return new ThreadPoolExecutor(0, maxThreads, IDLE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(),
                Threads.named("apidrive-object"), new ThreadPoolExecutor.CallerRunsPolicy());
    }
}
