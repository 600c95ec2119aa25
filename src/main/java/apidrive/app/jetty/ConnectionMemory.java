package apidrive.app.jetty;

import static apidrive.common.net.HeaderMemory.CONNECTION_BYTES;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.gate.GateLimits;
import com.sun.management.UnixOperatingSystemMXBean;

/**
 * Limits the memory of open connections, and so their number. Over the limit, the address that has the most loses the
 * connections that have been silent longest. Refusing new connections instead would let one client lock out all
 * others. But a connection of that address with a large header loses itself: closing others takes time, in which a
 * burst of such headers would fill the heap. Thread-safe.
 */
final class ConnectionMemory {
    private static final int LARGE_BYTES = 2 * CONNECTION_BYTES;  // more than a usual upload adds
    private static final int EVICTED_SHARE = 16;  // one at a time, each new connection would search all others

    /** An open connection. */
    interface Connection {
        /** Equal for all connections from one IPv4 address or IPv6 /56. */
        String address();

        /** The time since the last byte in either direction. */
        long silentMillis();

        /** Stops parsing, and closes the connection without blocking. */
        void evict();
    }

    private static final class Share {
        private final Map<Connection, Long> connections = new HashMap<>();
        private long bytes;
    }

    private final long maxBytes;
    private final int connectionBytes;
    private final Map<String, Share> shares = new HashMap<>();
    private long usedBytes;

    /** Each connection counts {@code connectionBytes} from its start. */
    ConnectionMemory(long maxBytes, int connectionBytes) {
        this.maxBytes = maxBytes;
        this.connectionBytes = connectionBytes;
    }

    /** Offers its part of the heap, and at most three quarters of the files that the process may open. */
    static ConnectionMemory ofProcess(GateLimits limits, boolean hasTls) {
        int each = CONNECTION_BYTES + (hasTls ? TlsConnection.HEAP_BYTES : 0);
        return new ConnectionMemory(Math.min(limits.connectionBytes(), maxOpenFiles() * 3 / 4 * each), each);
    }

    /** Counts a new connection; may evict any connection, also this one. */
    void add(Connection connection) {
        synchronized (this) {
            shares.computeIfAbsent(connection.address(), _ -> new Share()).connections.put(connection, 0L);
        }
        grow(connection, connectionBytes);
    }

    /** Counts more bytes for a connection, unless it has been removed; may evict like {@link #add}. */
    void grow(Connection connection, long bytes) {
        growAndChooseExcess(connection, bytes).forEach(Connection::evict);
    }

    /** Frees the bytes of a connection; does nothing the second time. */
    synchronized void remove(Connection connection) {
        Share share = shares.get(connection.address());
        Long bytes = share == null ? null : share.connections.remove(connection);
        if (bytes != null) {
            share.bytes -= bytes;
            usedBytes -= bytes;
            if (share.connections.isEmpty()) {
                shares.remove(connection.address());
            }
        }
    }

    private synchronized List<Connection> growAndChooseExcess(Connection connection, long bytes) {
        Share share = shares.get(connection.address());
        if (share != null && share.connections.computeIfPresent(connection, (same, own) -> own + bytes) != null) {
            share.bytes += bytes;
            usedBytes += bytes;
        }
        List<Connection> excess = new ArrayList<>();
        while (usedBytes > maxBytes) {
            Share largest = Collections.max(shares.values(), Comparator.comparingLong(each -> each.bytes));
            List<Connection> chosen = largest.connections.getOrDefault(connection, 0L) > connectionBytes + LARGE_BYTES
                    ? List.of(connection) : mostSilent(largest);
            chosen.forEach(this::remove);
            excess.addAll(chosen);
        }
        return excess;
    }

    private static List<Connection> mostSilent(Share share) {
        return share.connections.keySet().stream()
                .map(each -> Map.entry(each, -each.silentMillis())).sorted(Map.Entry.comparingByValue())
                .limit(1 + share.connections.size() / EVICTED_SHARE).map(Map.Entry::getKey).toList();
    }

    /** Returns how many files and sockets the process may have open. */
    private static long maxOpenFiles() {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount() : 0;
        return files > 0 ? Math.min(files, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }
}
