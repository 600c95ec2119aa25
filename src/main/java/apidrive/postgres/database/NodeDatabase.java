package apidrive.postgres.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.postgres.embedded.DataFolder;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.postgres.embedded.EmbeddedDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases of a node. Its own is the one in the settings, or else the container's {@code jdbc/apidrive} (and
 * {@code jdbc/apidrive-owner} for migrations), or else an embedded PostgreSQL. {@link #close} closes the pools and the
 * servers that this class opened.
 */
public final class NodeDatabase implements AutoCloseable {
    /** How long a command waits for the database: enough for a PostgreSQL that starts at the same time. */
    public static final Duration START_WAIT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(NodeDatabase.class);
    private static final String JNDI_RUNNER = "java:comp/env/jdbc/apidrive";
    private static final String JNDI_OWNER = "java:comp/env/jdbc/apidrive-owner";
    private static final long RETRY_MILLIS = 500;
    private static final Duration ONE_ATTEMPT = Duration.ofSeconds(4);  // a pool gives up after five

    private final ConnectionPools pools;
    private final Optional<EmbeddedDatabase> embedded;
    private final DirectoryLocation directory;

    private NodeDatabase(ConnectionPools pools, Optional<EmbeddedDatabase> embedded, DirectoryLocation directory) {
        this.pools = pools;
        this.embedded = embedded;
        this.directory = directory;
    }

    /**
     * Opens the database for the node. Throws {@link IllegalStateException} with a message for the operator if it does
     * not answer within {@code timeout}.
     */
    public static NodeDatabase open(NodeConfig config, Duration timeout) {
        return open(config, timeout, false);
    }

    /** Opens the database for a command. If a node is running in the data folder, uses its embedded PostgreSQL. */
    public static NodeDatabase join(NodeConfig config) {
        if (config.postgres().jdbc().isEmpty() && !EmbeddedDatabase.exists(config.data())) {
            throw new IllegalStateException("There is no node in " + config.data() + ". Name its folder with --data. "
                    + "If the node uses an external PostgreSQL, for example in Tomcat, name that with --jdbc-url, "
                    + "--jdbc-user and --jdbc-password-file, and the node's address with --url.");
        }
        return joinOrCreate(config);
    }

    /** Opens the database like {@link #join}, and creates an embedded one if the data folder has none. */
    public static NodeDatabase joinOrCreate(NodeConfig config) {
        Optional<EmbeddedDatabase.Running> running = config.postgres().jdbc().isPresent() ? Optional.empty()
                : EmbeddedDatabase.ofRunningNode(config.data());
        return running.map(server -> {
            NodeConfig.Role role = new NodeConfig.Role(EmbeddedDatabase.RUNNER, server.password());
            ConnectionPools pools = ConnectionPools.ofNode(new NodeConfig.Jdbc(server.jdbcUrl(), role, role), 2);
            return new NodeDatabase(pools, Optional.empty(), new DirectoryLocation(config, pools, true, true));
        }).orElseGet(() -> open(config, START_WAIT, true));
    }

    /**
     * Migrates the external databases in the settings, without a node or its keys. Returns the names of their schemas.
     * Throws {@link IllegalStateException} with a message for the DBA.
     */
    public static List<String> migrateExternal(NodeConfig config) {
        Map<Schema, NodeConfig.Jdbc> places = new EnumMap<>(Schema.class);
        config.postgres().jdbc().ifPresent(jdbc -> places.put(Schema.NODE, jdbc));
        if (!config.directory().isEmbedded()) {
            config.directory().jdbc().or(config.postgres()::jdbc)
                    .ifPresent(jdbc -> places.put(Schema.DIRECTORY, jdbc));
        }
        places.forEach(NodeDatabase::connectAndMigrate);
        return places.keySet().stream().map(Schema::sqlName).toList();
    }

    private static void connectAndMigrate(Schema schema, NodeConfig.Jdbc jdbc) {
        try (ConnectionPools pools = schema == Schema.NODE ? ConnectionPools.ofNode(jdbc, 1)
                : ConnectionPools.ofDirectory(jdbc, 1)) {
            pools.asOwner(owner -> {
                await(owner, pools.runner(), ONE_ATTEMPT);
                return Migrations.of(schema).migrate(owner, pools.runner());
            });
        }
    }

    /** See {@link ConnectionPools#asOwner}. */
    public <T> T asOwner(Function<DataSource, T> work) {
        return pools.asOwner(work);
    }

    /** Migrates a schema in the node's own database; see {@link Migrations#migrate}. */
    public int migrate(Schema schema) {
        return pools.migrate(schema);
    }

    /** Connections of the role that the node runs as. */
    public DataSource runner() {
        return pools.runner();
    }

    public DirectoryLocation directory() {
        return directory;
    }

    /** The disk of the embedded PostgreSQL; empty if the database is external. */
    public Optional<Disk> disk() {
        return embedded.map(EmbeddedDatabase::disk);
    }

    @Override
    public void close() {
        directory.close();
        pools.close();
        embedded.ifPresent(EmbeddedDatabase::close);
    }

    private static NodeDatabase open(NodeConfig config, Duration timeout, boolean isCommand) {
        if (config.directory().isEmbedded()) {
            DataFolder.requireOwnVersion(EmbeddedDirectory.folder(config.data()));
        }
        NodeDatabase database = config.postgres().jdbc().map(jdbc -> external(jdbc, config.postgres().pool()))
                .or(NodeDatabase::ofContainer).map(pools -> new NodeDatabase(pools, Optional.empty(),
                        new DirectoryLocation(config, pools, config.directory().isEmbedded(), isCommand)))
                .orElseGet(() -> embedded(config, isCommand));
        try {
            database.asOwner(owner -> await(owner, database.runner(), timeout));
        } catch (IllegalStateException e) {
            database.close();
            throw e;
        }
        return database;
    }

    private static ConnectionPools external(NodeConfig.Jdbc jdbc, int connections) {
        LOG.info("database {} as {}", jdbc.url().replaceAll("\\?.*", ""), jdbc.runner());
        return ConnectionPools.ofNode(jdbc, connections);
    }

    private static Optional<ConnectionPools> ofContainer() {
        return lookUp(JNDI_RUNNER).map(runner -> {
            LOG.info("database of the container: jdbc/apidrive");
            return ConnectionPools.ofContainer(runner, lookUp(JNDI_OWNER).orElse(runner));
        });
    }

    private static NodeDatabase embedded(NodeConfig config, boolean isCommand) {
        EmbeddedDatabase server = EmbeddedDatabase.start(config.data());
        LOG.info("database embedded in {}", config.data());
        ConnectionPools pools = ConnectionPools.ofNode(new NodeConfig.Jdbc(server.jdbcUrl(),
                role(server, EmbeddedDatabase.RUNNER), role(server, EmbeddedDatabase.OWNER)),
                config.postgres().pool());
        return new NodeDatabase(pools, Optional.of(server), new DirectoryLocation(config, pools, true, isCommand));
    }

    private static NodeConfig.Role role(EmbeddedDatabase server, String name) {
        return new NodeConfig.Role(name, server.password(name));
    }

    @SuppressWarnings("BanJNDI")  // the names are those of the container's data sources
    private static Optional<DataSource> lookUp(String name) {
        try {
            return Optional.of((DataSource) new InitialContext().lookup(name));
        } catch (NamingException _) {
            return Optional.empty();
        }
    }

    private static Void await(DataSource owner, DataSource runner, Duration timeout) {
        long begin = System.nanoTime();
        boolean isLogged = false;
        while (true) {
            try (Connection ofOwner = owner.getConnection(); Connection ofRunner = runner.getConnection()) {
                LOG.debug("database answers {} {}", ofOwner, ofRunner);
                return null;
            } catch (SQLException e) {
                String reason = e.getCause() == null ? e.getMessage() : e.getCause().getMessage();
                if (System.nanoTime() - begin > timeout.toNanos()) {
                    throw new IllegalStateException("The database did not answer within " + timeout.toSeconds()
                            + " seconds: " + reason, e);
                }
                if (!isLogged && !Thread.currentThread().isInterrupted()) {
                    LOG.warn("The node waits for its database: {}", reason);
                    isLogged = true;
                }
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while waiting for the database", e);
        }
    }
}
