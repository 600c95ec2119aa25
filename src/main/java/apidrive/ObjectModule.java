package apidrive;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.access.ClientAddresses;
import apidrive.api.auth.Authenticator;
import apidrive.api.http.StoreRateLimit;
import apidrive.api.object.ObjectDownload;
import apidrive.api.object.ObjectResource;
import apidrive.api.object.ObjectResponder;
import apidrive.api.object.TusFilter;
import apidrive.api.object.UploadResource;
import apidrive.chunk.postgres.ObjectTable;
import apidrive.config.NodeConfig;
import apidrive.job.JobRunner;
import apidrive.object.ObjectCleanupJob;
import apidrive.object.ObjectHandoffJob;
import apidrive.object.ObjectPeers;
import apidrive.object.ObjectPins;
import apidrive.object.TransferLimit;
import apidrive.object.read.ChunkSource;
import apidrive.object.read.ObjectLookup;
import apidrive.object.read.ObjectReader;
import apidrive.object.upload.UploadAppend;
import apidrive.object.upload.Uploads;
import apidrive.object.write.ObjectPinner;
import apidrive.object.write.ObjectWriter;
import apidrive.peer.transport.PeerClient;
import apidrive.peer.transport.PeerRoute;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.replica.MemberClusterView;
import apidrive.sql.Database;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** The part of a node that stores and reads objects of any size, as chunks of the whole network. */
final class ObjectModule implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final int GROUPS = 2;  // of chunks that a transfer fetches at the same time

    private final ExecutorService fetching;
    private final ObjectPins pins;
    private final ObjectPeers peers;
    private final ObjectWriter writer;
    private final ObjectPinner claim;
    private final Function<ChunkSource, ObjectReader> readers;
    private final ObjectReader reader;
    private final TransferLimit downloading;
    private final ObjectResponder handout;
    private final List<Object> resources;
    private final ObjectCleanupJob cleaning;
    private final ObjectHandoffJob handoff;

    ObjectModule(NodeConfig config, Database database, ReplicatedChunks chunks, MemberClusterView network, PeerClient client,
            InstantSource clock, StoreRateLimit admission, ClientAddresses addresses, Authenticator authenticator,
            MeterRegistry metrics) {
        NodeConfig.Objects bounds = config.objects();
        this.fetching = fetching(GROUPS * (bounds.downloads() + bounds.uploads()));
        ObjectTable table = new ObjectTable(database);
        this.pins = new ObjectPins(database, network.self(), clock);
        this.peers = new ObjectPeers(table, pins, network, client, config.network().copies());
        ObjectLookup lookup = new ObjectLookup(table, peers);
        TransferLimit uploading = new TransferLimit("uploads", bounds.uploads());
        this.downloading = new TransferLimit("downloads", bounds.downloads());
        this.readers = source -> new ObjectReader(source, lookup, bounds.readAhead(), fetching);
        this.reader = readers.apply(chunks::retrieve);
        this.writer = new ObjectWriter(chunks, lookup, uploading, bounds.most());
        this.claim = new ObjectPinner(chunks, bounds.most());
        Uploads uploads = new Uploads(database, chunks, network.self(),
                new UploadAppend.Reading(chunks, bounds.readAhead(), fetching), clock,
                uploading, bounds.most(), bounds.uploadLifetime());
        this.cleaning = new ObjectCleanupJob(uploads, pins);
        this.handoff = new ObjectHandoffJob(pins, reader, claim, network, client);
        this.handout = new ObjectResponder(downloading);
        this.resources = List.of(new ObjectResource(writer, reader, pins, peers, chunks, new ObjectDownload(downloading),
                downloading, admission, addresses, authenticator),
                new UploadResource(uploads, chunks, admission, authenticator), new TusFilter());
        measure(uploading, "apidrive.object.uploads", "Uploads of objects that run now", metrics);
        measure(downloading, "apidrive.object.downloads", "Downloads of objects that run now", metrics);
    }

    /** The resources and providers of objects. */
    List<Object> resources() {
        return resources;
    }

    ObjectPins pins() {
        return pins;
    }

    /** The calls of other nodes about objects. */
    List<PeerRoute> routes() {
        return Stream.concat(peers.routes().stream(), Stream.of(handoff)).toList();
    }

    ObjectPeers peers() {
        return peers;
    }

    ObjectWriter writer() {
        return writer;
    }

    ObjectPinner claim() {
        return claim;
    }

    /** Reads objects from the whole network. */
    ObjectReader reader() {
        return reader;
    }

    /** Returns a reader that gets the chunks from {@code source}. */
    ObjectReader reader(ChunkSource source) {
        return readers.apply(source);
    }

    /** Limits how many downloads run at the same time. */
    TransferLimit downloading() {
        return downloading;
    }

    ObjectResponder handout() {
        return handout;
    }

    void start(JobRunner jobs) {
        jobs.start(cleaning);
        jobs.start(handoff);
    }

    @Override
    public void close() {
        fetching.shutdownNow();
    }

    private static void measure(TransferLimit places, String name, String meaning, MeterRegistry metrics) {
        Gauge.builder(name, places, TransferLimit::taken).description(meaning).register(metrics);
    }

    /** Returns a pool that starts threads when transfers need them, at most {@code most}. */
    private static ExecutorService fetching(int most) {
        return new ThreadPoolExecutor(0, most, IDLE.toSeconds(), TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "apidrive-object");
            thread.setDaemon(true);
            return thread;
        }, new ThreadPoolExecutor.CallerRunsPolicy());
    }
}
