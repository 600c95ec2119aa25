package apidrive.app.jetty;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.config.NodeConfig;
import apidrive.common.gate.GateLimits;
import apidrive.common.job.JobRunner;
import apidrive.common.net.HeaderMemory;
import org.eclipse.jetty.ee10.webapp.WebAppContext;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Jetty server that deploys the WAR at the root context path, as a servlet container would. */
public final class JettyServer {
    private static final Logger LOG = LoggerFactory.getLogger(JettyServer.class);
    private static final int THREADS = 200;
    private static final int IDLE_THREADS = 8;
    private static final int THREAD_IDLE_MILLIS = 30_000;
    /** Applies only during a request. Longer than any pause in a transfer, which the node enforces itself. */
    private static final long REQUEST_IDLE_MILLIS = Duration.ofHours(25).toMillis();
    private static final int ACCEPT_QUEUE = 1024;  // if it is full, new connections are delayed by a second
    private static final int INPUT_BYTES = 72 * 1024;  // a request with a chunk fits into one read
    private static final int OUTPUT_BYTES = 96 * 1024;  // a response with a chunk fits into one write
    private static final int RESPONSE_HEADER_BYTES = 40 * 1024;  // an answer can repeat what a request sent
    private static final int BUFFER_STEP_BYTES = 4096;
    /**
     * Allows percent signs, backslashes, control characters, empty names, and square brackets without
     * percent-encoding. Also needs WEB-INF/jetty-ee10-web.xml.
     */
    private static final UriCompliance ANY_FILE_NAME = UriCompliance.from(
            "DEFAULT,AMBIGUOUS_PATH_ENCODING,AMBIGUOUS_PATH_SEPARATOR,AMBIGUOUS_EMPTY_SEGMENT,"
            + "SUSPICIOUS_PATH_CHARACTERS,ILLEGAL_PATH_CHARACTERS");
    private static final long STOP_MILLIS = 10_000;  // time for running requests to finish

    private final ConnectionMemory memory;
    private final Server server;
    private final WebAppContext webapp = new WebAppContext();
    private final ServerConnector connector;
    private final NodeConfig.Serve serve;
    private final Optional<TlsContext> tls;

    /**
     * Prepares a server on all ports of {@code config}. Unpacks the WAR below {@code folder}.
     *
     * @param jobs reloads the TLS certificate, if there is one
     */
    public JettyServer(Path war, Path folder, NodeConfig config, JobRunner jobs) throws IOException {
        this.server = new Server(new QueuedThreadPool(THREADS, IDLE_THREADS, THREAD_IDLE_MILLIS), null,
                new ArrayByteBufferPool(0, BUFFER_STEP_BYTES, OUTPUT_BYTES));  // the default pools only up to 64 KiB
        this.serve = config.serve();
        this.tls = serve.tls().map(files -> TlsContext.start(files, config.url(), jobs));
        this.memory = ConnectionMemory.ofProcess(GateLimits.of(config), tls.isPresent());
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setHeaderCacheCaseSensitive(true);  // otherwise Jetty changes the case of values that S3 clients sign
        http.setHeaderCacheSize(0);  // the cache takes 100 KB for each connection
        http.setIdleTimeout(REQUEST_IDLE_MILLIS);
        http.setOutputBufferSize(OUTPUT_BYTES);
        http.setRequestHeaderSize(HeaderMemory.MAX_CHARACTERS);
        http.setMaxResponseHeaderSize(RESPONSE_HEADER_BYTES);
        http.setUriCompliance(ANY_FILE_NAME);
        if (tls.isPresent()) {  // any Host is allowed: health checks use an address that no certificate names
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        this.connector = addConnector(serve.port(), http);
        config.protocols().ports().keySet().forEach(other -> addConnector(other, http));
        webapp.setContextPath("/");
        webapp.setWar(war.toString());
        webapp.setTempDirectory(Files.createDirectory(folder.resolve("webapp")).toFile());
        webapp.setThrowUnavailableOnStartupException(true);
        webapp.setInitParameter("apidrive.fail-fast", "true");  // see NodeListener.FAIL_FAST
        webapp.setErrorHandler(new ErrorPage());
        server.setErrorHandler(new ErrorPage());
        server.setHandler(new GracefulHandler(webapp));
        server.setStopTimeout(STOP_MILLIS);
        serve.accessLog().ifPresent(file -> server.setRequestLog(new AccessLog(file)));
    }

    private ServerConnector addConnector(int port, HttpConfiguration http) {
        HttpConnectionFactory connections = new HttpConnectionFactory(http) {
            @Override
            public Connection newConnection(Connector accepting, EndPoint endPoint) {
                CountedConnection connection = new CountedConnection(http, accepting, endPoint, memory);
                connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
                return configure(connection, accepting, endPoint);
            }
        };
        connections.setInputBufferSize(INPUT_BYTES);
        ServerConnector added = tls.isEmpty() ? new ServerConnector(server, connections)
                : new ServerConnector(server, tls.get().connections(), connections);
        added.setHost(serve.host());
        added.setPort(port);
        added.setAcceptQueueSize(ACCEPT_QUEUE);
        server.addConnector(added);
        return added;
    }

    /** Starts the server and waits until it serves; throws if the node cannot start. */
    public void start() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "apidrive-stop"));
        try {
            server.start();
        } catch (Exception e) {
            stop();
            throw e;
        }
    }

    /** Returns the URL of the main port, with a slash at the end. */
    public URI url() {
        return URI.create(serve.scheme() + "://" + HostPort.normalizeHost(serve.host()) + ":"
                + connector.getLocalPort() + "/");
    }

    /** Waits until the server has stopped. */
    public void join() throws InterruptedException {
        server.join();
    }

    private void stop() {
        webapp.setAttribute("apidrive.stopping", true);  // see Shutdown.ATTRIBUTE
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("server did not stop cleanly", e);
        }
    }
}
