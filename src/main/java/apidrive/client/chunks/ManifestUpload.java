package apidrive.client.chunks;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.http.Http;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.UploadRequestBody;
import apidrive.common.manifest.ChunkedFile;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestBuilder;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/** Stores the chunks of a file, a limited number of copies at a time. */
public final class ManifestUpload {
    private final Http http;
    private final Destination destination;
    private final List<Server> servers;
    private final Map<ServerUrl, Integer> numbers = new HashMap<>();
    private final Progress progress;

    private ChunkedFile file;
    private PutJournal journal;
    private ManifestBuilder manifest;
    private RequestBatchers batchers;
    private Throwable failure;
    private int resumedCopies;
    private int underReplicated;
    private int minReplicas = Integer.MAX_VALUE;

    public ManifestUpload(Http http, Destination destination, Duration retryTimeout, Progress progress) {
        this.http = http;
        this.destination = destination;
        this.servers = destination.servers().stream()
                .map(url -> new Server(url.toString(), retryTimeout, progress::printNote)).toList();
        destination.servers().forEach(url -> numbers.put(url, numbers.size()));
        this.progress = progress;
    }

    /** Stores the copies that are not in the journal yet; throws a {@link CommandFailure} if that fails. */
    public Manifest run(ChunkedFile source, String name, PutJournal putJournal, int connections)
            throws IOException, InterruptedException {
        file = source;
        journal = putJournal;
        manifest = new ManifestBuilder(name);
        batchers = new RequestBatchers(http, connections, servers.size(), destination.acknowledgements());
        for (int order = 0; order < file.count() && shouldContinue(); order++) {
            store(order);
        }
        batchers.awaitAll();
        if (failure instanceof IOException ioFailure) {
            throw ioFailure;
        }
        if (failure != null) {
            throw new CommandFailure(ExitCode.INCOMPLETE, failure.getMessage()
                    + ". Run the same command again to resume");
        }
        return manifest.build();
    }

    /** The number of copies that an earlier run stored. */
    public int resumedCopies() {
        return resumedCopies;
    }

    /** The number of chunks with too few copies under one id, because servers assigned different ids. */
    public synchronized int underReplicated() {
        return underReplicated;
    }

    /** The lowest number of replicas that servers reported for any chunk; 0 for an empty file. */
    public synchronized int minReplicas() {
        return minReplicas == Integer.MAX_VALUE ? 0 : minReplicas;
    }

    private void store(int order) throws IOException, InterruptedException {
        int size = file.size(order);
        byte[] requestBody = destination.requestBody(size);
        file.read(order, requestBody, UploadRequestBody.OFFSET);
        Digest digest = Digest.of(requestBody, UploadRequestBody.OFFSET, size);
        ChunkId derivedId = ChunkId.of(digest);
        BitSet alreadyStored = new BitSet();
        journal.replay(order, derivedId, (server, assignedId) -> alreadyStored.set(server));
        ChunkPut put = new ChunkPut(http, derivedId, requestBody, destination,
                destination.candidates(derivedId, servers, alreadyStored),
                (server, bytes) -> batchers.store(destination.servers().get(server), bytes),
                (replicas, assignedId) -> addToJournal(order, replicas, derivedId, assignedId));
        journal.replay(order, derivedId, put::addExistingCopy);
        resumedCopies += alreadyStored.cardinality();
        int needed = Math.max(0, destination.acknowledgements() - alreadyStored.cardinality());
        batchers.acquire(needed);
        put.start().whenComplete((placed, thrown) -> {
            try {
                if (thrown != null) {
                    fail(thrown);
                } else {
                    addToManifest(order, placed, size, digest);
                }
            } finally {
                batchers.release(needed);
            }
        });
    }

    /** Adds copies to the journal. A server that joined during this run appears only in the manifest. */
    private void addToJournal(int order, List<ServerUrl> replicas, ChunkId derivedId, ChunkId assignedId) {
        try {
            for (ServerUrl replica : replicas) {
                if (numbers.containsKey(replica)) {
                    journal.append(order, numbers.get(replica), derivedId, assignedId);
                }
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private synchronized void addToManifest(int order, ChunkPut.Placed placed, int size, Digest digest) {
        List<URI> urls = destination.manifestServers(placed.id(), placed.servers()).stream()
                .map(ServerUrl::retrieve).toList();
        manifest.add(order, placed.id(), urls, OptionalInt.of(size), Optional.of(digest));
        underReplicated += placed.servers().size() < destination.acknowledgements() ? 1 : 0;
        minReplicas = Math.min(minReplicas, placed.servers().size());
        progress.advance(size);
    }

    private synchronized boolean shouldContinue() {
        return failure == null;
    }

    private synchronized void fail(Throwable thrown) {
        failure = failure == null ? thrown : failure;
    }
}
