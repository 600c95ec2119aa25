package apidrive.app;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import apidrive.app.postgres.EmbeddedDatabase;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Schema;
import apidrive.directory.connection.DirectoryConnection;
import apidrive.directory.connection.DirectorySource;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection pools of a node. It uses the database in the settings, or else the container's {@code jdbc/apidrive}
 * (and {@code jdbc/apidrive-owner} for migrations), or else an embedded PostgreSQL. {@link #close} closes the pools
 * and the server that this class opened.
 */
final class NodeDatabase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDatabase.class);
    private static final String JNDI_RUNNER = "java:comp/env/jdbc/apidrive";
    private static final String JNDI_OWNER = "java:comp/env/jdbc/apidrive-owner";
    /** Fits several chunks and their headers in one write. The default size wakes the server twice per chunk. */
    private static final String SEND_BUFFER_BYTES = "262144";
    private static final String DRIVER = "org.postgresql.Driver";
    private static final String SERVER_TYPE = "targetServerType";
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(90);  // longer than the statement timeout
    private static final String OWNER_POOL = "apidrive-owner";
    private static final int OWNER_CONNECTIONS = 2;  // Flyway needs two
    private static final long CONNECTION_TIMEOUT_MILLIS = 5_000;  // then the request fails with 503
    private static final long RETRY_MILLIS = 500;
    /** A slower statement is stuck on a lock or a failing disk, and its client has already received a 503. */
    private static final String STATEMENT_TIMEOUT = "SET statement_timeout = '60s'";
    private static final String LOCK_TIMEOUT = "SET lock_timeout = '60s'";
    /** A node that is frozen in a transaction must not keep its locks in the directory. */
    private static final String IDLE_TIMEOUT = "SET idle_in_transaction_session_timeout = '10s'";

    private final Supplier<DataSource> owner;
    private final DataSource runner;
    private final Optional<EmbeddedDatabase> embedded;
    private final List<HikariDataSource> directoryPools = new ArrayList<>();

    /** {@code owner} opens connections of the role that runs migrations, which {@link #asOwner} closes again. */
    private NodeDatabase(Supplier<DataSource> owner, DataSource runner, Optional<EmbeddedDatabase> embedded) {
        this.owner = owner;
        this.runner = runner;
        this.embedded = embedded;
    }

    /**
     * Opens the database. Throws {@link IllegalStateException} with a message for the operator if it does not answer
     * within {@code timeout}.
     */
    static NodeDatabase open(NodeConfig config, Duration timeout) {
        NodeDatabase database = config.postgres().jdbc().map(jdbc -> external(jdbc, config.postgres().pool()))
                .or(NodeDatabase::ofContainer).orElseGet(() -> embedded(config));
        try {
            database.asOwner(owner -> database.await(owner, timeout));
        } catch (IllegalStateException e) {
            database.close();
            throw e;
        }
        return database;
    }

    /** Opens the database for a command. If a node is running in the data folder, uses its embedded PostgreSQL. */
    static NodeDatabase join(NodeConfig config) {
        if (config.postgres().jdbc().isEmpty() && !EmbeddedDatabase.exists(config.data())) {
            throw new IllegalStateException("There is no node in " + config.data() + ". Name its folder with --data. "
                    + "If the node uses an external PostgreSQL, for example in Tomcat, name that with --jdbc-url, "
                    + "--jdbc-user and --jdbc-password-file, and the node's address with --url.");
        }
        Optional<EmbeddedDatabase.Running> running = config.postgres().jdbc().isPresent() ? Optional.empty()
                : EmbeddedDatabase.ofRunningNode(config.data());
        return running.map(server -> {
            DataSource runner = pool("apidrive", server.jdbcUrl(),
                    new NodeConfig.Role(EmbeddedDatabase.RUNNER, server.password()), 1);
            return new NodeDatabase(() -> runner, runner, Optional.empty());
        }).orElseGet(() -> open(config, config.postgres().startTimeout()));
    }

    /** Runs {@code work} with connections of the role that runs migrations, and closes them afterwards. */
    <T> T asOwner(Function<DataSource, T> work) {
        DataSource source = owner.get();
        try {
            return work.apply(source);
        } finally {
            if (source instanceof HikariDataSource pool && pool.getPoolName().equals(OWNER_POOL)) {
                pool.close();
            }
        }
    }

    /** Migrates a schema in the node's own database; see {@link Schema#migrate}. */
    int migrate(Schema schema) {
        return asOwner(source -> schema.migrate(source, runner));
    }

    /** Connections of the role that the node runs as. */
    DataSource runner() {
        return runner;
    }

    /** Opens the pools for the directory, without waiting for its database. */
    DirectorySource openDirectory(NodeConfig.Directory config) {
        if (config.jdbc().isEmpty()) {
            return new DirectorySource(runner, Optional.empty(), false, () -> migrate(Schema.DIRECTORY));
        }
        NodeConfig.Jdbc jdbc = config.jdbc().get();
        LOG.info("directory {} as {}", jdbc.url().replaceAll("\\?.*", ""), jdbc.runner());
        DataSource pool = directoryPool("apidrive-directory", jdbc, config.pool(), SOCKET_TIMEOUT);
        DataSource heartbeat = directoryPool("apidrive-heartbeat", jdbc, 1, DirectoryConnection.LEASE);
        return new DirectorySource(pool, Optional.of(heartbeat), true, () -> {
            HikariConfig owners = ownerConnections(jdbc.url(), jdbc.owner());
            owners.addDataSourceProperty(SERVER_TYPE, "primary");
            try (HikariDataSource source = new HikariDataSource(owners)) {
                return Schema.DIRECTORY.migrate(source, heartbeat);
            }
        });
    }

    /** The disk of the embedded PostgreSQL; empty if the database is external. */
    Optional<Disk> disk() {
        return embedded.map(EmbeddedDatabase::disk);
    }

    @Override
    public void close() {
        directoryPools.forEach(HikariDataSource::close);
        if (runner instanceof HikariDataSource pool) {
            pool.close();
        }
        embedded.ifPresent(EmbeddedDatabase::close);
        deregisterDriver();
    }

    private static NodeDatabase external(NodeConfig.Jdbc jdbc, int connections) {
        LOG.info("database {} as {}", jdbc.url().replaceAll("\\?.*", ""), jdbc.runner());
        return new NodeDatabase(() -> ownerPool(jdbc.url(), jdbc.owner()),
                pool("apidrive", jdbc.url(), jdbc.runner(), connections), Optional.empty());
    }

    private static Optional<NodeDatabase> ofContainer() {
        return lookUp(JNDI_RUNNER).map(runner -> {
            LOG.info("database of the container: jdbc/apidrive");
            DataSource owner = lookUp(JNDI_OWNER).orElse(runner);
            return new NodeDatabase(() -> owner, runner, Optional.empty());
        });
    }

    private static NodeDatabase embedded(NodeConfig config) {
        EmbeddedDatabase server = EmbeddedDatabase.start(config.data());
        LOG.info("database embedded in {}", config.data());
        return new NodeDatabase(
                () -> ownerPool(server.jdbcUrl(), role(server, EmbeddedDatabase.OWNER)),
                pool("apidrive", server.jdbcUrl(), role(server, EmbeddedDatabase.RUNNER), config.postgres().pool()),
                Optional.of(server));
    }

    private static NodeConfig.Role role(EmbeddedDatabase server, String name) {
        return new NodeConfig.Role(name, server.password(name));
    }

    private static HikariDataSource pool(String name, String url, NodeConfig.Role role, int connections) {
        HikariConfig config = connections(name, url, role, connections);
        config.setConnectionInitSql(STATEMENT_TIMEOUT);
        config.addDataSourceProperty("socketTimeout", Long.toString(SOCKET_TIMEOUT.toSeconds()));
        return new HikariDataSource(config);
    }

    private HikariDataSource directoryPool(String name, NodeConfig.Jdbc jdbc, int connections, Duration timeout) {
        HikariConfig config = connections(name, jdbc.url(), jdbc.runner(), connections);
        config.setConnectionInitSql(STATEMENT_TIMEOUT + "; " + IDLE_TIMEOUT);
        config.addDataSourceProperty("socketTimeout", Long.toString(timeout.toSeconds()));
        config.addDataSourceProperty("connectTimeout", Long.toString(DirectoryConnection.LEASE.toSeconds()));
        config.addDataSourceProperty(SERVER_TYPE, "primary");
        HikariDataSource pool = new HikariDataSource(config);
        directoryPools.add(pool);
        return pool;
    }

    /**
     * Creates the pool for migrations. They have no statement timeout, but they do have a lock timeout, because all
     * other statements would queue behind a blocked migration.
     */
    private static HikariDataSource ownerPool(String url, NodeConfig.Role role) {
        return new HikariDataSource(ownerConnections(url, role));
    }

    private static HikariConfig ownerConnections(String url, NodeConfig.Role role) {
        HikariConfig config = connections(OWNER_POOL, url, role, OWNER_CONNECTIONS);
        config.setConnectionInitSql(LOCK_TIMEOUT);
        return config;
    }

    private static HikariConfig connections(String name, String url, NodeConfig.Role role, int connections) {
        HikariConfig config = new HikariConfig();
        config.setPoolName(name);
        config.setDriverClassName(DRIVER);
        config.setJdbcUrl(url);
        config.setUsername(role.name());
        config.setPassword(role.password());
        config.setMaximumPoolSize(connections);
        config.setMinimumIdle(Math.min(connections, 2));
        config.setConnectionTimeout(CONNECTION_TIMEOUT_MILLIS);
        config.setInitializationFailTimeout(-1);
        config.addDataSourceProperty("ApplicationName", "apidrive");
        config.addDataSourceProperty("prepareThreshold", "1");  // binary bytea from the second execution on
        config.addDataSourceProperty("maxSendBufferSize", SEND_BUFFER_BYTES);
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("logServerErrorDetail", "false");  // the details contain row values
        return config;
    }

    private static Optional<DataSource> lookUp(String name) {
        try {
            return Optional.of((DataSource) new InitialContext().lookup(name));
        } catch (NamingException e) {
            return Optional.empty();
        }
    }

    private Void await(DataSource owner, Duration timeout) {
        long begin = System.nanoTime();
        boolean isLogged = false;
        while (true) {
            try (Connection ofOwner = owner.getConnection(); Connection ofRunner = runner.getConnection()) {
                LOG.debug("database answers {} {}", ofOwner, ofRunner);
                return null;
            } catch (SQLException e) {
                String reason = e.getCause() == null ? e.getMessage() : e.getCause().getMessage();
                if (System.nanoTime() - begin > timeout.toNanos()) {
                    throw new IllegalStateException("The database did not answer within " + timeout + ": " + reason,
                            e);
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

    /** A registered driver would prevent the container from unloading this application's classes. */
    private static void deregisterDriver() {
        if (NodeDatabase.class.getClassLoader() == ClassLoader.getSystemClassLoader()) {
            return;
        }
        for (Driver driver : Collections.list(DriverManager.getDrivers())) {
            if (driver.getClass().getClassLoader() == NodeDatabase.class.getClassLoader()) {
                try {
                    DriverManager.deregisterDriver(driver);
                } catch (SQLException e) {
                    LOG.warn("could not deregister the JDBC driver", e);
                }
            }
        }
    }
}
