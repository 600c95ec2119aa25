package apidrive.piece.desktop;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

import apidrive.common.job.Threads;
import apidrive.common.net.ClientNetwork;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.util.concurrent.RateLimiter;

/**
 * Limits the connections that are not yet authenticated, in total and for each address. At a limit it aborts the
 * oldest one: if it refused the newest, idle sockets would lock members out. Thread-safe.
 */
final class HandshakeLimit {
    static final int MAX_PER_ADDRESS = 16;
    private static final int MAX_TOTAL = 256;  // each has a thread
    private static final double TLS_PER_SECOND = 4;  // a key exchange can take a tenth of a second
    private static final Duration SLOW_TIME = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Map<Socket, Future<?>> tasks = new LinkedHashMap<>();  // the oldest first
    private final Cache<String, RateLimiter> slowedDown = Caffeine.newBuilder().expireAfterWrite(SLOW_TIME)
            .maximumSize(MAX_TOTAL).executor(Runnable::run).build();

    /** Counts the socket until {@link #release}. Aborting it also interrupts {@code task}, which frees its thread. */
    synchronized void add(Socket socket, Future<?> task) {
        String network = ClientNetwork.site(socket.getInetAddress());
        List<Socket> ofAddress = tasks.keySet().stream()
                .filter(one -> ClientNetwork.site(one.getInetAddress()).equals(network)).toList();
        if (ofAddress.size() >= MAX_PER_ADDRESS) {
            abort(ofAddress.get(0));
        } else if (tasks.size() >= MAX_TOTAL) {
            abort(tasks.keySet().iterator().next());
        }
        tasks.put(socket, task);
    }

    /**
     * Waits until TLS may begin; returns false after {@code maxWait} or an interrupt. An abort does not stop a key
     * exchange, so an address whose handshakes or connections fail may begin only a few each second.
     */
    boolean awaitTls(InetAddress address, Duration maxWait) {
        RateLimiter rate = slowedDown.getIfPresent(ClientNetwork.site(address));
        return rate == null || Threads.await(maxWait, POLL, rate::tryAcquire);
    }

    void noteFailure(InetAddress address) {
        slowedDown.asMap().compute(ClientNetwork.site(address),
                (network, rate) -> rate == null ? RateLimiter.create(TLS_PER_SECOND) : rate);
    }

    synchronized void release(Socket socket) {
        tasks.remove(socket);
    }

    synchronized void abortAll() {
        tasks.keySet().forEach(DesktopConnection::abort);
    }

    private void abort(Socket socket) {
        noteFailure(socket.getInetAddress());
        DesktopConnection.abort(socket);
        tasks.remove(socket).cancel(true);
    }
}
