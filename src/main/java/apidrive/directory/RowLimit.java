package apidrive.directory;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Refuses changes that add rows to a space whose rows have reached their limit. Thread-safe.
 *
 * <p>A node adds up the cost of its changes in memory, and reports it to the space's {@link RowUsage} in steps. So
 * about one write in fifty runs a statement here, and writers do not queue for one row. While a space is full, each
 * change reports. So each node exceeds the limit by at most a few steps.
 *
 * <p>A full space still allows deletions, although they add rows to the log. Those that could be repeated without end
 * use a reserve, and stop at twice the limit.
 */
final class RowLimit {
    private static final long STEP_BYTES = 64 * 1024;
    private static final int WITH_RESERVE = 2;  // times the limit

    private static final class Meter {
        private final AtomicLong unreported = new AtomicLong();
        private volatile boolean hasRoom;  // as of the last report
    }

    private final Map<String, Meter> meters = new ConcurrentHashMap<>();

    /** Charges a change to its space. Call this last: it may lock a row until the commit. Throws QUOTA_EXCEEDED. */
    void charge(Change change, String space, Action action) throws SQLException {
        long bytes = change.rows().bytes();
        if (bytes == 0) {
            return;
        }
        Meter meter = meters.computeIfAbsent(space, name -> new Meter());
        boolean hasRoom = meter.hasRoom;
        long earlier = meter.unreported.getAndUpdate(sum -> hasRoom && sum + bytes < STEP_BYTES ? sum + bytes : 0);
        if (hasRoom && earlier + bytes < STEP_BYTES) {
            return;
        }
        RowUsage after = RowUsage.add(change.connection(), space, earlier + bytes);
        meter.hasRoom = !after.isFull();
        // A small change may cross the limit. Otherwise a space would never be full, and refuse no upload early.
        if (!isAllowed(change, action, after.bytes() - Math.min(bytes, STEP_BYTES), after.limit())) {
            meter.unreported.addAndGet(earlier);
            throw RowUsage.exceeded();
        }
    }

    private static boolean isAllowed(Change change, Action action, long bytes, long limit) {
        return switch (action) {
            case TRASH, DELETE, PURGE -> !change.rows().needsReserve() || change.caller().isAdministrator()
                    || bytes < WITH_RESERVE * limit;
            case RESTORE -> bytes < WITH_RESERVE * limit;
            default -> bytes < limit;
        };
    }
}
