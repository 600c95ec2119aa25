package apidrive.client.chunks;

import java.net.URI;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.client.cli.Progress;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.HedgedRequest;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.common.manifest.Manifest;

/** Counts the live copies of every chunk. Thread-safe. */
public final class ReplicaCounter {
    /** The state and counts of one server. */
    private static final class ServerCopies {
        private final Server server;
        private final URI retrieve;
        private final Optional<ServerUrl> url;
        private boolean headWorks;
        private boolean headFails;
        private final BitSet live = new BitSet();  // indexed by the order of the chunk
        private int missing;

        private ServerCopies(URI retrieve, TransferOptions transfer, Progress progress) {
            this.retrieve = retrieve;
            this.url = ServerUrl.ofRetrieve(retrieve);
            this.server = new Server(url.map(ServerUrl::toString).orElse(retrieve.toString()), transfer.retryTimeout(),
                    progress::printNote);
        }
    }

    /** The live copies on a server, and the copies that the manifest lists but the server lacks. */
    public record Count(String server, int live, int missing) {
    }

    private final Http http;
    private final Manifest manifest;
    private final boolean isDeep;
    private final TransferOptions transfer;
    private final Progress progress;
    private final NetworkFallback fallback;
    private final Map<URI, ServerCopies> endpoints = new LinkedHashMap<>();
    private final byte[] live;  // copies of each chunk; a manifest names at most 64
    private RequestBatchers batchers;

    /** {@code isDeep} retrieves and verifies every copy. Also searches {@code extraServers} for missing copies. */
    public ReplicaCounter(Http http, Manifest manifest, boolean isDeep, List<ServerUrl> extraServers,
            TransferOptions transfer, Progress progress) {
        this.http = http;
        this.manifest = manifest;
        this.isDeep = isDeep;
        this.transfer = transfer;
        this.progress = progress;
        this.fallback = new NetworkFallback(http, manifest, extraServers, transfer, progress);
        this.live = new byte[manifest.count()];
        manifest.endpoints().forEach(this::endpointAt);
    }

    /** Counts the copies that the manifest lists, then searches the network until each chunk has {@code wanted}. */
    public void run(int wanted, int connections) throws InterruptedException {
        batchers = new RequestBatchers(http, connections, endpoints.size(), 1);
        for (int order = 0; order < manifest.count(); order++) {
            for (URI retrieve : manifest.urls(order)) {
                begin(endpointAt(retrieve), order, true);
            }
        }
        batchers.awaitAll();
        for (int offset = 0; checkMoreServers(offset, wanted, connections); offset += wanted) {
            batchers.awaitAll();
        }
    }

    /** Checks the next servers, from {@code offset} on, for each chunk with too few copies; false if none is left. */
    private boolean checkMoreServers(int offset, int wanted, int connections) throws InterruptedException {
        int[] lacking = IntStream.range(0, manifest.count()).filter(order -> live[order] < wanted).toArray();
        boolean isAnyChecked = false;
        batchers = new RequestBatchers(http, connections, endpoints.size(), 1);
        for (int order : lacking) {
            List<ServerUrl> extraServers = fallback.serversFor(order).join();
            for (ServerUrl other : extraServers.subList(Math.min(offset, extraServers.size()),
                    Math.min(offset + wanted, extraServers.size()))) {
                begin(endpointAt(other.retrieve()), order, false);
                isAnyChecked = true;
            }
        }
        return isAnyChecked;
    }

    public int live(int order) {
        return live[order];
    }

    /** Returns the servers that have the chunk. */
    synchronized List<ServerUrl> replicasOf(int order) {
        return endpoints.values().stream().filter(endpoint -> endpoint.live.get(order))
                .flatMap(endpoint -> endpoint.url.stream()).toList();
    }

    /** Returns the servers that did not answer during {@link #run}. */
    List<ServerUrl> unreachable() {
        return endpoints.values().stream().filter(endpoint -> endpoint.server.isUnreachable())
                .flatMap(endpoint -> endpoint.url.stream()).toList();
    }

    NetworkFallback fallback() {
        return fallback;
    }

    public List<Count> counts() {
        return endpoints.values().stream().filter(endpoint -> endpoint.live.cardinality() + endpoint.missing > 0)
                .map(endpoint ->
                        new Count(endpoint.server.name(), endpoint.live.cardinality(), endpoint.missing)).toList();
    }

    private ServerCopies endpointAt(URI retrieve) {
        return endpoints.computeIfAbsent(retrieve, unknown -> new ServerCopies(unknown, transfer, progress));
    }

    private void begin(ServerCopies endpoint, int order, boolean isListed) throws InterruptedException {
        batchers.acquire(1);
        isLive(endpoint, order).whenComplete((found, failure) -> {
            count(endpoint, order, failure == null && found, isListed);
            batchers.release(1);
        });
    }

    /** Checks whether the server has the chunk. A failed future also means no. */
    private CompletableFuture<Boolean> isLive(ServerCopies endpoint, int order) {
        synchronized (endpoint) {
            if (endpoint.headFails || endpoint.url.isEmpty()) {
                return checkByRetrieval(endpoint, order);
            }
        }
        Query<PresenceQuery.Finding> query = new PresenceQuery(http, endpoint.url.get(), manifest, order);
        CompletableFuture<PresenceQuery.Finding> presence = new HedgedRequest<>(http, query, only(endpoint)).start();
        if (isDeep) {
            presence = presence.exceptionally(_ -> PresenceQuery.Finding.UNSUPPORTED);
        }
        return presence.thenCompose(finding -> switch (finding) {
            case HERE -> markHeadWorks(endpoint) && isDeep ? checkByRetrieval(endpoint, order)
                    : CompletableFuture.completedFuture(true);
            case NOT_HERE -> supportsHead(endpoint).thenCompose(isSupported ->
                    isSupported ? CompletableFuture.completedFuture(false) : checkByRetrieval(endpoint, order));
            case UNSUPPORTED -> checkByRetrieval(endpoint, order);
        });
    }

    private CompletableFuture<Boolean> checkByRetrieval(ServerCopies endpoint, int order) {
        return new HedgedRequest<>(http, new ChunkQuery(batchers, manifest, order), only(endpoint)).start()
                .thenApply(_ -> {
            synchronized (endpoint) {
                endpoint.headFails |= !endpoint.headWorks;  // HEAD missed a chunk that is there, or was not tried
            }
            return true;
        });
    }

    private static boolean markHeadWorks(ServerCopies endpoint) {
        synchronized (endpoint) {
            endpoint.headWorks = true;
        }
        return true;
    }

    /** Whether the server certainly supports HEAD: it has succeeded before, or the server is in a network. */
    private CompletableFuture<Boolean> supportsHead(ServerCopies endpoint) {
        synchronized (endpoint) {
            if (endpoint.headWorks) {
                return CompletableFuture.completedFuture(true);
            }
        }
        return fallback.network()
                .thenApply(network -> network.filter(known -> known.lists(endpoint.url.get())).isPresent()
                && markHeadWorks(endpoint));
    }

    private static Candidates only(ServerCopies endpoint) {
        return Candidates.leastBusyOf(List.of(new Candidate(endpoint.server, 0, endpoint.retrieve)));
    }

    private synchronized void count(ServerCopies endpoint, int order, boolean isLive, boolean isListed) {
        if (isLive) {
            live[order]++;
            endpoint.live.set(order);
        } else if (isListed) {
            endpoint.missing++;
        }
        progress.advance(isListed ? 1 : 0);
    }
}
