package apidrive.client.http;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Holds a {@link RequestBatcher} for each server and route, and limits the chunks in flight. Thread-safe. */
public final class RequestBatchers {
    private static final int MAX_STORE_ANSWER = 64 * 1_024;
    /** The answers to a batch of writes all arrive at its end, so the next batch should start before then. */
    private static final double STORE_MIN_FILL = 0.5;
    /**
     * The answers to reads arrive one by one, so the queue refills steadily. Full batches are cheaper for both sides.
     */
    private static final double RETRIEVE_MIN_FILL = 1;
    /** The limit of chunks in flight. 12 MiB fills a batch for each of five servers; more would sit in buffers. */
    private static final int MAX_CHUNKS = 192;

    private final Http reading;
    private final Http writing;
    private final int connections;
    private final int servers;
    private final Map<URI, RequestBatcher> routes = new ConcurrentHashMap<>();
    private final Semaphore permits;
    private int chunks;
    private boolean isEnding;

    /** Shares {@code connections} among {@code servers}. One chunk may need up to {@code copies} requests at once. */
    public RequestBatchers(Http http, int connections, int servers, int copies) {
        this(http, http, connections, servers, copies);
    }

    /** Uses separate clients for reads and writes, so that only servers that are written to see the write token. */
    public RequestBatchers(Http reading, Http writing, int connections, int servers, int copies) {
        this.reading = reading;
        this.writing = writing;
        this.connections = connections;
        this.servers = Math.max(1, servers);
        this.chunks = Math.max(connections, copies);
        this.permits = new Semaphore(chunks);
    }

    /**
     * Waits for permits to put more chunks in flight. The limit starts at one per connection, and grows while servers
     * answer batches quickly.
     */
    public void acquire(int count) throws InterruptedException {
        permits.acquire(count);
    }

    /** Returns the permits of chunks that are no longer in flight. */
    public void release(int count) {
        permits.release(count);
    }

    /** Waits until no chunk is in flight. Call it after starting the last one. */
    public void awaitAll() throws InterruptedException {
        int all;
        synchronized (this) {
            isEnding = true;
            all = chunks;
        }
        permits.acquire(all);
    }

    /** Sends a store request to a server. */
    public CompletableFuture<ServerResponse> store(ServerUrl server, byte[] requestBody) {
        return route(writing, server.store(), Optional.of(server.storeMany()), MAX_STORE_ANSWER, STORE_MIN_FILL)
                .post(requestBody);
    }

    /** Sends a retrieve request to a URL from a manifest. */
    public CompletableFuture<ServerResponse> retrieve(URI url, byte[] requestBody) {
        return route(reading, url, ServerUrl.ofRetrieve(url).map(ServerUrl::retrieveMany), Http.MAX_CHUNK_ANSWER,
                RETRIEVE_MIN_FILL).post(requestBody);
    }

    private RequestBatcher route(Http http, URI singleUrl, Optional<URI> batchUrl, int maxAnswerBytes,
            double minFill) {
        return routes.computeIfAbsent(singleUrl, url ->
                new RequestBatcher(http, url, batchUrl, maxAnswerBytes, Math.max(1, connections / servers), minFill,
                        this::grow));
    }

    private synchronized void grow() {
        if (!isEnding && servers <= connections && chunks < MAX_CHUNKS) {
            int count = Math.min(chunks, MAX_CHUNKS - chunks);
            chunks += count;
            permits.release(count);
        }
    }
}
