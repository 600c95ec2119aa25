package apidrive.app.postgres;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embedded PostgreSQL of the directory, in {@code DATA/directory}. It is a server of its own, so that a standby
 * carries no chunks. Only this machine can connect until {@link #expose} is called. Methods throw
 * {@link IllegalStateException} with a message for the operator. For one thread at a time.
 */
public final class EmbeddedDirectory implements AutoCloseable {
    /** The application name of the connections that commit heartbeats. */
    public static final String HEARTBEAT_CLIENT = "apidrive-heartbeat";
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDirectory.class);
    private static final int CONNECTIONS = 300;  // for about 25 full nodes with the default pool
    private static final List<String> ROLES = List.of(Passwords.OWNER, Passwords.RUNNER);
    private static final String END_SESSIONS = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
             WHERE usename = ANY (?) AND backend_start <= ? AND application_name LIKE ?""";
    private static final Duration SWITCH_TIME = Duration.ofSeconds(8);  // for all nodes to fetch the new passwords

    private final Path home;
    private final Path folder;
    private final Path exposedMark;
    private final Supplier<ServerPlan.Exposure> exposure;
    private Optional<EmbeddedDatabase> server = Optional.empty();  // empty unless this process has started it
    private int port;

    /** {@code home} is the node's folder. */
    public EmbeddedDirectory(Path home, Supplier<ServerPlan.Exposure> exposure) {
        this.home = home;
        this.folder = home.resolve("directory");
        this.exposedMark = folder.resolve("exposed");
        this.exposure = exposure;
    }

    /** Whether this machine has such a server, running or not. */
    public boolean exists() {
        return EmbeddedDatabase.exists(folder);
    }

    /** Starts the server unless this process has done so, and creates it if it does not exist. */
    public NodeConfig.Jdbc start() {
        if (server.isEmpty()) {
            start(isExposed() ? Optional.of(exposure.get()) : Optional.empty());
        }
        return localAddress();
    }

    /** Uses the server of the running node, or else starts it like {@link #start}, but for this machine only. */
    public NodeConfig.Jdbc attach() {
        if (server.isEmpty()) {
            EmbeddedDatabase.ofRunningNode(folder).ifPresentOrElse(running -> port = running.port(),
                    () -> start(Optional.empty()));
        }
        return localAddress();
    }

    public boolean isExposed() {
        return Files.exists(exposedMark);
    }

    /** Restarts the server so that other machines can connect, also after later starts. */
    public void expose() {
        Optional<ServerPlan.Exposure> reach = Optional.of(exposure.get());
        try {
            new ServerSetup(plan(reach)).choosePort();  // a port that is taken must not cost a restart at each call
            close();
            start(reach);
            SecretFile.create(exposedMark, List.of("Other nodes use this directory."));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the roles with their passwords, for the server as {@code host} and {@code parameters} reach it. */
    public NodeConfig.Jdbc address(String host, String parameters) {
        Passwords passwords = Passwords.load(folder);
        return new NodeConfig.Jdbc("jdbc:postgresql://" + host + ":" + port + "/" + EmbeddedDatabase.NAME + "?"
                + parameters, new NodeConfig.Role(Passwords.RUNNER, passwords.of(Passwords.RUNNER)),
                new NodeConfig.Role(Passwords.OWNER, passwords.of(Passwords.OWNER)));
    }

    /**
     * Gives both roles new passwords, and ends all sessions that used the old ones. Heartbeats go first: their nodes
     * then fetch the new passwords while their requests still run. Can be repeated after a crash.
     */
    public void replacePasswords() {
        Passwords passwords = Passwords.load(folder);
        PGSimpleDataSource superuser = new PGSimpleDataSource();
        superuser.setUrl(attach().url());
        superuser.setUser(ServerSetup.SUPERUSER);
        superuser.setPassword(passwords.of(ServerSetup.SUPERUSER));
        Database database = new Database(superuser);
        passwords.generate(ROLES);
        database.run(connection -> {
            for (String role : ROLES) {
                Sql.run(connection, "ALTER ROLE " + role + " PASSWORD '" + passwords.of(role) + "'");
            }
            passwords.save();
        });
        Instant changedAt = database.first("SELECT clock_timestamp()", row -> Instants.instant(row, 1)).orElseThrow();
        if (endSessions(database, changedAt, HEARTBEAT_CLIENT)) {
            Threads.sleep(SWITCH_TIME);
        }
        endSessions(database, changedAt, "%");
    }

    /** Stops the server and renames its folder; returns the new path. */
    public Path setAside() {
        close();
        try {
            return Files.move(folder, home.resolve("directory-replaced-" + System.currentTimeMillis()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server, and deletes it with all its data. */
    public void delete() {
        try (Stream<Path> files = Files.walk(setAside())) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server if this process has started it. */
    @Override
    public void close() {
        server.ifPresent(EmbeddedDatabase::close);
        server = Optional.empty();
    }

    private void start(Optional<ServerPlan.Exposure> reach) {
        server = Optional.of(EmbeddedDatabase.start(plan(reach)));
        port = server.get().port();
        LOG.info("directory embedded in {}{}", folder,
                reach.map(open -> ", and listens for other nodes on " + open.address() + ":" + port).orElse(""));
    }

    private ServerPlan plan(Optional<ServerPlan.Exposure> reach) {
        return new ServerPlan(home, folder, CONNECTIONS, reach);
    }

    private NodeConfig.Jdbc localAddress() {
        return address(ServerSetup.LOCAL_HOST, "sslmode=disable");
    }

    private static boolean endSessions(Database database, Instant openedUntil, String clients) {
        return !database.rows(END_SESSIONS, row -> true, ROLES.toArray(String[]::new), openedUntil, clients).isEmpty();
    }
}
