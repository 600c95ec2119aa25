package apidrive.piece.desktop;

import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

import apidrive.common.net.ClientNetwork;

/**
 * Limits the connections that are not yet authenticated, in total and for each address. At a limit it aborts the
 * oldest one: if it refused the newest, idle sockets would lock members out. Thread-safe.
 */
final class HandshakeLimit {
    static final int MAX_PER_ADDRESS = 16;
    private static final int MAX_TOTAL = 256;  // each has a thread

    private final Map<Socket, Future<?>> tasks = new LinkedHashMap<>();  // the oldest first

    /** Counts the socket until {@link #release}. Aborting it also interrupts {@code task}, which frees its thread. */
    synchronized void add(Socket socket, Future<?> task) {
        String network = ClientNetwork.of(socket.getInetAddress());
        List<Socket> ofAddress =
                tasks.keySet().stream().filter(one -> ClientNetwork.of(one.getInetAddress()).equals(network)).toList();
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
}
