package apidrive.app.launch;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import apidrive.common.batch.FairQueue;
import org.eclipse.jetty.ee10.webapp.WebAppContext;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Jetty server that deploys the WAR at the root context path, as a servlet container would. */
final class JettyServer {
    private static final Logger LOG = LoggerFactory.getLogger(JettyServer.class);
    private static final int THREADS = 200;
    private static final int IDLE_THREADS = 8;
    private static final int THREAD_IDLE_MILLIS = 30_000;
    /** Applies only during a request. Longer than any APIDRIVE_TRANSFER_PAUSE, which the node enforces itself. */
    private static final long REQUEST_IDLE_MILLIS = Duration.ofHours(25).toMillis();
    private static final int ACCEPT_QUEUE = 1024;  // if it is full, new connections are delayed by a second
    private static final int INPUT_BYTES = 72 * 1024;  // a request with a chunk fits into one read
    private static final int OUTPUT_BYTES = 96 * 1024;  // a response with a chunk fits into one write
    private static final int REQUEST_HEADER_BYTES = 32 * 1024;  // a long path and all metadata, percent-encoded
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

    private final ConnectionMemory memory = new ConnectionMemory();
    private final FairQueue newConnections = FairConnector.newQueue();
    private final Server server;
    private final WebAppContext webapp = new WebAppContext();
    private final ServerConnector connector;
    private final String host;

    /**
     * Prepares a server on {@code port} (0 for any free port) and {@code extraPorts}. Unpacks the WAR below
     * {@code folder}, and logs each request to {@code accessLog}.
     */
    JettyServer(Path war, Path folder, String host, int port, Set<Integer> extraPorts, Optional<Path> accessLog)
            throws IOException {
        this.server = new Server(new QueuedThreadPool(THREADS, IDLE_THREADS, THREAD_IDLE_MILLIS), null,
                new ArrayByteBufferPool(0, BUFFER_STEP_BYTES, OUTPUT_BYTES));  // the default pools only up to 64 KiB
        this.host = host;
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setHeaderCacheCaseSensitive(true);  // otherwise Jetty changes the case of values that S3 clients sign
        http.setHeaderCacheSize(0);  // the cache takes 100 KB for each connection
        http.setIdleTimeout(REQUEST_IDLE_MILLIS);
        http.setOutputBufferSize(OUTPUT_BYTES);
        http.setRequestHeaderSize(REQUEST_HEADER_BYTES);
        http.setMaxResponseHeaderSize(RESPONSE_HEADER_BYTES);
        http.setUriCompliance(ANY_FILE_NAME);
        this.connector = addConnector(port, http);
        extraPorts.forEach(other -> addConnector(other, http));
        webapp.setContextPath("/");
        webapp.setWar(war.toString());
        webapp.setTempDirectory(Files.createDirectory(folder.resolve("webapp")).toFile());
        webapp.setThrowUnavailableOnStartupException(true);
        webapp.setInitParameter("apidrive.fail-fast", "true");  // see NodeListener.FAIL_FAST
        server.setHandler(new GracefulHandler(webapp));
        server.setStopTimeout(STOP_MILLIS);
        accessLog.ifPresent(file -> server.setRequestLog(new AccessLog(file)));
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
        ServerConnector added = new FairConnector(server, connections, newConnections);
        added.setHost(host);
        added.setPort(port);
        added.setAcceptQueueSize(ACCEPT_QUEUE);
        server.addConnector(added);
        return added;
    }

    /** Starts the server and waits until it serves; throws if the node cannot start. */
    void start() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "apidrive-stop"));
        try {
            server.start();
        } catch (Exception e) {
            stop();
            throw e;
        }
    }

    URI url() {
        return URI.create("http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + connector.getLocalPort()
                + "/");
    }

    void join() throws InterruptedException {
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
