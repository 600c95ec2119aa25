package apidrive.app.launch;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.wire.Chunk;

/**
 * Generates load: writers store chunks of all sizes, while readers retrieve acknowledged ones. Each request tries the
 * nodes until one succeeds. Each writer and reader begins with another node, so that they never all wait for one.
 */
public final class Clients implements AutoCloseable {
    private static final int CHECKERS = 16;
    private static final int RECENT = 100;  // half of the reads go to this many newest chunks
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int BROKEN = 0;
    private static final int WRONG = -1;

    /**
     * Counts of the results so far.
     *
     * @param refused       stores that no node accepted
     * @param failedReads   retrievals that no node answered
     * @param falseNotFound 404 answers for an acknowledged chunk, even if another node then returned it
     */
    public record Counts(long stored, long refused, long read, long failedReads, long falseNotFound) {
        public Counts since(Counts before) {
            return new Counts(stored - before.stored, refused - before.refused, read - before.read,
                    failedReads - before.failedReads,
                    falseNotFound - before.falseNotFound);
        }
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5)).build();
    private final int writers;
    private final int readers;
    private final Duration pause;
    private final Duration timeout;
    private final AtomicLong next = new AtomicLong();
    private final List<Long> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private final Map<Integer, AtomicLong> statuses = new ConcurrentHashMap<>();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong failedReads = new AtomicLong();
    private final AtomicLong falseNotFound = new AtomicLong();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final ExecutorService executor;
    private final List<Future<?>> running = new ArrayList<>();
    private Duration stopTimeout = Duration.ZERO;
    private volatile boolean working;

    /** Creates sixteen writers without pauses, with a timeout of one minute. */
    public Clients() {
        this(16, 0, Duration.ZERO, Duration.ofMinutes(1));
    }

    /** {@code pause} follows each store and retrieval; {@code timeout} limits each request. */
    public Clients(int writers, int readers, Duration pause, Duration timeout) {
        this.writers = writers;
        this.readers = readers;
        this.pause = pause;
        this.timeout = timeout;
        this.executor = Executors.newFixedThreadPool(Math.max(CHECKERS, writers + readers));
    }

    /** Starts sending requests to these nodes. */
    public void start(URI... nodes) {
        working = true;
        stopTimeout = timeout.multipliedBy(nodes.length + 1);
        for (int i = 0; i < writers; i++) {
            List<URI> order = rotated(nodes, i);
            running.add(executor.submit(() -> repeat(() -> write(order))));
        }
        for (int i = 0; i < readers; i++) {
            List<URI> order = rotated(nodes, i);
            running.add(executor.submit(() -> repeat(() -> read(order))));
        }
    }

    /** Stops the clients and waits for their last requests to end. */
    public void stop() throws Exception {
        working = false;
        for (Future<?> one : running) {
            one.get(stopTimeout.toSeconds(), TimeUnit.SECONDS);
        }
        running.clear();
    }

    /** How many chunks were acknowledged so far. */
    public int acknowledged() {
        return acknowledged.size();
    }

    /** The ids of the chunks that were acknowledged so far. */
    public List<String> ids() {
        return numbers().stream().map(number -> chunk(number).id().toString()).toList();
    }

    public Counts counts() {
        return new Counts(acknowledged.size(), refused.get(), read.get(), failedReads.get(), falseNotFound.get());
    }

    /** How often a store was answered with this status; 0 stands for a connection that broke. */
    public long count(int status) {
        return statuses.containsKey(status) ? statuses.get(status).get() : 0;
    }

    /** The chunks for which a node ever returned wrong bytes. */
    public List<String> wrong() {
        return List.copyOf(wrong);
    }

    /** Returns the acknowledged chunks that {@code node} does not return intact, each with the status. */
    public List<String> missing(URI node) throws Exception {
        List<Future<List<String>>> parts = new ArrayList<>();
        Queue<Long> left = new ConcurrentLinkedQueue<>(numbers());
        for (int i = 0; i < CHECKERS; i++) {
            parts.add(executor.submit(() -> {
                List<String> missing = new ArrayList<>();
                for (Long number = left.poll(); number != null; number = left.poll()) {
                    Chunk chunk = chunk(number);
                    int status = get(node, chunk);
                    if (status != OK) {
                        missing.add(chunk.id() + " " + status);
                    }
                }
                return missing;
            }));
        }
        List<String> missing = new ArrayList<>();
        for (Future<List<String>> part : parts) {
            missing.addAll(part.get());
        }
        return missing;
    }

    @Override
    public void close() {
        working = false;
        executor.shutdownNow();
    }

    private interface Work {
        void once() throws InterruptedException;
    }

    private void repeat(Work work) {
        try {
            while (working) {
                work.once();
                Thread.sleep(pause.toMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(List<URI> nodes) throws InterruptedException {
        long number = next.getAndIncrement();
        Chunk chunk = chunk(number);
        for (URI node : nodes) {
            int status = put(node, chunk);
            statuses.computeIfAbsent(status, _ -> new AtomicLong()).incrementAndGet();
            if (status == OK) {
                acknowledged.add(number);
                return;
            }
        }
        refused.incrementAndGet();
    }

    private int put(URI node, Chunk chunk) throws InterruptedException {
        try {
            return http.send(request(node, chunk).PUT(HttpRequest.BodyPublishers.ofByteArray(chunk.data())).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException _) {
            return BROKEN;  // the node is gone; what it did with the chunk is not known
        }
    }

    private void read(List<URI> nodes) throws InterruptedException {
        List<Long> known = acknowledged;
        int size = known.size();
        if (size == 0) {
            return;
        }
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int from = random.nextBoolean() ? Math.max(0, size - RECENT) : 0;
        Chunk chunk = chunk(known.get(random.nextInt(from, size)));
        for (URI node : nodes) {
            if (get(node, chunk) == OK) {
                read.incrementAndGet();
                return;
            }
        }
        failedReads.incrementAndGet();
    }

    /** The status of the answer, 0 when the connection broke, {@link #WRONG} for wrong bytes. */
    private int get(URI node, Chunk chunk) throws InterruptedException {
        try {
            HttpResponse<byte[]> answer = http.send(request(node, chunk).GET().build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            if (answer.statusCode() == OK && !Arrays.equals(answer.body(), chunk.data())) {
                wrong.add(chunk.id() + " of " + node);
                return WRONG;
            }
            falseNotFound.addAndGet(answer.statusCode() == NOT_FOUND ? 1 : 0);
            return answer.statusCode();
        } catch (IOException _) {
            return BROKEN;
        }
    }

    private HttpRequest.Builder request(URI node, Chunk chunk) {
        return HttpRequest.newBuilder(URI.create(node + "/api/drive/chunk/" + chunk.id())).timeout(timeout)
                .header("Content-Type", "application/octet-stream");
    }

    private List<Long> numbers() {
        synchronized (acknowledged) {
            return List.copyOf(acknowledged);
        }
    }

    private static List<URI> rotated(URI[] nodes, int distance) {
        List<URI> order = new ArrayList<>(List.of(nodes));
        Collections.rotate(order, distance);
        return order;
    }

    /**
     * Derives a chunk from a number, so that no bytes need to be kept. Most are small; every eighth is up to 64 KiB.
     */
    private static Chunk chunk(long number) {
        Random random = new Random(number);
        byte[] data = new byte[8 + random.nextInt(number % 8 == 0 ? Chunk.MAX_BYTES - 7 : 4_096)];
        random.nextBytes(data);
        ByteBuffer.wrap(data).putLong(number);
        return Chunk.of(data);
    }
}
