package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import apidrive.bench.client.Bucket;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.server.Server;
import apidrive.bench.server.ServerProcess;

/** A server in the race, or a network of them. Its processes listen on loopback, and write only into its folder. */
abstract class Entrant implements AutoCloseable {
    static final String BUCKET = "race";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final long RETRY_MILLIS = 200;

    /** A step that fails until a server is ready. */
    interface Attempt {
        void run() throws Exception;
    }

    private record Running(ServerProcess process, int port, boolean isJava) implements Server {
        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public void close() throws InterruptedException {
            process.close();
        }
    }

    final Path folder;
    /** The folders into which workloads have stored the files that they read. */
    final Set<String> filledFolders = new HashSet<>();
    private final String name;
    private final List<Server> servers = new CopyOnWriteArrayList<>();

    /** The entrant gets a folder of its own in {@code parent}. */
    Entrant(String name, Path parent) {
        this.name = name;
        this.folder = parent.resolve(name.replaceAll("\\W+", "-"));
    }

    /** Starts the servers, and returns when the bucket accepts files. The folder exists. */
    abstract void start() throws Exception;

    /** Returns the bucket of a client, numbered from 0. */
    abstract Bucket bucket(Access access, int client) throws Exception;

    /** Says what is on disk when a PUT is answered. */
    abstract String flushes();

    /** Whether this entrant can run the workload. */
    boolean supports(Workload workload) {
        return workload.scope() != Workload.Scope.NODE;
    }

    /** Returns the process ids of its PostgreSQL servers. */
    long[] postmasters() throws IOException {
        return new long[0];
    }

    final String name() {
        return name;
    }

    /** Returns its processes, without PostgreSQL. */
    final List<Server> servers() {
        return servers;
    }

    /** Returns the ids of all its processes, with those of PostgreSQL. */
    final List<Long> processIds() throws IOException {
        return LongStream.concat(servers.stream().mapToLong(Server::pid), LongStream.of(postmasters()))
                .mapToObj(ProcessHandle::of).flatMap(Optional::stream)
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .map(ProcessHandle::pid).distinct().toList();
    }

    /** Starts a server that runs until {@link #close}. */
    final ServerProcess launch(int port, Map<String, String> environment, List<String> command) throws IOException {
        ServerProcess process = new ServerProcess(folder.resolve("log" + servers.size()), environment, command);
        servers.add(new Running(process, port, command.get(0).equals(ServerProcess.java())));
        return process;
    }

    @Override
    public void close() throws Exception {
        for (Server server : servers) {
            server.close();
        }
    }

    /** Repeats the attempt until it succeeds; throws its last failure after three minutes. */
    static void retry(Attempt attempt) throws Exception {
        long until = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                attempt.run();
                return;
            } catch (IOException e) {
                if (System.nanoTime() > until) {
                    throw e;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }
}
