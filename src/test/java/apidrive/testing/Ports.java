package apidrive.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

/** Gives the servers of tests unused ports of 127.0.0.1. */
public final class Ports {
    private static final int BACKLOG = 100;
    private static final List<Socket> RESERVED = Collections.synchronizedList(new ArrayList<>());

    private Ports() {
    }

    /**
     * Reserves a port for a server that needs its address before it starts, or across a restart. A socket that does
     * not listen stays bound to the port until the JVM exits. Linux then never assigns it as an ephemeral port, but a
     * server can still bind it explicitly with SO_REUSEADDR, any number of times (socket(7), ip(7)).
     */
    public static int next() {
        try {
            Socket socket = new Socket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            RESERVED.add(socket);
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts an HTTP server on an unused port. The caller stops it and its threads. */
    public static HttpServer serve(HttpHandler handler, Executor threads) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
            server.setExecutor(threads);
            server.createContext("/", handler);
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
