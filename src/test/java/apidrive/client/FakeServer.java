package apidrive.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.common.problem.Problem;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Format;
import apidrive.testing.Ports;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** A server that speaks the chunk API over real HTTP. Tests can inject faults. */
public final class FakeServer implements AutoCloseable {
    /** Answers a request instead of the server; returns false to let the server answer. */
    public interface Interceptor {
        boolean on(String route, HttpExchange exchange) throws IOException, InterruptedException;
    }

    /** The stored chunks; a test may change them. */
    public final Map<ChunkId, byte[]> chunks = new ConcurrentHashMap<>();
    /** Chunks that get the answer CHUNK_UNAVAILABLE, with their Retry-After in seconds. */
    public final Map<ChunkId, Integer> away = new ConcurrentHashMap<>();
    /** The ids of all retrieve requests, in order. */
    final Queue<ChunkId> retrieved = new ConcurrentLinkedQueue<>();
    /** The ids of all stored chunks, in order. */
    public final Queue<ChunkId> stored = new ConcurrentLinkedQueue<>();
    /** The route of every request, such as "POST store". */
    public final Queue<String> requests = new ConcurrentLinkedQueue<>();
    /** The client address of every connection. */
    public final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();

    /** This logger warns about every valid HEAD response. A strong reference keeps its level from being reset. */
    private static final Logger SERVER_LOG = Logger.getLogger("com.sun.net.httpserver");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String context;
    private volatile Interceptor interceptor = (route, exchange) -> false;
    private volatile boolean hasRandomIds;
    private volatile boolean isOriginal;
    private volatile boolean hasBatches;
    private volatile FakeNetwork network;

    private FakeServer(String context) {
        this.context = context;
        SERVER_LOG.setLevel(Level.SEVERE);
        server = Ports.serve(this::handle, threads);
    }

    public static FakeServer start() {
        return new FakeServer("");
    }

    static FakeServer startAt(String context) {
        return new FakeServer(context);
    }

    public FakeServer with(Interceptor value) {
        interceptor = value;
        return this;
    }

    /** Gives each stored chunk a random id, as the original API Drive does. */
    FakeServer withRandomIds() {
        hasRandomIds = true;
        return this;
    }

    /** Offers only the two routes of the original API Drive; all others answer 404. */
    FakeServer asOriginal() {
        isOriginal = true;
        return this;
    }

    /** Enables the batch routes. */
    public FakeServer withBatches() {
        hasBatches = true;
        return this;
    }

    /** Joins a network and enables the batch routes. */
    FakeServer in(FakeNetwork value) {
        network = value;
        return withBatches();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + context;
    }

    public URI retrieveUrl() {
        return URI.create(url() + "/api/drive/retrieve");
    }

    ChunkId addChunk(byte[] data) {
        Chunk chunk = Chunk.of(data);
        chunks.put(chunk.id(), data);
        return chunk.id();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    public static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", Format.BSON_TYPE);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    static void answer(HttpExchange exchange, Document document) throws IOException {
        answer(exchange, 200, Format.BSON.write(document));
    }

