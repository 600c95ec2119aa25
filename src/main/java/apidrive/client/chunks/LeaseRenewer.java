package apidrive.client.chunks;

import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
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
import apidrive.common.wire.Document;

/**
 * Extends the leases of a file's chunks on all their servers. If a server has no renew route, retrieves the chunks
 * instead, which also extends their leases.
 */
public final class LeaseRenewer {
    private static final int BATCH_SIZE = 1_000;  // chunks per request

    private final Http http;
    private final Manifest manifest;
    private final Progress progress;
    private final List<Server> servers;
    private RequestBatchers batchers;
    private final BitSet renewed = new BitSet();
    private final BitSet unreachable = new BitSet();
    private final NetworkFallback fallback;
    private int renewedElsewhere;
    private int copies;
    private int missing;
    private int unreached;
    private String lastError = "";
    private Instant earliest;

    /** Also asks {@code extraServers} for chunks that the servers of the manifest do not renew. */
    public LeaseRenewer(Http http, Manifest manifest, List<ServerUrl> extraServers, TransferOptions transfer,
            Progress progress) {
        this.http = http;
        this.manifest = manifest;
        this.progress = progress;
        this.fallback = new NetworkFallback(http, manifest, extraServers, transfer, progress);
        this.servers = fallback.registerEndpoints();
    }

    /**
     * Renews the copies that the manifest lists. Chunks that were not renewed or have an unreachable copy then go to
     * any server of the network, which renews all their copies.
     */
    public void run(int connections) throws InterruptedException {
        batchers = new RequestBatchers(http, connections, servers.size(), 1);
        Semaphore permits = new Semaphore(connections);
        for (int endpoint = 0; endpoint < servers.size(); endpoint++) {
            int current = endpoint;
            int[] orders = IntStream.range(0, manifest.count())
                    .filter(order -> IntStream.of(manifest.endpointsOf(order)).anyMatch(index -> index == current))
                    .toArray();
            for (int from = 0; from < orders.length; from += BATCH_SIZE) {
                int[] batch = IntStream.of(orders).skip(from).limit(BATCH_SIZE).toArray();
                if (!renewBatch(endpoint, batch, permits)) {
                    for (int order : batch) {
                        retrieve(endpoint, order, permits);
                    }
                }
            }
        }
        permits.acquire(connections);
        int[] lacking = IntStream.range(0, manifest.count())
                .filter(order -> !renewed.get(order) || unreachable.get(order)).toArray();
        for (int from = 0; from < lacking.length; from += BATCH_SIZE) {
            renewElsewhere(IntStream.of(lacking).skip(from).limit(BATCH_SIZE).toArray());
        }
    }

    /** The number of chunks that were renewed through other servers of the network. */
    public synchronized int renewedElsewhere() {
        return renewedElsewhere;
    }

    /** Whether a chunk still has an unreachable copy. */
    public synchronized boolean isIncomplete() {
        return !unreachable.isEmpty();
    }

    /** The number of renewed copies. */
    public synchronized int copies() {
        return copies;
    }

    /** The number of copies that are missing on their server. */
    public synchronized int missing() {
        return missing;
    }

    /** The number of copies on unreachable servers; {@link #lastError} gives the reason. */
    public synchronized int unreached() {
        return unreached;
    }

    public synchronized String lastError() {
        return lastError;
    }

    /** The number of chunks with at least one renewed copy. */
    public synchronized int chunks() {
        return renewed.cardinality();
    }

    /** The earliest end of the renewed leases; empty if no server reported one. */
    public synchronized Optional<Instant> earliest() {
        return Optional.ofNullable(earliest);
    }

    /** Renews a batch and waits for the answer. Returns false if the server has no renew route. */
    private boolean renewBatch(int endpoint, int[] orders, Semaphore permits) throws InterruptedException {
        Optional<ServerUrl> url = ServerUrl.ofRetrieve(manifest.endpoints().get(endpoint));
        if (url.isEmpty()) {
            return false;
        }
        permits.acquire();
        Query<Optional<List<Document>>> query = renewalOf(orders);
        CompletableFuture<Boolean> done = new HedgedRequest<>(http, query, only(endpoint)).start()
                .handle((results, failure) -> {
            permits.release();
            if (failure != null) {
                recordUnreachable(failure.getMessage(), orders);
                return true;
            }
            results.ifPresent(documents -> IntStream.range(0, orders.length)
                    .forEach(i -> recordResult(orders[i], documents.get(i))));
            return results.isPresent();
        });
        return done.join();
    }

    private void retrieve(int endpoint, int order, Semaphore permits) throws InterruptedException {
        permits.acquire();
        new HedgedRequest<>(http, new ChunkQuery(batchers, manifest, order), only(endpoint)).start()
                .whenComplete((data, failure) -> {
            if (failure != null && servers.get(endpoint).isGivenUp()) {
                recordUnreachable(failure.getMessage(), order);
            } else {
                recordResult(order, failure != null ? new Document() : new Document().with("ExpiresAt", ""));
            }
            permits.release();
        });
    }

    private Candidates only(int endpoint) {
        return Candidates.leastBusyOf(
                List.of(new Candidate(servers.get(endpoint), endpoint, manifest.endpoints().get(endpoint))));
    }

    private synchronized void recordResult(int order, Document result) {
        progress.advance(1);
        if (result.get("ExpiresAt").isEmpty()) {
            missing++;
            return;
        }
        copies++;
        renewed.set(order);
        if (result.get("ExpiresAt").get() instanceof Instant until && (earliest == null || until.isBefore(earliest))) {
            earliest = until;
        }
    }

    private synchronized void recordUnreachable(String message, int... orders) {
        progress.advance(orders.length);
        IntStream.of(orders).forEach(unreachable::set);
        unreached += orders.length;
        lastError = message;
    }

    /** Renews chunks through any server of the network. Ignores failures. */
    private void renewElsewhere(int[] orders) {
        List<Document> results = fallback.askAny(renewalOf(orders)).exceptionally(_ -> Optional.empty()).join()
                .orElse(List.of());
        for (int i = 0; i < results.size(); i++) {
            recordFallbackResult(orders[i], results.get(i));
        }
    }

    private synchronized void recordFallbackResult(int order, Document result) {
        result.get("ExpiresAt", Instant.class).ifPresent(until -> {
            renewedElsewhere++;
            copies += renewed.get(order) ? 0 : 1;
            renewed.set(order);
            unreachable.clear(order);
            earliest = earliest == null || until.isBefore(earliest) ? until : earliest;
        });
    }

    private RenewQuery renewalOf(int[] orders) {
        return new RenewQuery(http, IntStream.of(orders).mapToObj(manifest::id).toList());
    }
}
