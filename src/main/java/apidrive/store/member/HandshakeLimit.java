package apidrive.store.member;

import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Limits the connections that are not yet authenticated, in total and for each address. Thread-safe. */
final class HandshakeLimit {
    static final int MAX_PER_ADDRESS = 16;
    private static final int MAX_TOTAL = 256;  // each has a thread
    private static final int MAX_PREFIX_BYTES = 8;  // an IPv6 /64 is one subscriber (RFC 6177)

    private final Map<Socket, byte[]> prefixes = new HashMap<>();

    /** Counts the socket until {@link #release}; returns false if a limit is reached. */
    synchronized boolean tryAcquire(Socket socket) {
        byte[] prefix = prefix(socket.getInetAddress());
        if (prefixes.size() >= MAX_TOTAL
                || prefixes.values().stream().filter(one -> Arrays.equals(one, prefix)).count() >= MAX_PER_ADDRESS) {
            return false;
        }
        prefixes.put(socket, prefix);
        return true;
    }

    synchronized void release(Socket socket) {
        prefixes.remove(socket);
    }

    synchronized void abortAll() {
        prefixes.keySet().forEach(MemberConnection::abort);
    }

    private static byte[] prefix(InetAddress address) {
        byte[] bytes = address.getAddress();
        return Arrays.copyOf(bytes, Math.min(bytes.length, MAX_PREFIX_BYTES));
    }
}
