package apidrive.api.pages.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.job.Threads;

/** A TCP proxy to a real node. A test can throttle it and break its connections. */
public final class TcpProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 * 1024;
    /** By default, Linux buffers 4 MB for a busy node. They would count as sent, and be lost at a break. */
    private static final int SEND_BUFFER_BYTES = 64 * 1024;
    private static final int MAX_HEAD_BYTES = 2 * 1024;  // of a request without a body
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong sent = new AtomicLong();
    private final ServerSocket listener;
    private final URI node;
    private volatile long bytesPerSecond = Long.MAX_VALUE;
    private volatile long maxSent = Long.MAX_VALUE;
    private volatile int lag;

    public TcpProxy(URI node) {
        this.node = node;
        try {
            listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::listen);
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort() + path);
    }

    /** Limits the rate of traffic to the node. */
    public void throttle(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Keeps uploads from ending: once {@link #sent} has reached this number, only small requests pass. */
    public void holdUploadsAt(long bytes) {
        maxSent = bytes;
    }

    public void releaseUploads() {
        maxSent = Long.MAX_VALUE;
    }

    /** Delays closing the connection to the node after the browser has disconnected. */
    public void lag(int milliseconds) {
        lag = milliseconds;
    }

    /** Breaks all connections; new ones are accepted. */
    public void disconnect() {
        open.forEach(TcpProxy::closeSocket);
    }

    /** Bytes that went to the node so far. */
    public long sent() {
        return sent.get();
    }

    @Override
    public void close() {
        releaseUploads();
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disconnect();
        threads.shutdownNow();
    }

    private void listen() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                open.add(client);
                threads.execute(() -> connect(client));
            } catch (IOException _) {
                disconnect();
            }
        }
    }

    private void connect(Socket client) {
        try {
            Socket upstream = new Socket(node.getHost(), node.getPort());
            open.add(upstream);
            upstream.setSendBufferSize(SEND_BUFFER_BYTES);
            threads.execute(() -> forward(upstream, client, false));
            forward(client, upstream, true);
        } catch (IOException _) {
            closeSocket(client);  // the node is down
        }
    }

    private void forward(Socket from, Socket to, boolean isToNode) {
        try {
            copy(from.getInputStream(), to.getOutputStream(), isToNode);
        } catch (IOException _) {
            // one side has disconnected; the finally block closes the other
        } finally {
            Threads.sleep(Duration.ofMillis(isToNode ? lag : 0));
            disconnect(from, to);
            open.remove(from);
            open.remove(to);
        }
    }

    private void copy(InputStream in, OutputStream out, boolean isToNode) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            while (isToNode && read > MAX_HEAD_BYTES && sent.get() >= maxSent) {
                Threads.sleep(POLL_INTERVAL);
            }
            out.write(buffer, 0, read);
            if (isToNode) {
                sent.addAndGet(read);
                Threads.sleep(Duration.ofMillis(read * 1_000L / bytesPerSecond));
            }
        }
    }

    private static void disconnect(Socket... sockets) {
        for (Socket socket : sockets) {
            closeSocket(socket);
        }
    }

    private static void closeSocket(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
