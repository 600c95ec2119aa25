package apidrive.legacy.dtfc;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import apidrive.testing.Ports;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** Simulates an original dtfc server, which serves its files correctly or misbehaves on demand. */
final class OriginalServer implements AutoCloseable {
    private static final byte[] NOT_FOUND = "404 Not Found.\n".getBytes();

    /** How the server answers a download. */
    enum Behaviour {
        HONEST, OTHER_BYTES, ENDLESS, HUGE_LENGTH, SLOW, SILENT, DISCONNECTS, WRONG_RANGE, REDIRECTS, BROKEN
    }

    private record File(byte[] data, String name) {
    }

    private final HttpServer server;
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final Map<String, File> files = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Behaviour behaviour = Behaviour.HONEST;
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile String redirectBase;

    OriginalServer() {
        server = Ports.serve(this::answer, executor);
    }

    /** Stores a file and returns its hash. */
    String store(byte[] data, String name) {
        String hash = Sha512.of(data);
        files.put(hash, new File(data, name));
        return hash;
    }

    void behave(Behaviour other) {
        behaviour = other;
    }

    /** Redirects all downloads to the same path under this URL. */
    void redirect(String base) {
        redirectBase = base;
        behaviour = Behaviour.REDIRECTS;
    }

    /** Delays all answers until the latch opens. */
    void waitFor(CountDownLatch latch) {
        gate = latch;
    }

    /** Returns the requests so far: method, path, User-Agent, and Range if present. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Returns the URL as in a peer list, with a trailing slash. */
    String url() {
        return "http://127.0.0.1:" + port() + "/";
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                + exchange.getRequestHeaders().getFirst("User-Agent")
                + (range == null ? "" : " " + range));
        try (exchange) {
            await();
            String[] segments = exchange.getRequestURI().getPath().split("/");
            File file = segments.length < 3 ? null : files.get(segments[segments.length - 2]);
            if (file == null) {
                exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
                exchange.sendResponseHeaders(404, NOT_FOUND.length);
                exchange.getResponseBody().write(NOT_FOUND);
            } else {
                serve(exchange, file, range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", "")));
            }
        }
    }

    private void serve(HttpExchange exchange, File file, int from) throws IOException {
        byte[] data = file.data();
        exchange.getResponseHeaders().set("Content-Disposition", "attachment; filename=\"" + file.name() + "\"");
        exchange.getResponseHeaders().set("Accept-Ranges", "bytes");
        exchange.getResponseHeaders().set("Content-Type", "application/octet-stream");
        OutputStream out = exchange.getResponseBody();
        switch (behaviour) {
            case OTHER_BYTES -> {
                exchange.sendResponseHeaders(200, data.length);
                byte[] other = data.clone();
                other[data.length / 2] ^= 1;
                out.write(other);
            }
            case ENDLESS -> {
                exchange.sendResponseHeaders(200, 0);
                while (!Thread.currentThread().isInterrupted()) {
                    out.write(new byte[65_536]);
                }
            }
            case HUGE_LENGTH -> {
                exchange.sendResponseHeaders(200, Long.MAX_VALUE);
                while (!Thread.currentThread().isInterrupted()) {
                    out.write(new byte[65_536]);
                }
            }
            case SLOW -> {
                exchange.sendResponseHeaders(200, data.length);
                for (byte one : data) {
                    out.write(one);
                    out.flush();
                    pause();
                }
            }
            case SILENT -> {
                exchange.sendResponseHeaders(200, data.length);
                out.write(data, 0, 1);
                out.flush();
                hang();
            }
            case DISCONNECTS -> sendRange(exchange, data, from, Math.min(data.length, from + data.length / 3 + 1));
            case WRONG_RANGE -> {
                if (from == 0) {
                    sendRange(exchange, data, 0, data.length / 2);
                } else {
                    exchange.getResponseHeaders()
                            .set("Content-Range", "bytes 0-" + (data.length - 1) + "/" + data.length);
                    exchange.sendResponseHeaders(206, data.length);
                    out.write(data);
                }
            }
            case REDIRECTS -> {
                exchange.getResponseHeaders().set("Location", redirectBase + exchange.getRequestURI());
                exchange.sendResponseHeaders(301, -1);
            }
            case BROKEN -> exchange.sendResponseHeaders(500, -1);
            default -> sendRange(exchange, data, from, data.length);
        }
    }

    /** Announces all remaining bytes, but sends only those before {@code to}. */
    private static void sendRange(HttpExchange exchange, byte[] data, int from, int to) throws IOException {
        if (from > 0) {
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + from + "-" + (data.length - 1) + "/" + data.length);
        }
        exchange.sendResponseHeaders(from > 0 ? 206 : 200, data.length - from == 0 ? -1 : data.length - from);
        exchange.getResponseBody().write(data, from, to - from);
    }

    private void await() {
        try {
            gate.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void hang() throws IOException {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(50);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
