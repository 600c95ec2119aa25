package apidrive.postgres.embedded;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import com.google.common.collect.Comparators;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of an embedded PostgreSQL. If it crashes or is killed, it is restarted on the same port. */
final class EmbeddedServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);
    private static final Duration START_TIMEOUT = Duration.ofHours(1);  // for crash recovery on a slow disk
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);  // lets old backends release shared memory
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    private final ServerPlan plan;
    private final String password;
    private final ServerSetup setup;
    private final ServerProcess process;
    private final ServerTuning tuning;
    private final DiskReserve reserve;
    private final Thread watcher = Threads.named("apidrive-database").newThread(this::watch);
    private int port;

    private EmbeddedServer(ServerPlan plan, String password) {
        this.plan = plan;
        this.password = password;
        this.setup = new ServerSetup(plan);
        this.process = new ServerProcess(plan);
        this.tuning =
                new ServerTuning(plan, process, plan.isSmall() ? ServerSizes::ofDirectory : ServerSizes::ofChunks);
        this.reserve = new DiskReserve(plan.home());
    }

    /** Starts a server. The first start sets the superuser's password. */
    static EmbeddedServer start(ServerPlan plan, String password) throws IOException {
        EmbeddedServer server = new EmbeddedServer(plan, password);
        server.reserve.releaseForStart();
        server.setup.create(server.process.programs(), password);
        server.setup.writeAccess();
        server.process.stop();  // a node that was killed leaves its server running
        server.launchOnFreePort();
        server.watcher.start();
        return server;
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
        return process.pid();
    }

    /** Shuts the server down cleanly. */
    @Override
    public void close() {
        watcher.interrupt();
        boolean isInterrupted = Thread.interrupted();  // an interrupted caller must stop the server too
        try {
            watcher.join();
            process.shutDown();
        } catch (IOException e) {
            LOG.warn("the embedded PostgreSQL has not stopped yet cause={}", e.getMessage());
        } catch (InterruptedException _) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private DataSource superuser(String database) {
        return ServerSetup.superuser(port, database, password);
    }

    /** Another program can take the chosen port before PostgreSQL opens it. */
    private void launchOnFreePort() throws IOException {
        int first = setup.choosePort();
        port = first;
        try {
            launch();
        } catch (IOException e) {
            port = setup.choosePort(first);
            if (port == first || process.isRunning()) {
                throw e;
            }
            LOG.info("the embedded PostgreSQL takes another port, because its first is in use port={}", port);
            launch();
        }
    }

    private void launch() throws IOException {
        tuning.prepareStart();
        process.start(START_TIMEOUT, "--options=" + setup.options(port));
        adjustReserve();
    }

    /** The server for chunks looks after the reserve of the disk that both are on. */
    private void adjustReserve() {
        if (!plan.isSmall()) {
            reserve.adjust();
        }
    }

    /** Adjusts reserve and sizes, and restarts the process whenever it ends. Polls, as it is not a child process. */
    private void watch() {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL);
                adjustReserve();
                tuning.adjust();
                if (!process.isRunning() && !watcher.isInterrupted()) {
                    restart();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Retries until the server runs. Meanwhile requests get 503, as in any database outage. */
    private void restart() throws InterruptedException {
        LOG.error("the embedded PostgreSQL has ended; restarting it");
        for (Duration pause = FIRST_PAUSE; ; pause = backOff(pause)) {
            Thread.sleep(pause);
            try {
                reserve.releaseForStart();
                process.stop();
                launch();
                LOG.info("the embedded PostgreSQL runs again");
                return;
            } catch (IOException | RuntimeException e) {
                LOG.error("the embedded PostgreSQL did not start; retrying cause={}", e.getMessage());
            }
        }
    }

    private static Duration backOff(Duration pause) {
        return Comparators.min(pause.multipliedBy(2), MAX_PAUSE);
    }
}
