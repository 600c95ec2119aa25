package apidrive.postgres.database;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;

import apidrive.common.config.NodeConfig;
import apidrive.common.job.Threads;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.directory.base.connection.DirectoryConnection;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

/** The connections to one database: that of a node, or that of the directory. Opening does not wait for it. */
public final class ConnectionPools implements AutoCloseable {
    /** Fits several chunks and their headers in one write. The default size wakes the server twice per chunk. */
    private static final String SEND_BUFFER_BYTES = "262144";
    private static final String DRIVER = "org.postgresql.Driver";
    private static final String OWNER_POOL = "apidrive-owner";
    private static final String HEARTBEAT_POOL = "apidrive-heartbeat";
    private static final int OWNER_CONNECTIONS = 2;
    private static final long CONNECTION_TIMEOUT_MILLIS = 5_000;  // then the request fails with 503
    private static final long HEARTBEAT_WAIT_MILLIS = 250;  // the pool's minimum; the primary may move meanwhile
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(90);  // longer than the statement timeout
    private static final Duration MAX_IDLE_WAIT = Duration.ofSeconds(2);
    private static final Duration IDLE_POLL = Duration.ofMillis(10);
    /** A slower statement is stuck on a lock or a failing disk, and its client has already received a 503. */
    private static final String STATEMENT_TIMEOUT = "SET statement_timeout = '60s'";
    /** The owner has no statement timeout, but all other statements would queue behind one that is blocked. */
    private static final String LOCK_TIMEOUT = "SET lock_timeout = '60s'";
    /** A node that is frozen in a transaction must not keep its locks in the directory. */
    private static final String IDLE_TIMEOUT = "SET idle_in_transaction_session_timeout = '10s'";
    /**
     * These warn of each connection that a failover ends, with a stack trace or with advice about maxLifetime. The
     * node logs an outage itself. The strong references preserve the levels.
     */
    private static final List<Logger> NOISY_LOGGERS = List.of(Logger.getLogger("com.zaxxer.hikari.pool.PoolBase"),
            Logger.getLogger("com.zaxxer.hikari.pool.ProxyConnection"));

    static {
        NOISY_LOGGERS.stream().filter(log -> log.getLevel() == null).forEach(log -> log.setLevel(Level.SEVERE));
    }

    private final Optional<NodeConfig.Jdbc> address;
    private final DataSource runner;
    private final DataSource heartbeat;
    private final Supplier<DataSource> owner;
    private final Set<DataSource> migrating = ConcurrentHashMap.newKeySet();

    private ConnectionPools(Optional<NodeConfig.Jdbc> address, DataSource runner, DataSource heartbeat,
            Supplier<DataSource> owner) {
        this.address = address;
        this.runner = runner;
        this.heartbeat = heartbeat;
        this.owner = owner;
    }

    static ConnectionPools ofNode(NodeConfig.Jdbc jdbc, int connections) {
        HikariConfig config = connections("apidrive", jdbc.url(), jdbc.runner(), connections);
        config.setConnectionInitSql(STATEMENT_TIMEOUT);
        config.addDataSourceProperty("socketTimeout", Long.toString(SOCKET_TIMEOUT.toSeconds()));
        DataSource runner = new HikariDataSource(config);
        return new ConnectionPools(Optional.of(jdbc), runner, runner, () -> new HikariDataSource(owners(jdbc)));
    }

    /** The pools of the container stay open when this is closed. */
    public static ConnectionPools ofContainer(DataSource runner, DataSource owner) {
        return new ConnectionPools(addressOf(runner), runner, runner, () -> owner);
    }

    static ConnectionPools ofDirectory(NodeConfig.Jdbc jdbc, int connections) {
        HikariConfig requests = directory("apidrive-directory", jdbc, connections, SOCKET_TIMEOUT);
        HikariConfig heartbeats = directory(HEARTBEAT_POOL, jdbc, 1, DirectoryConnection.LEASE);
        heartbeats.addDataSourceProperty("ApplicationName", HEARTBEAT_POOL);
        heartbeats.setConnectionTimeout(HEARTBEAT_WAIT_MILLIS);
        return new ConnectionPools(Optional.of(jdbc), new HikariDataSource(requests), new HikariDataSource(heartbeats),
                () -> new HikariDataSource(toPrimary(owners(jdbc))));
    }

