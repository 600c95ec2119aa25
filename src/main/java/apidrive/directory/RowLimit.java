package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.sql.Database;
import apidrive.directory.right.Caller;

/**
 * Refuses changes that add rows to a space whose rows have reached their limit. Thread-safe.
 *
 * <p>A node adds up the cost of its changes in memory, and reports it to the space's {@link RowUsage} in steps. So
 * about one write in fifty runs a statement here, and writers do not queue for one row. While a space is nearly full,
 * each change reports. So each node exceeds the limit by at most a few steps.
 *
 * <p>A full space still allows deletions, although they add rows to the log. Those that could be repeated without end
 * use a reserve, and stop at twice the limit.
 *
 * <p>The owner cannot delete the log. So links, recipients and limited credentials stop before the limit: otherwise
 * they could fill the log, and keep the owner from writing for 30 days. For the same reason, the link or recipient
 * with the most changes stops at a third of the limit, and leaves room for the others.
 */
final class RowLimit {
    private static final long STEP_BYTES = 64 * 1024;
    private static final double OTHERS_DELETE = 0.95;  // of the limit; deletions also add to the log

    private static final class Meter {
        private final AtomicLong unreported = new AtomicLong();
        private volatile Optional<RowUsage> reported = Optional.empty();

        /** Whether the last report left room for this caller, whether or not it is the owner. */
        boolean hasRoom(Caller caller) {
            return reported.filter(usage -> !usage.hasReached(RowUsage.OTHERS_ADD) && !usage.stops(caller))
                    .isPresent();
        }
    }

    /** What a transaction does. It runs again from the start if the transaction is retried. */
    interface Work<T> {
        T on(Connection connection, Charges charges) throws SQLException;
    }

    /** The charges of one transaction. Not thread-safe. */
    final class Charges {
        private final Map<Meter, Long> taken = new HashMap<>();

        /** Charges a change to its space. Call it last: it may lock a row until the commit. Throws QUOTA_EXCEEDED. */
        void add(Connection connection, Change change, String space, Action action) throws SQLException {
            change.rows().chargeDisk(action, change.caller());
            long bytes = change.rows().bytes();
            if (bytes == 0) {
                return;
            }
            Meter meter = meters.computeIfAbsent(space, name -> new Meter());
            boolean hasRoom = meter.hasRoom(change.caller());
            long earlier = meter.unreported.getAndUpdate(sum -> hasRoom && sum + bytes < STEP_BYTES ? sum + bytes : 0);
            if (hasRoom && earlier + bytes < STEP_BYTES) {
                return;
            }
            taken.merge(meter, earlier, Long::sum);
            RowUsage after = RowUsage.add(connection, space, earlier + bytes);
            meter.reported = Optional.of(after);
            // A small change may cross the limit. Otherwise a space would never be full, and refuse no upload early.
            require(connection, change, space, action, after.plus(-Math.min(bytes, STEP_BYTES)));
        }

        private void undo() {
            taken.forEach((meter, bytes) -> meter.unreported.addAndGet(bytes));
            taken.clear();
        }
    }

    private final Map<String, Meter> meters = new ConcurrentHashMap<>();

    /** Runs a transaction. If it is rolled back, so are its reports, and a later one reports their bytes again. */
    <T> T inTransaction(Database database, Work<T> work) {
        Charges charges = new Charges();
        try {
            return database.inTransaction(connection -> {
                charges.undo();  // of an earlier attempt
                return work.on(connection, charges);
            });
        } catch (RuntimeException e) {
            charges.undo();
            throw e;
        }
    }

    /** Whether the last report left no room for this caller, so that {@link Charges#add} may refuse its change. */
    boolean isNearlyFull(String space, Caller caller) {
        Meter meter = meters.get(space);
        return meter != null && meter.reported.isPresent() && !meter.hasRoom(caller);
    }

    /** Refuses an upload before its bytes arrive. Runs no statement unless the space was nearly full. */
    void requireRoom(Connection connection, String space, Caller caller) throws SQLException {
        Meter meter = meters.get(space);
        if (meter != null && !meter.hasRoom(caller)) {
            RowUsage.find(connection, space).plus(meter.unreported.get())
                    .requireOwnerFrom(RowUsage.OTHERS_ADD, connection, space, caller);
        }
    }

    private static void require(Connection connection, Change change, String space, Action action, RowUsage usage)
            throws SQLException {
        if (action == Action.REWIND) {
            return;  // a batch must not fail; it has checked the rows before
        }
        boolean isDeletion = action.isDeletion();
        usage.requireOwnerFrom(isDeletion ? OTHERS_DELETE : RowUsage.OTHERS_ADD, connection, space,
                change.caller());
        if (isDeletion && (!change.rows().needsReserve() || change.caller().isAdministrator())) {
            return;
        }
        if (usage.hasReached(isDeletion || action == Action.RESTORE ? RowUsage.WITH_RESERVE : 1)) {
            throw RowUsage.exceeded();
        }
    }
}
