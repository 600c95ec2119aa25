package apidrive.bench.office;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import apidrive.bench.client.Endpoint;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.Signer;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.contender.FileStore;
import apidrive.common.job.Threads;
import com.google.common.util.concurrent.Uninterruptibles;

/** The work of the {@link Office} for some seconds. Each person keeps a schedule, however slow the others are. */
final class OfficePhase {
    static final int VIDEO_BYTES = 32 << 20;
    static final int BACKUP_BYTES = 4 << 20;  // of each object
    static final String BUCKET = "/s3/backup";

    private static final String ADDRESS = "127.0.2.1";
    private static final Duration VISIT_INTERVAL = Duration.ofSeconds(30);  // as often as the desktop app polls
    private static final int THUMBNAILS = 3;  // in each visit
    private static final Duration SIGN_IN_INTERVAL = Duration.ofSeconds(2);
    private static final int RANGE_BYTES = 256 << 10;
    private static final Duration RANGE_INTERVAL = Duration.ofSeconds(4);  // half a megabit a second
    private static final int UPLOADERS = 8;
    private static final int UPLOADS_EACH = 6;
    private static final int UPLOAD_BYTES_PER_SECOND = 128 << 10;
    private static final int BACKUP_CONNECTIONS = 5;  // as restic has

    /** The kinds of requests. */
    enum Kind {
        SIGN_IN, POLL, SAVE, PAGE, THUMBNAIL, SEARCH, VIDEO, UPLOAD, BACKUP;

        boolean isSmall() {
            return this != VIDEO && this != UPLOAD && this != BACKUP;
        }
    }

    /** A request that has ended. {@code failure} is a status other than 2xx, or the name of an exception. */
    record Outcome(Kind kind, double millis, Optional<String> failure) {
    }

    /** What all phases share. {@code video} is the path of a link, and {@code backup} the key of the bucket. */
    record Setup(SpaceClient requests, List<Employee> employees, String video, Signer backup) {
        byte[] s3Put(String path, byte[] body) {
            return requests.request("PUT", path, backup.headers("PUT", requests.host(), path, "UNSIGNED-PAYLOAD"),
                    FileStore.TYPE, body);
        }
    }

    private interface Exchange {
        int status(HttpConnection connection) throws IOException;
    }

    private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Setup setup;
    private final Endpoint endpoint;
    private final Duration length;
    private final CompletableFuture<Long> start = new CompletableFuture<>();  // as System.nanoTime() gives it

    /** Prepares the threads, which takes seconds on a busy machine. */
    OfficePhase(Setup setup, Endpoint endpoint, Duration length) {
        this.setup = setup;
        this.endpoint = endpoint;
        this.length = length;
        List<Employee> employees = setup.employees();
        for (int upload = 0; upload < UPLOADERS * UPLOADS_EACH; upload++) {
            Employee employee = employees.get(upload % UPLOADERS);
            addProgram(program -> program.measure(Kind.UPLOAD, connection -> uploadSlowly(employee, connection)));
        }
        for (Employee employee : employees) {
            repeat(VISIT_INTERVAL, program -> sync(employee, program));
            repeat(VISIT_INTERVAL, program -> browse(employee, program));
            repeat(RANGE_INTERVAL, this::watch);
        }
        repeat(SIGN_IN_INTERVAL, program -> program.send(Kind.SIGN_IN, employees.get(0).signIn()));
        for (int connection = 0; connection < BACKUP_CONNECTIONS; connection++) {
            addProgram(this::backUp);
        }
    }

    /** Starts the work, and waits for the end of the phase, after which no further visit begins. */
    void run() {
        start.complete(System.nanoTime());
        sleepUntil(length.toNanos());
    }

    long successesSoFar(Kind kind) {
        return outcomes.stream().filter(outcome -> outcome.kind() == kind && outcome.failure().isEmpty()).count();
    }

    /** Waits for the last answers, and returns all outcomes. */
    List<Outcome> outcomes() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(outcomes);
    }

    private static void sync(Employee employee, Program app) {
        app.send(Kind.POLL, employee.poll());
        app.send(Kind.SAVE, employee.save());
        app.close();  // the server would close it before the next visit
    }

    private static void browse(Employee employee, Program browser) {
        browser.send(Kind.PAGE, employee.get("session"));
        browser.send(Kind.PAGE, employee.listing());
        browser.send(Kind.PAGE, employee.get("account/news"));
        for (int i = 0; i < THUMBNAILS; i++) {
            browser.send(Kind.THUMBNAIL, employee.thumbnail());
        }
        browser.send(Kind.SEARCH, employee.get("search?q=photo"));
        browser.close();
    }

    private void watch(Program player) {
        int from = ThreadLocalRandom.current().nextInt(VIDEO_BYTES / RANGE_BYTES) * RANGE_BYTES;
        player.send(Kind.VIDEO, setup.requests().head("GET", setup.video(),
                Map.of("Range", "bytes=" + from + "-" + (from + RANGE_BYTES - 1)), FileStore.TYPE, 0));
    }

    private int uploadSlowly(Employee employee, HttpConnection connection) throws IOException {
        connection.send(employee.upload(UUID.randomUUID() + ".zip", length.toSeconds() * UPLOAD_BYTES_PER_SECOND));
        for (int second = 1; second < length.toSeconds(); second++) {
            connection.send(FloodedRoutes.random(UPLOAD_BYTES_PER_SECOND));
            sleepUntil(TimeUnit.SECONDS.toNanos(second));
        }
        return connection.status(FloodedRoutes.random(UPLOAD_BYTES_PER_SECOND));
    }

    private void backUp(Program backup) {
        while (isRunning()) {
            byte[] object = FloodedRoutes.random(BACKUP_BYTES);
            backup.send(Kind.BACKUP, setup.s3Put(BUCKET + "/" + UUID.randomUUID(), object));
        }
    }

    private void repeat(Duration interval, Consumer<Program> visit) {
        addProgram(program -> {
            long due = ThreadLocalRandom.current().nextLong(interval.toNanos());
            for (; due < length.toNanos() && isRunning(); due += interval.toNanos()) {
                sleepUntil(due);
                visit.accept(program);
            }
        });
    }

    private void addProgram(Consumer<Program> work) {
        threads.add(Threads.start("office-" + threads.size(), () -> {
            start.join();
            try (Program program = new Program()) {
                work.accept(program);
            }
        }));
    }

    private boolean isRunning() {
        return System.nanoTime() - start.join() < length.toNanos();
    }

    private void sleepUntil(long nanosAfterStart) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(start.join() + nanosAfterStart - System.nanoTime()));
    }

    /** A client with at most one connection. Connecting counts as time of the request; no request is repeated. */
    private final class Program implements AutoCloseable {
        private HttpConnection connection;

        void send(Kind kind, byte[] request) {
            measure(kind, open -> open.status(request));
        }

        void measure(Kind kind, Exchange exchange) {
            long begin = System.nanoTime();
            Optional<String> failure;
            try {
                if (connection == null) {
                    connection = endpoint.connect(ADDRESS);
                }
                int status = exchange.status(connection);
                failure = status / 100 == 2 ? Optional.empty() : Optional.of(Integer.toString(status));
            } catch (IOException e) {
                failure = Optional.of(e.getClass().getSimpleName());
            }
            outcomes.add(new Outcome(kind, (System.nanoTime() - begin) / 1e6, failure));
            if (failure.isPresent() || connection.head().contains("Connection: close")) {
                close();
            }
        }

        @Override
        public void close() {
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (IOException e) {
                System.err.println("a connection did not close cleanly: " + e);
            }
            connection = null;
        }
    }
}
