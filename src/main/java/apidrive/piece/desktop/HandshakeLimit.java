package apidrive.piece.desktop;

import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Limits the connections that are not yet authenticated, in total and for each address. At a limit it aborts the
 * oldest one: if it refused the newest, idle sockets would lock members out. Thread-safe.
 */
final class HandshakeLimit {
    static final int MAX_PER_ADDRESS = 16;
    private static final int MAX_TOTAL = 256;  // each has a thread
    private static final int MAX_PREFIX_BYTES = 8;  // an IPv6 /64 is one subscriber (RFC 6177)

    private final Map<Socket, Future<?>> tasks = new LinkedHashMap<>();  // the oldest first

    /** Counts the socket until {@link #release}. Aborting it also interrupts {@code task}, which frees its thread. */
    synchronized void add(Socket socket, Future<?> task) {
        byte[] prefix = prefix(socket.getInetAddress());
        List<Socket> ofAddress =
                tasks.keySet().stream().filter(one -> Arrays.equals(prefix(one.getInetAddress()), prefix)).toList();
        if (ofAddress.size() >= MAX_PER_ADDRESS) {
            abort(ofAddress.get(0));
        } else if (tasks.size() >= MAX_TOTAL) {
            abort(tasks.keySet().iterator().next());
        }
        tasks.put(socket, task);
    }

    synchronized void release(Socket socket) {
        tasks.remove(socket);
    }

    synchronized void abortAll() {
        tasks.keySet().forEach(DesktopConnection::abort);
    }

    private void abort(Socket socket) {
        DesktopConnection.abort(socket);
        tasks.remove(socket).cancel(true);
    }

    private static byte[] prefix(InetAddress address) {
        byte[] bytes = address.getAddress();
        return Arrays.copyOf(bytes, Math.min(bytes.length, MAX_PREFIX_BYTES));
    }
}
