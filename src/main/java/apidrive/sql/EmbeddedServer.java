package apidrive.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.logging.Level;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of an embedded PostgreSQL. If it crashes or is killed, it is restarted on the same port. */
final class EmbeddedServer implements AutoCloseable {
    static final String SUPERUSER = "postgres";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);
    /** These loggers repeat all output of PostgreSQL. Without a strong reference they would lose their level. */
    private static final List<java.util.logging.Logger> NOISY_LOGGERS = List.of(
            java.util.logging.Logger.getLogger("io.zonky"), java.util.logging.Logger.getLogger("java.util.Iterator"));
    /** The major version of the bundled binaries. Each major version has its own data folder. */
    private static final int MAJOR = 15;
    private static final String HBA = "host all all 127.0.0.1/32 scram-sha-256\n";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);  // crash recovery replays up to max_wal_size
    private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);  // lets old backends release shared memory
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private final Path folder;
    private final String password;
    private final int connections;
    private EmbeddedPostgres postgres;
    private volatile boolean isClosing;

    private EmbeddedServer(Path folder, String password, int connections) {
        this.folder = folder;
        this.password = password;
        this.connections = connections;
    }

    /** Starts the server whose data is in {@code folder}. The first start sets the superuser's password. */
    static EmbeddedServer start(Path folder, String password, int connections) throws IOException {
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        EmbeddedServer server = new EmbeddedServer(folder, password, connections);
        server.launch(settings -> { });
        Thread watch = new Thread(server::watch, "apidrive-database");
        watch.setDaemon(true);
        watch.start();
        return server;
    }

    /** Returns the file whose first line is the process id. */
    static Path pidFile(Path folder) {
        return data(folder).resolve("postmaster.pid");
    }

    /** Returns the port, which stays the same after a crash. */
    synchronized int port() {
        return postgres.getPort();
    }

    /** Opens a connection as the superuser. */
    Connection connect() throws SQLException {
        EmbeddedPostgres running;
        synchronized (this) {
            running = postgres;
        }
        return running.getPostgresDatabase().getConnection();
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
    public void close() throws IOException {
        isClosing = true;
        synchronized (this) {
            postgres.close();
        }
    }

    private synchronized void launch(Consumer<EmbeddedPostgres.Builder> settings) throws IOException {
        stopOrphan();
        Path passwordFile = Files.createTempFile(folder, "initdb", null);
        try {
            Files.writeString(passwordFile, password);
            EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
                    .setOverrideWorkingDirectory(folder.resolve("postgresql").toFile())
                    .setDataDirectory(data(folder))
                    .setCleanDataDirectory(false)
                    .setRegisterShutdownHook(false)
                    .setPGStartupWait(START_TIMEOUT)
                    // initdb uses the last --auth option, so even the first start is closed to other local users
                    .setLocaleConfig("auth", "scram-sha-256")
                    .setLocaleConfig("pwfile", passwordFile.toString())
                    .setDataDirectoryCustomizer(EmbeddedServer::restrictAccess)
                    .setConnectConfig("password", password)
                    .setServerConfig("fsync", "on")
                    .setServerConfig("synchronous_commit", "on")
                    .setServerConfig("full_page_writes", "on")
                    .setServerConfig("listen_addresses", "127.0.0.1")
                    .setServerConfig("unix_socket_directories", "")
                    .setServerConfig("max_connections", Integer.toString(connections))
                    .setServerConfig("shared_buffers", "128MB")
                    .setServerConfig("max_wal_size", "2GB");
            settings.accept(builder);
            postgres = builder.start();
        } finally {
            Files.delete(passwordFile);
        }
    }

    /** Restarts the process whenever it ends. Polls, because it is not a child of this process. */
    private void watch() {
        try {
            while (!isClosing) {
                Thread.sleep(POLL_INTERVAL.toMillis());
                if (!isClosing && process().isEmpty()) {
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
        for (Duration pause = FIRST_PAUSE; !isClosing; pause = backOff(pause)) {
            Thread.sleep(pause.toMillis());
            try {
                if (replace()) {
                    LOG.info("the embedded PostgreSQL runs again");
                    return;
                }
            } catch (IOException | IllegalStateException e) {
                LOG.error("the embedded PostgreSQL did not start; retrying", e);
            }
        }
    }

    private synchronized boolean replace() throws IOException {
        if (isClosing) {
            return false;
        }
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));  // stopping a dead server logs an error
        try {
            postgres.close();
        } finally {
            NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        }
        int port = postgres.getPort();
        launch(settings -> settings.setPort(port));
        return true;
    }

    private static Duration backOff(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(MAX_PAUSE) < 0 ? twice : MAX_PAUSE;
    }

    private static void restrictAccess(java.io.File data) {
        try {
            Files.writeString(data.toPath().resolve("pg_hba.conf"), HBA);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops a server that still runs on this data folder because its node was killed. */
    private void stopOrphan() throws IOException {
        Path pidFile = pidFile(folder);
        if (!Files.exists(pidFile)) {
            return;
        }
        Optional<ProcessHandle> orphan = process();
        if (orphan.isEmpty()) {
            if (ProcessHandle.of(pidOf(pidFile)).isPresent()) {
                // Another program has this pid now. PostgreSQL would mistake it for a running server.
                Files.delete(pidFile);
            }
            return;  // otherwise PostgreSQL needs the file to detect remaining backends of the last server
        }
        LOG.info("stopping the PostgreSQL that an earlier node left pid={}", orphan.get().pid());
        orphan.get().destroy();
        try {
            orphan.get().onExit().get(ORPHAN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            orphan.get().destroyForcibly();
            orphan.get().onExit().join();
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException("interrupted while stopping an earlier PostgreSQL", e);
        }
    }

    private static Path data(Path folder) {
        return folder.resolve("pgdata-" + MAJOR);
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
        String data = data(folder).toString();
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline")).contains(data);
        } catch (IOException e) {
            return process.info().commandLine().filter(line -> line.contains(data)).isPresent();
        }
    }
}
