package apidrive.bench.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import com.zaxxer.hikari.HikariDataSource;

/** Starts the servers and databases of a run on first use, and stops and deletes them at the end. */
public final class Testbed implements AutoCloseable {
    /** The databases for bare JDBC, for write benchmarks and for read benchmarks. */
    static final String BARE = "bench_bare";
    public static final String STORED = "bench_stored";
    public static final String PRELOADED = "bench_kept";

    private static final String MANY_SLOTS = "100000000";
    private static final String UNREACHED_RATE = "1000000000";  // the throttle counts, but never refuses
    private static final int DELETE_ATTEMPTS = 10;
    private static final long DELETE_PAUSE_MILLIS = 1_000;

    /** Creates a server in the given folder. */
    public interface Factory<T> {
        T create(Path folder) throws Exception;
    }

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Plan plan;
    private final Path folder;
    private final Lazy<Databases> databases;
    private final Lazy<HikariDataSource> pool;

    public Testbed(Plan plan) throws IOException {
        this.plan = plan;
        this.folder = Files.createTempDirectory("apidrive-bench-");
        push(() -> delete(folder));
        this.databases = new Lazy<>(() -> {
            Databases made = push(new Databases(folder.resolve("postgresql")));
            return plan.profile() == null ? made : made.countStatements();
        });
        this.pool = new Lazy<>(() -> push(databases.get().with(BARE).pool(BARE, plan.clients())));
    }

    public Path folder() {
        return folder;
    }

    public Databases databases() throws Exception {
        return databases.get();
    }

    /** Returns the connection pool for bare JDBC, which has its own database. */
    public Lazy<HikariDataSource> pool() {
        return pool;
    }

    /** Returns a node in the launcher's Jetty; its database is created if it is missing. */
    public Lazy<Server> jetty(String name, String database, String... options) {
        return lazy(name,
                directory -> new NodeProcess(directory, databases().with(database), database, options(options)));
    }

    public Lazy<Server> tomcat(String name, String database, String... options) {
        return lazy(name,
                directory -> new TomcatProcess(directory, databases().with(database), database, options(options)));
    }

    public <T extends Server> Lazy<Server> lazy(String name, Factory<T> factory) {
        return new Lazy<>(() -> push(factory.create(folder.resolve(name))));
    }

    /** Returns a node's options: generous limits, {@code own}, and those from the command line. */
    public List<String> options(String... own) {
        List<String> options = new ArrayList<>(List.of("--slots=" + MANY_SLOTS, "--rate-chunks=" + UNREACHED_RATE));
        options.addAll(List.of(own));
        options.addAll(plan.nodeOptions());
        return options;
    }

    /** Registers a resource to be closed at the end, in reverse order. */
    public <T extends AutoCloseable> T push(T resource) {
        synchronized (started) {
            started.push(resource);
        }
        return resource;
    }

    /** Stops all servers but PostgreSQL, to free its limited connections. They cannot be used afterwards. */
    public void stopServers() {
        synchronized (started) {
            List<AutoCloseable> servers = started.stream().filter(Server.class::isInstance).toList();
            servers.forEach(Testbed::stop);
            started.removeAll(servers);
        }
    }

    /** Closes all resources in reverse order, even if some fail. */
    @Override
    public void close() {
        synchronized (started) {
            while (!started.isEmpty()) {
                stop(started.pop());
            }
        }
    }

    private static void stop(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            System.err.println("could not stop cleanly: " + e);
        }
    }

    /** Deletes the folder, with retries: on a busy machine, a server may still write files after it was stopped. */
    private static void delete(Path folder) throws Exception {
        for (int attempt = 1; Files.exists(folder); attempt++) {
            try {
                deleteOnce(folder);
            } catch (IOException | UncheckedIOException e) {
                if (attempt == DELETE_ATTEMPTS) {
                    throw e;
                }
                Thread.sleep(DELETE_PAUSE_MILLIS);
            }
        }
    }

    private static void deleteOnce(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
