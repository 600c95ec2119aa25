package apidrive.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import apidrive.app.jetty.ErrorPage;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Settings;
import apidrive.common.config.Timings;
import apidrive.common.job.Activity;
import apidrive.common.job.JobRunner;
import apidrive.directory.base.secret.Secret;
import apidrive.http.route.Protocol;
import apidrive.testing.Ports;
import apidrive.testing.TestDatabase;
import org.eclipse.jetty.ee10.servlet.DefaultServlet;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/**
 * A whole node in this JVM: real HTTP on loopback, real PostgreSQL, least-privileged role. A node with the setting
 * {@code data} handles its keys like a real one. All others share {@link #MASTER_KEY_FILE}, and their network is open
 * unless a setting needs a closed one.
 */
public final class TestNode implements AutoCloseable {
    /** Has the data folders of this JVM's nodes. Other JVMs and earlier runs use the same names for databases. */
    private static final Path DATA = Path.of("target", "test-nodes", UUID.randomUUID().toString());

    public static final Path MASTER_KEY_FILE = keyFile("master.key");
    /** The key of closed networks whose settings name none. */
    public static final Path NETWORK_KEY_FILE = keyFile("network.key");

    private final TestDatabase database;
    private final boolean ownsDatabase;
    private final Map<String, String> settings;
    private final Server server;
    private final NodeListener listener;
    private final Map<String, LongAdder> requests = new ConcurrentHashMap<>();

    /** Starts a node with its own database and default settings. */
    public static TestNode start() {
        return start(Map.of());
    }

    /**
     * Starts a node with its own database and settings such as {@code Map.of("slots", "10")}. It listens on a free
     * port unless {@code port} is set. With {@code allow-private-peers}, it announces its real URL. Keys such as
     * {@code gossip-period} are no settings, but replace one of the {@link Timings}.
     */
    public static TestNode start(Map<String, String> settings) {
        return new TestNode(settings.containsKey("lifetime") ? TestDatabase.migrated() : TestDatabase.withPartitions(),
                true,
                settings, true);
    }

    /** Starts a node with its own {@link TestDatabase#durable} database, so that the admin page can be "healthy". */
    public static TestNode startDurable(Map<String, String> settings) {
        return new TestNode(TestDatabase.durable(), true, settings, true);
    }

    /** Starts a node with its own database, whose clock {@link #advanceClock} moves. */
    public static TestNode startWithMovableClock(Map<String, String> settings) {
        return new TestNode(TestDatabase.withPartitions().withMovableClock(), true, settings, true);
    }

    /** Starts a node on a database that other nodes may share. Closing the node does not drop it. */
    public static TestNode start(TestDatabase database, Map<String, String> settings) {
        return new TestNode(database, false, settings, true);
    }

    /** Deploys a node like a shared container does: returns even if the node has not started yet, or cannot. */
    static TestNode startLater(TestDatabase database) {
        return new TestNode(database, false, Map.of(), false);
    }

