package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Disk;
import apidrive.common.sql.Sql;

/**
 * A PostgreSQL server that starts and stops with the node, and stores its data in the node's folder. Every
 * connection needs a password. Writes are as durable as on any PostgreSQL. It is restarted after a crash.
 */
public final class EmbeddedDatabase implements AutoCloseable {
    /** The database, and the roles that own its tables and run the node. */
    public static final String NAME = "apidrive";
    public static final String OWNER = Passwords.OWNER;
    public static final String RUNNER = Passwords.RUNNER;

    private static final int CONNECTIONS = 100;
    private static final String ROLE = "SELECT FROM pg_roles WHERE rolname = ?";
    private static final String DATABASE = "SELECT FROM pg_database WHERE datname = ?";

    private final Path folder;
    private final EmbeddedServer server;
    private final FolderLock lock;
    private final Disk disk;

    private EmbeddedDatabase(Path folder, EmbeddedServer server, FolderLock lock) {
        this.folder = folder;
        this.server = server;
        this.lock = lock;
        this.disk = server.disk(NAME);
    }

    /**
     * Starts the server whose data is in {@code folder}, and initializes it at the first start. Throws
     * {@link IllegalStateException} with a message for the operator if another node uses the folder or the server does
     * not start.
     */
    public static EmbeddedDatabase start(Path folder) {
        return start(folder, CONNECTIONS);
    }

    /** Starts the server whose data is in {@code folder}, with this connection limit. */
    public static EmbeddedDatabase start(Path folder, int connections) {
        return start(new ServerPlan(folder, folder, connections, Optional.empty()));
    }

    /** Starts a server as planned; throws like {@link #start(Path)}. */
    public static EmbeddedDatabase start(ServerPlan plan) {
        Path folder = plan.folder();
        DataFolder.requireOwnVersion(folder);
        DataFolder.requireOwnVersion(plan.home().resolve(ServerPlan.DIRECTORY));
        FolderLock lock = FolderLock.acquire(folder);
        try {
            EmbeddedDatabase database = new EmbeddedDatabase(folder,
                    EmbeddedServer.start(plan, Passwords.load(folder).of(Passwords.SUPERUSER)), lock);
            database.createRolesAndDatabase();
            return database;
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            lock.close();
            throw new IllegalStateException("The embedded PostgreSQL in " + folder + " did not start: "
                    + e.getMessage() + "." + advice(String.valueOf(e.getMessage())), e);
        }
    }

    /** The port of a running server, and the password of {@link #RUNNER}. */
    public record Running(int port, String password) {
        public String jdbcUrl() {
            return EmbeddedDatabase.jdbcUrl(port, NAME);
        }
    }

    /** Whether {@code folder} contains a database, even one that cannot start. */
    public static boolean exists(Path folder) {
        return DataFolder.exists(folder);
    }

    /** Returns the server of the node that is using {@code folder}, if any. Throws {@link IllegalStateException}. */
    public static Optional<Running> ofRunningNode(Path folder) {
        Path pidFile = ServerProcess.pidFile(folder);
        if (!Files.exists(pidFile) || !FolderLock.isHeld(folder)) {
            return Optional.empty();
        }
        try {
            int port = Integer.parseInt(Files.readAllLines(pidFile).get(ServerProcess.PORT_LINE).strip());
            return Optional.of(new Running(port, Passwords.load(folder).of(RUNNER)));
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException e) {
            throw new IllegalStateException("The embedded PostgreSQL in " + folder + " is still starting: " + e, e);
        }
    }

    /** The URL of the database, for the roles {@link #OWNER} and {@link #RUNNER}. */
    public String jdbcUrl() {
        return jdbcUrl(server.port(), NAME);
    }

    /** Creates the tenant's roles and database if they are missing, sets the passwords, and returns the JDBC URL. */
    public String provision(Tenant tenant) {
        try (Connection connection = server.connect();
             Statement statement = connection.createStatement()) {
            for (String role : List.of(tenant.owner(), tenant.runner())) {
                String command = Sql.exists(connection, ROLE, role) ? "ALTER" : "CREATE";
                String password = role.equals(tenant.owner()) ? tenant.ownerPassword() : tenant.runnerPassword();
                statement.execute(command + " ROLE " + role + " LOGIN PASSWORD '" + password + "'");
            }
            if (!Sql.exists(connection, DATABASE, tenant.name())) {
                statement.execute("CREATE DATABASE " + tenant.name() + " OWNER " + tenant.owner());
            }
            statement.execute("REVOKE ALL ON DATABASE " + tenant.name() + " FROM PUBLIC");
            statement.execute("GRANT CONNECT ON DATABASE " + tenant.name() + " TO " + tenant.runner());
        } catch (SQLException e) {
            throw new IllegalStateException("the database " + tenant.name() + " could not be created: "
                    + e.getMessage(), e);
        }
        return jdbcUrl(server.port(), tenant.name());
    }

    /** The process id of the server. */
    public long pid() {
        return server.pid();
    }

    public Disk disk() {
        return disk;
    }

    public int port() {
        return server.port();
    }

    public String password(String role) {
        return Passwords.load(folder).of(role);
    }

    /** Shuts the server down cleanly. */
    @Override
    public void close() {
        server.close();
        lock.close();
    }

    private static String jdbcUrl(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    private static String advice(String failure) {
        if (failure.contains("No space left")) {
            return " Free some space on its disk, but delete nothing in this folder.";
        }
        return failure.contains("as root") ? " As root it needs the command unshare and user namespaces: run as "
                + "another user, or " + Platform.USE_EXTERNAL + "." : "";
    }

    private void createRolesAndDatabase() {
        try (Connection connection = server.connect();
             Statement statement = connection.createStatement()) {
            for (String role : List.of(OWNER, RUNNER)) {
                if (!Sql.exists(connection, ROLE, role)) {
                    statement.execute("CREATE ROLE " + role + " LOGIN PASSWORD '" + password(role) + "'");
                }
            }
            if (!Sql.exists(connection, DATABASE, NAME)) {
                statement.execute("CREATE DATABASE " + NAME + " OWNER " + OWNER);
            }
        } catch (SQLException e) {
            close();
            throw new IllegalStateException("its roles could not be created: " + e.getMessage(), e);
        }
    }
}
