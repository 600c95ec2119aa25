package apidrive.failures;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.failures.PeerLinks.State;

/**
 * A TCP proxy that injects faults into peer calls to one node, which announces the proxy's address as its own. The
 * first request of a connection identifies the caller. A link's state may change while connections are open.
 */
final class PeerProxy implements AutoCloseable {
    private static final Pattern CALLER = Pattern.compile("(?i)\r\nApidrive-Node: *([^\r]*)\r\n");
    private static final byte[] HEAD_END = "\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1);
    private static final byte[] CHUNKED =
            "\r\nTransfer-Encoding: chunked\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1);
    private static final int MAX_HEAD_BYTES = 16_384;
    private static final int BUFFER = 65_536;
    private static final int FLIP_DISTANCE = 500;  // average bytes between bit flips: short answers may stay intact
    private static final Duration DELAY = Duration.ofMillis(250);  // in each direction
    private static final Duration BETWEEN_CHUNKS = Duration.ofMillis(5);  // an endless body flows at 13 MB/s

    private final int node;
    private final int port;
    private final PeerLinks links;
    private final ToIntFunction<String> numberOf;
    private final ServerSocket listener;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "peer-proxy");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Starts a proxy for {@code node}, which listens on the loopback {@code port}. {@code numberOf} maps a caller's
     * Apidrive-Node header to its node number.
     */
    PeerProxy(int node, int port, PeerLinks links, ToIntFunction<String> numberOf) throws IOException {
        this.node = node;
        this.port = port;
        this.links = links;
        this.numberOf = numberOf;
        this.listener = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
        links.onChange(() -> connections.forEach(Connection::onLinkChange));
        threads.execute(this::accept);
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        connections.forEach(Connection::close);
        threads.shutdownNow();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Connection connection = new Connection(listener.accept());
                connections.add(connection);
                threads.execute(connection::run);
            } catch (IOException _) {
                Thread.onSpinWait();  // the listener is closed, or the caller has disconnected
            }
        }
    }

    /** A connection from a caller, paired with a connection to the node. */
    private final class Connection {
        private final Socket caller;
        private final Random random = new Random();
        private volatile Socket callee;
        private volatile String id = "";
        private volatile boolean isCorrupted;

        private Connection(Socket caller) {
            this.caller = caller;
        }

        private void run() {
            try {
                caller.setTcpNoDelay(true);
                byte[] first = head(caller.getInputStream());
                Matcher header = CALLER.matcher(new String(first, StandardCharsets.ISO_8859_1));
                id = header.find() ? header.group(1).strip() : "";
                if (state() == State.CLOSED) {
                    close();
                    return;
                }
                callee = new Socket(InetAddress.getLoopbackAddress(), port);
                callee.setTcpNoDelay(true);
                threads.execute(() -> pump(this::forwardResponses));
                OutputStream out = callee.getOutputStream();
                forwardRequest(first, first.length, out);
                pump(() -> {
                    InputStream in = caller.getInputStream();
                    byte[] buffer = new byte[BUFFER];
                    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                        forwardRequest(buffer, read, out);
                    }
                });
            } catch (IOException | InterruptedException _) {
                close();  // the node is down, or the caller has gone
            }
        }

        private State state() {
            // Not cached: a new node's number is known only after its first calls.
            return links.between(numberOf.applyAsInt(id), node);
        }

        /** Closes the connection if its link is closed or its stream was corrupted, so that the caller reconnects. */
        private void onLinkChange() {
            if (isCorrupted || state() == State.CLOSED) {
                close();
            }
        }

        private void forwardRequest(byte[] bytes, int length, OutputStream out) throws IOException,
                InterruptedException {
            switch (state()) {
                case CUT -> isCorrupted = true;
                case SLOW -> {
                    Thread.sleep(DELAY.toMillis());
                    out.write(bytes, 0, length);
                }
                default -> out.write(bytes, 0, length);
            }
        }

        private void forwardResponses() throws IOException, InterruptedException {
            InputStream in = callee.getInputStream();
            OutputStream out = caller.getOutputStream();
            byte[] buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                switch (state()) {
                    case CUT, UNANSWERED -> isCorrupted = true;
                    case GARBLED -> {
                        isCorrupted = true;
                        garble(buffer, read);
                        out.write(buffer, 0, read);
                    }
                    case ENDLESS -> {
                        isCorrupted = true;
                        sendEndlessBody(Arrays.copyOf(buffer, read), out);
                    }
                    case SLOW -> {
                        Thread.sleep(DELAY.toMillis());
                        out.write(buffer, 0, read);
                    }
                    default -> out.write(buffer, 0, read);
                }
            }
        }

        /** Flips random bits, but not in the first response head, so that the caller accepts the body. */
        private void garble(byte[] bytes, int length) {
            int body = Math.max(0, bodyOffset(bytes, length));
            for (int at = body + random.nextInt(FLIP_DISTANCE); at < length;
                    at += 1 + random.nextInt(2 * FLIP_DISTANCE)) {
                bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            }
        }

        private void sendEndlessBody(byte[] firstBytes, OutputStream out) throws IOException, InterruptedException {
            int body = bodyOffset(firstBytes, firstBytes.length);
            if (body >= 0) {
                String head = new String(firstBytes, 0, body - HEAD_END.length, StandardCharsets.ISO_8859_1)
                        .replaceAll("(?i)\r\n(Content-Length|Transfer-Encoding):[^\r]*", "");
                out.write(head.getBytes(StandardCharsets.ISO_8859_1));
                out.write(CHUNKED);
            }
            byte[] garbage = new byte[BUFFER];
            random.nextBytes(garbage);
            while (state() == State.ENDLESS) {
                out.write((Integer.toHexString(BUFFER) + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
                out.write(garbage);
                out.write("\r\n".getBytes(StandardCharsets.ISO_8859_1));
                out.flush();
                Thread.sleep(BETWEEN_CHUNKS.toMillis());
            }
            close();
        }

        private void pump(Flow flow) {
            try {
                flow.run();
            } catch (IOException | InterruptedException _) {
                Thread.onSpinWait();  // one side has disconnected; the other is closed below
            }
            if (state() == State.CUT) {
                isCorrupted = true;  // a cut link does not deliver the close either
            } else {
                close();
            }
        }

        private void close() {
            connections.remove(this);
            try {
                caller.close();
                if (callee != null) {
                    callee.close();
                }
            } catch (IOException _) {
                Thread.onSpinWait();  // the socket is unusable anyway
            }
        }
    }

    private interface Flow {
        void run() throws IOException, InterruptedException;
    }

    /** Reads a request at least to the end of its head. */
    private static byte[] head(InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] buffer = new byte[MAX_HEAD_BYTES];
        while (bytes.size() < MAX_HEAD_BYTES) {
            int read = in.read(buffer);
            if (read < 0) {
                throw new IOException("incomplete request");
            }
            bytes.write(buffer, 0, read);
            if (bodyOffset(bytes.toByteArray(), bytes.size()) >= 0) {
                break;
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the offset of the body; -1 if the head is incomplete. */
    private static int bodyOffset(byte[] bytes, int length) {
        for (int at = 0; at <= length - HEAD_END.length; at++) {
            if (Arrays.equals(bytes, at, at + HEAD_END.length, HEAD_END, 0, HEAD_END.length)) {
                return at + HEAD_END.length;
            }
        }
        return -1;
    }
}