    public static void refuse(HttpExchange exchange, int status, String message) throws IOException {
        answer(exchange, status, Format.BSON.write(new Document().with("status", status).with("detail", message)));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.setStreams(new ByteArrayInputStream(body), null);  // an interceptor can read it again
            String path = exchange.getRequestURI().getPath();
            String prefix = context + "/api/drive/";
            String route = exchange.getRequestMethod() + " "
                    + (path.startsWith(prefix) ? path.substring(prefix.length()) : path);
            requests.add(route);
            connections.add(exchange.getRemoteAddress());
            if (!interceptor.on(route, exchange)) {
                route(route, body, exchange);
            }
        } catch (InterruptedException _) {
            exchange.close();
        } catch (IOException e) {
            exchange.close();
            throw e;
        }
    }

    private void route(String route, byte[] body, HttpExchange exchange) throws IOException {
        if (network != null && route.equals("GET network")) {
            answer(exchange, network.info());
        } else if (network != null && route.equals("GET servers")) {
            answer(exchange, 200, Format.BSON.write(network.list()));
        } else if (route.equals("POST store")) {
            Document stored = store(Format.BSON.readRequest(body));
            if (network != null) {
                exchange.getResponseHeaders()
                        .set("Chunk-Replicas", String.join(", ", network.replicas(stored.id("Id").orElseThrow())));
            }
            answer(exchange, stored);
        } else if (hasBatches && route.equals("POST batch/store")) {
            answer(exchange, 200, Format.BSON.write(Format.BSON.readDocuments(body).stream()
                    .map(requestBody -> store(Format.BSON.readRequest(Format.BSON.write(requestBody))))
                    .map(stored -> network == null ? stored
                            : stored.with("Replicas", network.replicas(stored.id("Id").orElseThrow()))).toList()));
        } else if (hasBatches && route.equals("POST batch/retrieve")) {
            answer(exchange, 200, Format.BSON.write(Format.BSON.readDocuments(body).stream()
                    .map(requestBody -> retrieve(requestBody.id("Id").orElseThrow())).toList()));
        } else if (route.equals("POST retrieve")) {
            ChunkId id = Format.BSON.readRequest(body).requireId();
            retrieved.add(id);
            if (away.containsKey(id)) {
                exchange.getResponseHeaders().set("Retry-After", away.get(id).toString());
                answer(exchange, 503, Format.BSON.write(away(id)));
            } else if (find(id) != null) {
                answer(exchange, new Document().with("Id", null).with("Data", find(id)));
            } else {
                refuse(exchange, isOriginal ? 500 : 404, "No such chunk");
            }
        } else if (isOriginal) {
            refuse(exchange, 404, "No HTTP resource was found");
        } else if (route.startsWith("HEAD chunk/")) {
            ChunkId id = ChunkId.parse(route.substring("HEAD chunk/".length())).orElseThrow();
            byte[] data = "here=true".equals(exchange.getRequestURI().getQuery()) ? chunks.get(id) : find(id);
            if (data != null) {
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(data.length));
                exchange.getResponseHeaders().set("ETag", "\"" + Chunk.of(data).digest() + "\"");
            }
            exchange.sendResponseHeaders(data == null ? 404 : 200, -1);
            exchange.close();
        } else if (route.equals("POST batch/renew")) {
            answer(exchange, 200, renew(body));
        } else {
            refuse(exchange, 404, "no route " + route.toLowerCase(Locale.ROOT));
        }
    }

    private Document store(DriveRequest request) {
        byte[] data = request.requireData();
        ChunkId id = hasRandomIds ? new ChunkId(UUID.randomUUID()) : Chunk.of(data).id();
        if (network == null) {
            chunks.put(id, data);
        } else {
            network.replicate(id, data, request);
        }
        stored.add(Chunk.of(data).id());
        return new Document().with("Id", id).with("Data", null);
    }

    /** Returns the bytes of a chunk, from a peer if necessary. */
    private byte[] find(ChunkId id) {
        return chunks.containsKey(id) || network == null ? chunks.get(id) : network.find(id);
    }

    /** Returns one result of a batch. */
    private Document retrieve(ChunkId id) {
        retrieved.add(id);
        if (away.containsKey(id)) {
            return away(id).with("RetryAfter", away.get(id));
        }
        return find(id) != null ? new Document().with("Id", id).with("Data", find(id))
                : new Document().with("Id", id).with("status", 404).with("title", "No such chunk");
    }

    private static Document away(ChunkId id) {
        return new Document().with("Id", id).with("type", Problem.CHUNK_UNAVAILABLE.type()).with("status", 503)
                .with("detail", "a replica is unreachable");
    }

    private byte[] renew(byte[] body) {
        List<Document> results = new ArrayList<>();
        for (Document requestBody : Format.BSON.readDocuments(body)) {
            ChunkId id = requestBody.id("Id").orElseThrow();
            results.add(find(id) != null
                    ? new Document().with("Id", id).with("ExpiresAt", Instant.parse("2027-01-01T00:00:00Z"))
                    : new Document().with("Id", id).with("status", 404).with("title", "No such chunk"));
        }
        return Format.BSON.write(results);
    }
}