    private TestNode(TestDatabase database, boolean ownsDatabase, Map<String, String> settings, boolean isFailFast) {
        this.database = database;
        this.ownsDatabase = ownsDatabase;
        this.settings = Map.copyOf(settings);
        Map<String, String> environment = new HashMap<>();
        environment.put("APIDRIVE_DATA", DATA.resolve(database.name()).toString());
        if (!settings.containsKey("data")) {
            environment.putAll(keySettings(settings));
        }
        environment.put("APIDRIVE_JDBC_URL", database.jdbcUrl());
        environment.put("APIDRIVE_JDBC_USER", TestDatabase.RUNNER);
        environment.put("APIDRIVE_JDBC_OWNER", TestDatabase.OWNER);
        environment.put("APIDRIVE_RESTORE_WINDOW", "PT0S");
        environment.put("APIDRIVE_ANONYMOUS_SHARE", "unlimited");  // many tests fill a node without signing in
        server = new Server();
        int port = settings.containsKey("port") ? Integer.parseInt(settings.get("port")) : Ports.next();
        addConnector(port);
        if (settings.containsKey("allow-private-peers")) {
            environment.put("APIDRIVE_URL", "http://127.0.0.1:" + port);
        }
        Map<String, String> remaining = new HashMap<>(settings);
        Timings timings = removeTimings(remaining);
        remaining.forEach((key, value) -> environment.put(  // a key in upper case is the name of a variable
                key.matches("[A-Z_]+") ? key : "APIDRIVE_" + key.toUpperCase().replace('-', '_'), value));
        NodeConfig config = ConfigReader.read(Settings.of(new Properties(), environment), timings);
        config.protocols().ports().keySet().forEach(this::addConnector);

        ServletContextHandler context = new ServletContextHandler();
        context.setContextPath("/");
        context.getServletHandler().setDecodeAmbiguousURIs(true);
        context.setBaseResourceAsPath(Path.of("webapp").toAbsolutePath());
        context.setInitParameter(NodeListener.FAIL_FAST, Boolean.toString(isFailFast));
        listener = new NodeListener(() -> config, Duration.ofSeconds(1));
        context.addEventListener(listener);
        context.addServlet(DefaultServlet.class, "/");
        server.setHandler(new BrowserCaching(context));
        server.setErrorHandler(new ErrorPage());
        server.setRequestLog((request, response) ->
                requests.computeIfAbsent(request.getHttpURI().getPath(), _ -> new LongAdder())
                .increment());
        try {
            server.start();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static Timings removeTimings(Map<String, String> settings) {
        BiFunction<String, Duration, Duration> remove = (key, usual) ->
                settings.containsKey(key) ? Duration.parse(settings.remove(key)) : usual;
        return new Timings(remove.apply("gossip-period", Timings.DEFAULT.gossipPeriod()),
                remove.apply("rate-period", Timings.DEFAULT.ratePeriod()),
                remove.apply("transfer-pause", Timings.DEFAULT.transferPause()),
                remove.apply("transfer-wait", Timings.DEFAULT.transferWait()),
                remove.apply("min-job-wait", Timings.DEFAULT.minJobWait()));
    }

    private static Map<String, String> keySettings(Map<String, String> settings) {
        boolean isClosed = settings.containsKey("network-key-file") || settings.containsKey("directory-jdbc-url")
                || "none".equals(settings.get("public-access")) || "false".equals(settings.get("open-network"));
        return Map.of("APIDRIVE_MASTER_KEY_FILE", MASTER_KEY_FILE.toString(),
                "APIDRIVE_NETWORK_KEY_FILE", isClosed ? NETWORK_KEY_FILE.toString() : "",
                "APIDRIVE_OPEN_NETWORK", Boolean.toString(!isClosed));
    }

    private static Path keyFile(String name) {
        Path file = Path.of("target", "test-nodes", name).toAbsolutePath();
        try {
            SecretFile.create(file, List.of(Secret.random()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }

    private void addConnector(int port) {
        HttpConfiguration http = new HttpConfiguration();
        http.setRequestHeaderSize(32 * 1024);
        http.setMaxResponseHeaderSize(40 * 1024);
        http.setUriCompliance(UriCompliance.from(
                "DEFAULT,AMBIGUOUS_PATH_ENCODING,AMBIGUOUS_PATH_SEPARATOR,AMBIGUOUS_EMPTY_SEGMENT,"
                + "SUSPICIOUS_PATH_CHARACTERS,ILLEGAL_PATH_CHARACTERS"));
        ServerConnector connector = new ServerConnector(server, new HttpConnectionFactory(http));
        connector.setHost("127.0.0.1");
        connector.setPort(port);
        connector.setAcceptQueueSize(1024);
        server.addConnector(connector);
    }

    /** The node's address without a trailing slash; {@code path} begins with one. */
    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + ((ServerConnector) server.getConnectors()[0]).getLocalPort() + path);
    }

    /** Returns the servlets and protocols, and the resources and providers of the JAX-RS application. */
    public List<Object> resources() {
        Node node = listener.node();
        return Stream.of(node.handlers(), node.protocols(), node.resources()).<Object>flatMap(Collection::stream)
                .toList();
    }

    /** Returns the protocols besides the native API. */
    public List<Protocol> protocols() {
        return listener.node().protocols();
    }

    /** Returns the number of requests for this path that the node has answered. */
    public long requests(String path) {
        return requests.getOrDefault(path, new LongAdder()).sum();
    }

    /** Returns the time on the node's clock. */
    public Instant now() {
        return listener.node().clock().instant();
    }

    /** Lets time pass for the node and its SQL statements. Leases do not age: their clock ignores jumps. */
    public void advanceClock(Duration by) {
        database.advanceClock(by);
        listener.node().clock().measure();
        activity().recordChange();  // sleeping jobs would have run in that time
    }

    Activity activity() {
        return listener.node().activity();
    }

    public JobRunner jobs() {
        return listener.node().jobs();
    }

    public TestDatabase database() {
        return database;
    }

    /** Returns the database that has this node's directory. */
    public TestDatabase directory() {
        return settings.containsKey("directory-jdbc-url") ? TestDatabase.at(settings.get("directory-jdbc-url"))
                : database;
    }

    /** Starts a further full node of this node's closed network, which shares its directory. */
    public TestNode startPeer(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(directory().directorySettings());
        all.putAll(Map.of("network-key-file", settings.get("network-key-file"), "join", uri("").toString(),
                "gossip-period", "PT0.5S", "allow-private-peers", "true"));
        all.putAll(more);
        return start(all);
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        if (ownsDatabase) {
            database.close();
        }
    }
}
