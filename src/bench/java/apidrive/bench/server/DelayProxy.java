package apidrive.bench.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

import apidrive.bench.client.Payload;

/** Forwards TCP connections to a port on loopback, and makes each round trip longer by delaying the requests. */
public final class DelayProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = Payload.MIB;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public DelayProxy(int target, Duration delay) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                threads.submit(() -> forward(client, server, delay));
                threads.submit(() -> forward(server, client, Duration.ZERO));
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }

    private static Void forward(Socket from, Socket to, Duration delay) throws IOException {
        try (from; to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (!delay.isZero()) {
                    LockSupport.parkNanos(delay.toNanos());
                    // The rest of a long request goes along; it would otherwise wait a second time.
                    count += in.readNBytes(buffer, count, Math.min(in.available(), buffer.length - count));
                }
                to.getOutputStream().write(buffer, 0, count);
            }
            return null;
        }
    }
}