    /** The URL and the roles; empty if the container does not tell them. */
    Optional<NodeConfig.Jdbc> address() {
        return address;
    }

    /** Connections of the role that the node runs as. */
    DataSource runner() {
        return runner;
    }

    /** For the directory, a connection that no request can occupy; otherwise the same as {@link #runner}. */
    DataSource heartbeat() {
        return heartbeat;
    }

    /** Runs {@code work} with connections of the role that owns the tables, and closes them afterwards. */
    <T> T asOwner(Function<DataSource, T> work) {
        DataSource source = owner.get();
        try {
            return work.apply(source);
        } finally {
            closeUnlessOfContainer(source);
        }
    }

    /**
     * See {@link Migrations#migrate}. It has no timeout, so {@link #close} aborts it: after a failover, the old
     * primary may never answer.
     */
    int migrate(Schema schema) {
        return asOwner(source -> {
            migrating.add(source);
            try {
                return Migrations.of(schema).migrate(source, heartbeat);
            } finally {
                migrating.remove(source);
            }
        });
    }

    /** Waits up to two seconds until no connection is in use; returns whether that happened. */
    boolean awaitIdle() {
        return Threads.await(MAX_IDLE_WAIT, IDLE_POLL,
                () -> pools().allMatch(pool -> pool.getHikariPoolMXBean().getActiveConnections() == 0));
    }

    @Override
    public void close() {
        pools().forEach(HikariDataSource::close);
        migrating.forEach(ConnectionPools::closeUnlessOfContainer);
    }

    private static void closeUnlessOfContainer(DataSource owners) {
        if (owners instanceof HikariDataSource pool && pool.getPoolName().equals(OWNER_POOL)) {
            pool.close();
        }
    }

    private Stream<HikariDataSource> pools() {
        return Stream.of(runner, heartbeat).distinct().filter(HikariDataSource.class::isInstance)
                .map(HikariDataSource.class::cast);
    }

    private static HikariConfig directory(String name, NodeConfig.Jdbc jdbc, int connections, Duration timeout) {
        HikariConfig config = toPrimary(connections(name, jdbc.url(), jdbc.runner(), connections));
        config.setConnectionInitSql(STATEMENT_TIMEOUT + "; " + IDLE_TIMEOUT);
        config.addDataSourceProperty("socketTimeout", Long.toString(timeout.toSeconds()));
        return config;
    }

    private static HikariConfig toPrimary(HikariConfig config) {
        config.addDataSourceProperty("targetServerType", "primary");
        config.addDataSourceProperty("connectTimeout", Long.toString(DirectoryConnection.LEASE.toSeconds()));
        return config;
    }

    private static HikariConfig owners(NodeConfig.Jdbc jdbc) {
        HikariConfig config = connections(OWNER_POOL, jdbc.url(), jdbc.owner(), OWNER_CONNECTIONS);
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

    /** JDBC has no call for this, but the pools of Tomcat and Jetty have these getters. */
    private static Optional<NodeConfig.Jdbc> addressOf(DataSource pool) {
        return property(pool, "Url", "JdbcUrl").flatMap(url -> property(pool, "Username", "User").flatMap(user ->
                property(pool, "Password").map(password -> new NodeConfig.Role(user, password)))
                .map(role -> new NodeConfig.Jdbc(url, role, role)));
    }

    private static Optional<String> property(DataSource pool, String... names) {
        for (String name : names) {
            try {
                return Optional.ofNullable((String) pool.getClass().getMethod("get" + name).invoke(pool));
            } catch (ReflectiveOperationException | ClassCastException _) {
                continue;
            }
        }
        return Optional.empty();
    }
}
