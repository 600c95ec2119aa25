package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.job.Threads;
import apidrive.common.os.OperatingSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the processes of an embedded PostgreSQL. They are no children of this one, and can outlive it. */
final class ServerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    static final int PID_LINE = 0;  // of postmaster.pid
    static final int START_LINE = 2;  // in seconds since 1970
    static final int PORT_LINE = 3;

    private final ServerPlan plan;
    private final Path data;
    private final Path pidFile;
    private PostgresPrograms programs;

    ServerProcess(ServerPlan plan) {
        this.plan = plan;
        this.data = DataFolder.of(plan.folder());
        this.pidFile = pidFile(plan.folder());
    }

    /** Returns the file whose first line is the process id. */
    static Path pidFile(Path folder) {
        return DataFolder.of(folder).resolve("postmaster.pid");
    }

    /** Unpacks the programs at the first call. */
    PostgresPrograms programs() throws IOException {
        if (programs == null) {
            programs = PostgresPrograms.unpack(plan.home().resolve("postgresql"));
        }
        return programs;
    }

    /** Returns when the server accepts connections; throws if it has failed, or is still starting at the timeout. */
    void start(Duration timeout, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of("start", "--pgdata=" + data, "--silent",
                "--timeout=" + timeout.toSeconds()));
        all.addAll(List.of(options));
        programs().run("pg_ctl", all.toArray(String[]::new));
    }

    /** Makes the running server read its files of settings again. */
    void reload() throws IOException {
        programs().run("pg_ctl", "reload", "--pgdata=" + data, "--silent");
    }

    boolean isRunning() {
        return process().isPresent();
    }

    long pid() {
        return process().orElseThrow(() -> new IllegalStateException("the embedded PostgreSQL does not run")).pid();
    }

    /** Shuts the server down cleanly if it runs; throws if that takes more than 30 seconds. */
    void shutDown() throws IOException {
        if (isRunning() && !shutDown(STOP_TIMEOUT)) {
            throw new IOException("its shutdown takes more than " + STOP_TIMEOUT.toSeconds() + " seconds");
        }
    }

    /** Does {@link #stop(Duration)} with 30 seconds. */
    void stop() throws IOException {
        stop(STOP_TIMEOUT);
    }

    /** Shuts the server down cleanly, or else kills it after {@code patience}, so that another can start. */
    void stop(Duration patience) throws IOException {
        Optional<ProcessHandle> running = process();
        if (running.isPresent() && !shutDown(patience)) {
            LOG.warn("killing a PostgreSQL that does not stop pid={}", running.get().pid());
            List<ProcessHandle> children = running.get().descendants().toList();
            running.get().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            if (!awaitExit(STOP_TIMEOUT)) {
                throw new IOException("the process " + running.get().pid() + " cannot be killed");
            }
        }
        // PostgreSQL does not start if a crash left the file empty, or if another program has this pid now.
        // Otherwise it needs the file to detect remaining backends of the last server.
        if (Files.exists(pidFile) && recorded(PID_LINE).map(pid -> ProcessHandle.of(pid).isPresent()).orElse(true)) {
            Files.deleteIfExists(pidFile);
        }
    }

    private boolean shutDown(Duration timeout) throws IOException {
        try {
            programs().run("pg_ctl", "stop", "--pgdata=" + data, "--silent", "--mode=fast", "--no-wait");
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException _) {
            return !isRunning();
        }
        return awaitExit(timeout);
    }

    private boolean awaitExit(Duration timeout) throws InterruptedIOException {
        boolean hasExited = Threads.await(timeout, POLL_INTERVAL, () -> !isRunning());
        if (!hasExited && Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while waiting for PostgreSQL");
        }
        return hasExited;
    }

    private Optional<Long> recorded(int line) {
        try {
            return Optional.of(Long.parseLong(Files.readAllLines(pidFile).get(line).strip()));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException _) {
            return Optional.empty();  // the file is missing or incomplete
        }
    }

    /** Returns the server's process; empty if it has ended, even if another process has its pid now. */
    private Optional<ProcessHandle> process() {
        return recorded(PID_LINE).flatMap(ProcessHandle::of).filter(this::isOurs);
    }

    private boolean isOurs(ProcessHandle process) {
        return OperatingSystem.isWindows() ? hasWrittenPidFile(process.info()) : namesDataFolder(process);
    }

    /** On Windows, Java cannot read the arguments of a process. A process that reuses the pid has started later. */
    private boolean hasWrittenPidFile(ProcessHandle.Info process) {
        long recordedStart = recorded(START_LINE).orElse(0L);
        return process.command().filter(file -> file.endsWith(OperatingSystem.executable("postgres"))).isPresent()
                && process.startInstant().filter(start -> start.getEpochSecond() <= recordedStart).isPresent();
    }

    private boolean namesDataFolder(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                    .contains(data.toString());
        } catch (IOException _) {
            return process.info().commandLine().filter(line -> line.contains(data.toString())).isPresent();
        }
    }
}
