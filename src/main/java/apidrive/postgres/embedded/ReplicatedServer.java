package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.os.DiskFiles;
import apidrive.common.os.Fsync;
import apidrive.common.os.OperatingSystem;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process and the files of one of several servers of an embedded directory. It always starts as a standby that
 * receives from no other, and on which no commit could be confirmed. Nothing here restarts it after a crash.
 * Of what {@code ALTER SYSTEM} has set, only the operator's tuning outlasts a start or a clone.
 * For one thread at a time.
 */
public final class ReplicatedServer implements AutoCloseable {
    /** A value of {@code synchronous_standby_names} that no standby matches. */
    public static final String NO_STANDBY = "no_standby";
    /**
     * An SQL condition: the standby has replayed all that it can. Recovery waits between two attempts only after it
     * has stopped the receiver, and found no more WAL on disk.
     */
    public static final String HAS_REPLAYED_ALL = """
            EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryRetrieveRetryInterval')
            AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver')""";
    /** The file in the data folder with the only certificate that the primary may present. */
    public static final String PRIMARY_CERTIFICATE = "primary.crt";
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedServer.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);  // a longer recovery goes on by itself
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);  // longer than wal_sender_timeout
    /** The log gets only fatal errors. Statements, details and changed settings contain names and passwords. */
    private static final String SETTINGS = " -c restart_after_crash=off -c wal_retrieve_retry_interval=100ms"
            + " -c wal_sender_timeout=10s -c wal_receiver_timeout=10s -c wal_receiver_status_interval=1s"
            + " -c wal_receiver_create_temp_slot=on"  // a burst of writes must not outrun a connected standby
            + " -c log_min_messages=fatal -c log_min_error_statement=panic -c log_error_verbosity=terse";
    private static final long MAX_LOG_BYTES = 1 << 20;
    private static final Pattern ERROR = Pattern.compile("(?:FATAL|PANIC): ++(?!the database system|terminating)(.+)");

    private final ServerPlan plan;
    private final ServerSetup setup;
    private final ServerProcess process;
    private final ServerTuning tuning;
    private final Path data;
    private final Path oldData;
    private final Path draft;
    private final Path log;
    private int port;

    private ReplicatedServer(ServerPlan plan) {
        this.plan = plan;
        this.setup = new ServerSetup(plan);
        this.process = new ServerProcess(plan);
        this.tuning = new ServerTuning(plan, process, ServerSizes::ofReplicatedDirectory);
        this.data = DataFolder.of(plan.folder());
        this.oldData = data.resolveSibling(data.getFileName() + ".old");
        this.draft = plan.folder().resolve("draft");
        this.log = plan.folder().resolve("postgresql.log");
    }

    /** Stops a server that a killed node has left. The caller has the {@link FolderLock} of the directory's folder. */
    public static ReplicatedServer open(Path home, ServerPlan.Exposure exposure) throws IOException {
        return open(home, Optional.of(exposure));
    }

    /** Without {@code exposure}, only this machine can connect. */
    static ReplicatedServer open(Path home, Optional<ServerPlan.Exposure> exposure) throws IOException {
        DataFolder.requireOwnVersion(EmbeddedDirectory.folder(home));
        ReplicatedServer server = new ReplicatedServer(new ServerPlan(home, EmbeddedDirectory.folder(home),
                EmbeddedDirectory.CONNECTIONS, exposure));
        server.process.stop(STOP_TIMEOUT);
        server.port = server.setup.choosePort();
        return server;
    }

    /** Returns the port. It changes at a restart only if another program has taken it. */
    public int port() {
        return port;
    }

    public boolean hasData() {
        return Files.exists(data);
    }

    public boolean isRunning() {
        return process.isRunning();
    }

    /** Stops the server if it runs, and starts it. It may still be recovering when this returns. */
    public void restart() throws IOException {
        process.stop(STOP_TIMEOUT);
        new DiskReserve(plan.home()).releaseForStart();
        setup.writeAccess();
        setup.writeIfChanged(ServerTuning.OVERRIDES_FILE,
                tuning.overrideLines() + "synchronous_standby_names = '" + NO_STANDBY + "'\n");
        tuning.prepareStart();
        Files.write(data.resolve("standby.signal"), new byte[0]);
        port = setup.choosePort(port);
        try {
            process.start(START_TIMEOUT, "--log=" + log, "--options=" + setup.options(port) + SETTINGS);
        } catch (IOException e) {
            if (!process.isRunning()) {
                throw new IOException(lastError().orElse(e.getMessage()), e);
            }
        }
    }

    /** Returns the superuser's connections. */
    public PGSimpleDataSource superuser(String password) {
        return ServerSetup.superuser(port, "postgres", password);
    }

    /** Saves the passwords of the roles, with which a command can open the data when all other servers are lost. */
    public void savePasswords(Map<String, String> byRole) {
        Passwords.store(plan.folder(), byRole);
    }

    /** Saves {@link #PRIMARY_CERTIFICATE}. */
    public void trust(String certificate) throws IOException {
        setup.writeIfChanged(PRIMARY_CERTIFICATE, certificate);
    }

    /** Returns an empty folder for a clone of about this size. Throws if the clone would fill the disk. */
    public Path newDraft(long bytes) throws IOException {
        deleteDraft();
        if (new DiskReserve(plan.home()).spareBytes() < bytes) {
            throw new IOException("the disk of " + plan.home() + " has no room for a copy of the directory");
        }
        Folders.create(draft);
        return draft;
    }

    public void deleteDraft() throws IOException {
        DiskFiles.deleteTree(draft);
    }

    /** Stops the server, and gives it the data of the draft. Keeps its present data until {@link #deleteOldData}. */
    public void useDraft() throws IOException {
        Files.writeString(draft.resolve(ServerTuning.OVERRIDES_FILE), tuning.overrideLines());
        Folders.flushAll(draft);
        process.stop(STOP_TIMEOUT);
        if (hasData()) {
            deleteOldData();
            Files.move(data, oldData);
        }
        Files.move(draft, data);
        Fsync.folder(plan.folder());
    }

    /** Gives a server without data back that from before the last clone; returns whether it did. */
    boolean takeBackOldData() throws IOException {
        if (hasData() || Files.notExists(oldData)) {
            return false;
        }
        Files.move(oldData, data);
        Fsync.folder(plan.folder());
        return true;
    }

    public void deleteOldData() throws IOException {
        DiskFiles.deleteTree(oldData);
    }

    /** Stops the server, and deletes all its data. */
    public void discard() throws IOException {
        process.stop(STOP_TIMEOUT);
        deleteOldData();
        deleteDraft();
        Files.move(data, draft);  // a crash must not leave half of the data in its place
        deleteDraft();
    }

    /**
     * Fits the write-ahead log to the free space, and empties the server's log if it has grown large. A standby logs
     * each attempt to reach its primary.
     */
    public void limitLogs() throws IOException {
        tuning.adjust();
        boolean isLocked = OperatingSystem.isWindows() && isRunning();
        if (!isLocked && log.toFile().length() > MAX_LOG_BYTES) {
            Files.write(log, new byte[0]);
        }
    }

    /** Returns the last error in the server's log. */
    public Optional<String> lastError() {
        try {
            return ERROR.matcher(Files.readString(log, StandardCharsets.ISO_8859_1)).results()
                    .map(match -> match.group(1)).reduce((earlier, later) -> later);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Stops the server. */
    @Override
    public void close() {
        try {
            process.stop(STOP_TIMEOUT);
        } catch (IOException e) {
            LOG.warn("the directory's PostgreSQL has not stopped yet cause={}", e.getMessage());
        }
    }
}
