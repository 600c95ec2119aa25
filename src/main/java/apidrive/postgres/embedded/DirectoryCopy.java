package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * This machine's copy of a replicated directory, which a command runs without the other servers. Only this machine can
 * connect. Its rows are not changed before {@link #promote}. For one thread.
 */
public final class DirectoryCopy implements AutoCloseable {
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(2);  // an unfinished clone would wait for ever
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** After a clean stop there is nothing to replay. */
    private static final String LAST_COMMIT =
            "SELECT COALESCE(pg_last_xact_replay_timestamp(), (pg_control_checkpoint()).checkpoint_time)";
    private static final String PROMOTE = "SELECT pg_promote(true, 600)";

    private final ReplicatedServer server;
    private final Path folder;
    private final FolderLock lock;
    private String password;

    /** Locks the directory's folder below {@code home}; throws {@link IllegalStateException} if a node has it. */
    public DirectoryCopy(Path home) throws IOException {
        this.folder = EmbeddedDirectory.folder(home);
        this.lock = FolderLock.acquire(folder);
        try {
            this.server = ReplicatedServer.open(home, Optional.empty());
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Whether the node's folder {@code home} has such a copy, and no process runs it. */
    public static boolean isIdle(Path home) {
        EmbeddedDirectory files = new EmbeddedDirectory(home);
        return files.exists() && files.group().isPresent() && !FolderLock.isHeld(EmbeddedDirectory.folder(home));
    }

    /** Starts the server as a standby; returns when it has replayed all its write-ahead log. */
    public void start() throws IOException {
        if (!server.hasData()) {
            throw new IOException("it is missing");
        }
        password = Passwords.load(folder).of(Passwords.SUPERUSER);
        server.restart();
        if (!Threads.await(REPLAY_TIMEOUT, POLL_INTERVAL, () -> hasReplayed() || !server.isRunning())
                || !server.isRunning()) {
            throw new IOException(server.lastError().orElse("it does not finish its recovery"));
        }
    }

    /** Returns the directory's database, as its owner. */
    public Database database() {
        return Database.of(() -> {
            PGSimpleDataSource source = ServerSetup.superuser(server.port(), EmbeddedDatabase.NAME, password);
            source.setOptions("-c role=" + Passwords.OWNER);
            return source.getConnection();
        });
    }

    /** Returns when the last commit in this copy was made, by the clock of its primary. */
    public Instant lastCommit() {
        return superuser().first(LAST_COMMIT, row -> Instants.instant(row, 1)).orElseThrow();
    }

    /** If the present data is missing, uses that from before the last clone; returns whether it did. */
    public boolean takeBackOldData() throws IOException {
        return server.takeBackOldData();
    }

    /** Makes the server a primary that needs no standby, and gives all roles new passwords. Can be repeated. */
    public void promote() throws IOException {
        boolean isPromoted = superuser().autocommit(connection -> {
            Sql.run(connection, "ALTER SYSTEM RESET synchronous_standby_names");
            Sql.run(connection, "SELECT pg_reload_conf()");
            return Sql.first(connection, PROMOTE, row -> row.getBoolean(1)).orElse(false);
        });
        if (!isPromoted) {
            throw new IOException("its promotion has not ended");
        }
        Passwords next = Passwords.pending(folder);
        superuser().run(connection -> Passwords.apply(connection, Passwords.ALL_ROLES, next.all()));
        next.confirm();
        password = next.of(Passwords.SUPERUSER);
    }

    /** Stops the server, and unlocks the folder. */
    @Override
    public void close() {
        try (lock) {
            server.close();
        }
    }

    private boolean hasReplayed() {
        try {
            if (Passwords.isRefused(server.superuser(password))) {  // an earlier promotion was interrupted
                password = Passwords.pending(folder).of(Passwords.SUPERUSER);
            }
            return superuser().first("SELECT WHERE " + ReplicatedServer.HAS_REPLAYED_ALL, _ -> true).isPresent();
        } catch (SQLException | SqlFailure stillStarting) {
            return false;
        }
    }

    private Database superuser() {
        return new Database(server.superuser(password));
    }
}
