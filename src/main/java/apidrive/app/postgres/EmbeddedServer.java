package apidrive.app.postgres;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of an embedded PostgreSQL. If it crashes or is killed, it is restarted on the same port. */
final class EmbeddedServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);
    private static final Duration START_TIMEOUT = Duration.ofHours(1);  // for crash recovery on a slow disk
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);  // lets old backends release shared memory
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    private final ServerPlan plan;
    private final Path folder;
    private final String password;
    private final ServerSetup setup;
    private final PostgresPrograms programs;
    private final DiskReserve reserve;
    private final Thread watcher = Threads.named("apidrive-database").newThread(this::watch);
    private int port;

    private EmbeddedServer(ServerPlan plan, String password) throws IOException {
        this.plan = plan;
        this.folder = plan.folder();
        this.password = password;
        this.setup = new ServerSetup(plan);
        this.programs = PostgresPrograms.unpack(plan.home().resolve("postgresql"));
        this.reserve = new DiskReserve(plan.home());
    }

    /** Starts a server. The first start sets the superuser's password. */
    static EmbeddedServer start(ServerPlan plan, String password) throws IOException {
        EmbeddedServer server = new EmbeddedServer(plan, password);
        server.reserve.releaseForStart();
        server.setup.prepare(server.programs, password);
        server.stopOrphan();
        server.port = server.setup.choosePort();
        server.launch();
        server.watcher.start();
        return server;
    }

    /** Returns the file whose first line is the process id. */
    static Path pidFile(Path folder) {
        return ServerSetup.data(folder).resolve("postmaster.pid");
    }

    /** Returns the port, which stays the same after a crash. */
    int port() {
        return port;
    }

    /** Opens a connection as the superuser. */
    Connection connect() throws SQLException {
        return superuser("postgres").getConnection();
    }

    /** Returns the server's disk, for the node that uses this database. */
    Disk disk(String database) {
        return new EmbeddedDisk(reserve, new Database(superuser(database)));
    }

    long pid() {
        try {
            return pidOf(pidFile(folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Shuts the server down cleanly. */
    @Override
    public void close() {
        watcher.interrupt();
        boolean isInterrupted = Thread.interrupted();  // an interrupted caller must stop the server too
        try {
            watcher.join();
            if (process().isPresent()) {
                control("stop", STOP_TIMEOUT, "--mode=fast");
            }
        } catch (IOException e) {
            LOG.warn("the embedded PostgreSQL has not stopped yet cause={}", e.getMessage());
        } catch (InterruptedException e) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private DataSource superuser(String database) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {ServerSetup.LOCAL_HOST});
        source.setPortNumbers(new int[] {port});
        source.setDatabaseName(database);
        source.setUser(ServerSetup.SUPERUSER);
        source.setPassword(password);
        return source;
    }

    private void launch() throws IOException {
        control("start", START_TIMEOUT, "--options=" + setup.options(port, reserve.freeBytes()));
        adjustReserve();
    }

    /** The server for chunks looks after the reserve of the disk that both are on. */
    private void adjustReserve() {
        if (!plan.isSmall()) {
            reserve.adjust();
        }
    }

    private void control(String action, Duration timeout, String option) throws IOException {
        programs.run("pg_ctl", action, "--pgdata=" + ServerSetup.data(folder), "--silent",
                "--timeout=" + timeout.toSeconds(), option);
    }

    /** Adjusts the reserve, and restarts the process whenever it ends. Polls, because it is not a child process. */
    private void watch() {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL.toMillis());
                adjustReserve();
                if (process().isEmpty() && !watcher.isInterrupted()) {
                    restart();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Retries until the server runs. Meanwhile requests get 503, as in any database outage. */
    private void restart() throws InterruptedException {
        LOG.error("the embedded PostgreSQL has ended; restarting it");
        for (Duration pause = FIRST_PAUSE; ; pause = backOff(pause)) {
            Thread.sleep(pause.toMillis());
            try {
                reserve.releaseForStart();
                stopOrphan();
                launch();
                LOG.info("the embedded PostgreSQL runs again");
                return;
            } catch (IOException | RuntimeException e) {
                LOG.error("the embedded PostgreSQL did not start; retrying cause={}", e.getMessage());
            }
        }
    }

    private static Duration backOff(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(MAX_PAUSE) < 0 ? twice : MAX_PAUSE;
    }

    /** Stops a server that still runs on this data folder because its node was killed. */
    private void stopOrphan() throws IOException {
        Path pidFile = pidFile(folder);
        if (!Files.exists(pidFile)) {
            return;
        }
        Optional<ProcessHandle> orphan = process();
        if (orphan.isEmpty()) {
            if (Files.size(pidFile) == 0 || ProcessHandle.of(pidOf(pidFile)).isPresent()) {
                // PostgreSQL does not start if a crash left the file empty, or if another program has this pid now.
                Files.delete(pidFile);
            }
            return;  // otherwise PostgreSQL needs the file to detect remaining backends of the last server
        }
        LOG.info("stopping the PostgreSQL that an earlier node left pid={}", orphan.get().pid());
        try {
            control("stop", ORPHAN_TIMEOUT, "--mode=fast");  // other nodes may still be connected
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            orphan.get().destroyForcibly();
            orphan.get().onExit().join();
        }
    }

    private static long pidOf(Path pidFile) throws IOException {
        return Long.parseLong(Files.readAllLines(pidFile).get(0).strip());
    }

    /** Returns the server's process; empty if it has ended, even if another process has its pid now. */
    private Optional<ProcessHandle> process() {
        try {
            return ProcessHandle.of(pidOf(pidFile(folder))).filter(this::isOurs);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            return Optional.empty();  // the file is missing or incomplete
        }
    }

    private boolean isOurs(ProcessHandle process) {
        String data = ServerSetup.data(folder).toString();
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline")).contains(data);
        } catch (IOException e) {
            return process.info().commandLine().filter(line -> line.contains(data)).isPresent();
        }
    }
}
