package apidrive.failures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import apidrive.app.launch.WarProcess;
import apidrive.common.job.Threads;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.testing.Ports;

/**
 * A process of the packaged WAR, with its own folder and PostgreSQL. A test can stop it, kill it, kill its database or
 * wipe its disk.
 */
final class ClusterNode {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 100;
    private static final String DATABASE = "pgdata-18";

    private final int number;
    private final Path folder;
    private final int port;
    private final PeerProxy proxy;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(ANSWER_TIMEOUT).build();
    private Build build;
    private Map<String, String> options = Map.of();
    private volatile WarProcess process;
    private boolean isShutDown;
    private int starts;

    /** Defines node {@code number} and starts its proxy. Further settings come from {@link #setOptions}. */
    ClusterNode(int number, Path folder, Build build, PeerLinks links, ToIntFunction<String> numberOf)
            throws IOException {
        this.number = number;
        this.folder = Files.createDirectories(folder);
        this.build = build;
        this.port = Ports.next();
        this.proxy = new PeerProxy(number, port, links, numberOf);
    }

    int number() {
        return number;
    }

    /** Returns the URL that peers use: that of the proxy. */
    URI url() {
        return proxy.url();
    }

    /** Returns the URL that clients use, which bypasses the proxy. */
    URI clientUrl() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Sets the command-line options for future starts. */
    void setOptions(Map<String, String> options) {
        this.options = Map.copyOf(options);
    }

    /** Sets the WAR for future starts. */
    void use(Build other) {
        build = other;
    }

    /** Starts the process. */
    void start() throws IOException {
        start(Map.of());
    }

    /** Starts the process with extra options for this start only. Throws after {@link #shutDown}. */
    synchronized void start(Map<String, String> overrides) throws IOException {
        if (isShutDown) {
            throw new IllegalStateException("the cluster is shutting down");
        }
        Map<String, String> all = new TreeMap<>(options);
        all.putAll(Map.of("--host", "127.0.0.1", "--port", Integer.toString(port), "--url", url().toString(),
                "--data", data().toString()));
        all.putAll(overrides);
        starts++;
        String[] arguments = all.entrySet().stream().flatMap(option -> Stream.of(option.getKey(), option.getValue()))
                .toArray(String[]::new);
        process = WarProcess.start(List.of(), folder.resolve("log-" + starts), build.war(), arguments);
    }

    /** Waits until the node reports that it is ready. */
    void awaitReady() throws Exception {
        process.awaitUrl();
        long until = System.nanoTime() + READY_TIMEOUT.toNanos();
        while (!isReady()) {
            if (System.nanoTime() > until) {
                throw new IllegalStateException("node " + number + " does not become ready:\n" + logTail());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    boolean isReady() throws InterruptedException {
        try {
            return get("/health/ready").statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create(clientUrl() + path)).header("Accept", "application/json")
                .timeout(ANSWER_TIMEOUT).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    /** Starts a sync with all peers through the admin API. */
    void requestSync() throws Exception {
        String token = StoredCopies.adminToken(this);
        HttpResponse<String> answer =
                http.send(HttpRequest.newBuilder(URI.create(clientUrl() + "/api/admin/network/sync"))
                .header("Authorization", "Bearer " + token).timeout(ANSWER_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IllegalStateException("node " + number + " refused to sync: " + answer.statusCode() + " "
                    + answer.body());
        }
    }

    /** Sends SIGTERM and waits until the process exits. */
    void stop() throws InterruptedException {
        process.stop();
    }

    /** Sends SIGKILL to the node; its PostgreSQL keeps running. */
    void kill() throws InterruptedException {
        process.kill();
    }

    /** Sends SIGKILL to each process of the PostgreSQL for chunks, because each has its own process group. */
    void killPostgres() throws Exception {
        Optional<ProcessHandle> postmaster = postmaster();
        if (postmaster.isPresent()) {
            List<ProcessHandle> all = new ArrayList<>(List.of(postmaster.get()));
            postmaster.get().descendants().forEach(all::add);
            all.forEach(ProcessHandle::destroyForcibly);
            for (ProcessHandle one : all) {
                one.onExit().get(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    boolean runsPostgres() {
        return postmaster().isPresent();
    }

    /** Sends SIGSTOP. */
    void pause() throws IOException, InterruptedException {
        process.signal("STOP");
    }

    /** Sends SIGCONT. */
    void resume() throws IOException, InterruptedException {
        process.signal("CONT");
    }

    /** Kills the node's PostgreSQL servers, and deletes all its data. The node must be stopped. */
    void wipe() throws IOException {
        killAllServers();
        deleteRecursively(data());
    }

    /** Returns the connection details of its PostgreSQL; empty while the node is stopped. */
    Optional<EmbeddedDatabase.Running> database() {
        return EmbeddedDatabase.ofRunningNode(data());
    }

    String logTail() throws IOException {
        String log = Files.readString(folder.resolve("log-" + starts));
        return log.substring(Math.max(0, log.length() - 4_000));
    }

    /** Stops the node permanently, in any state, and leaves no process behind. */
    synchronized void shutDown() throws Exception {
        isShutDown = true;  // prevents a concurrent start
        proxy.close();
        if (process != null) {
            resume();
            process.close();
            killAllServers();
        }
    }

    static void deleteRecursively(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private Path data() {
        return folder.resolve("data");
    }

    /** Kills the servers for chunks and for the directory, including processes that they start meanwhile. */
    private void killAllServers() {
        boolean haveEnded = Threads.await(END_TIMEOUT, Duration.ofMillis(POLL_MILLIS), () -> {
            List<ProcessHandle> left = ProcessHandle.allProcesses().filter(this::usesDataFolder).toList();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
        if (!haveEnded) {
            throw new IllegalStateException("the PostgreSQL servers of node " + number + " do not end");
        }
    }

    /** A server works in its folder; {@code initdb} and {@code pg_ctl} only name it. */
    private boolean usesDataFolder(ProcessHandle one) {
        try {
            return commandLine(one.pid()).contains(data() + "/")
                    || Files.readSymbolicLink(Path.of("/proc", Long.toString(one.pid()), "cwd"))
                            .startsWith(data().toRealPath());
        } catch (IOException _) {
            return false;  // the process has ended or belongs to another user, or there is no data folder
        }
    }

    /** Finds the postmaster through its pid file, ignoring another process that has reused the id. */
    private Optional<ProcessHandle> postmaster() {
        Path pidFile = data().resolve(DATABASE).resolve("postmaster.pid");
        if (!Files.exists(pidFile)) {
            return Optional.empty();
        }
        try {
            long pid = Long.parseLong(Files.readAllLines(pidFile).get(0).strip());
            return ProcessHandle.of(pid).filter(_ -> commandLine(pid).contains(data().toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String commandLine(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
        } catch (IOException _) {
            return "";
        }
    }
}
