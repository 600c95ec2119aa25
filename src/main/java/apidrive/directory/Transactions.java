package apidrive.directory;

import static apidrive.common.sql.SqlFailure.LOCK_NOT_AVAILABLE;
import static apidrive.common.sql.SqlFailure.QUERY_CANCELED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.common.batch.RowWriter;
import apidrive.common.batch.WriteBudget;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.PathLookup.Request;
import apidrive.directory.history.Quota;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/**
 * Runs the transactions of the directory, with what each needs before and after its work: the lock of the space, the
 * time limit, and the checks of quota, rows and write rate. Thread-safe.
 */
public final class Transactions {
    /** The time limit of each statement of a {@link #transfer}: enough for several million files. */
    private static final Duration TRANSFER_STATEMENT = Duration.ofMinutes(10);

    /** What a transaction does that changes two spaces. */
    @FunctionalInterface
    public interface Transfer {
        void on(Change source, Change target) throws SQLException;
    }

    /** The limits of those who pay for stored bytes. Methods throw QUOTA_EXCEEDED if one has stored too much. */
    @FunctionalInterface
    public interface OwnerCheck {
        /** Runs last in each change of a public space. */
        void on(Change change, Action action) throws SQLException;

        /** Runs before the transaction in which a space gets files from another. May wait, and throw BUSY. */
        default void beforeTransferTo(String space, Owner client) {
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final Duration restoreWindow;
    private final RowLimit rowLimit = new RowLimit();
    private final DiskLimit diskLimit;
    private final Runnable beforeChange;
    private final OwnerCheck ownerCheck;
    private final WriteBudget writeBudget = new WriteBudget();
    private final SharedTransactions shared;

    Transactions(Database database, InstantSource clock, Duration restoreWindow, DiskLimit diskLimit,
            Runnable beforeChange, OwnerCheck ownerCheck) {
        this.database = database;
        this.clock = clock;
        this.restoreWindow = restoreWindow;
        this.diskLimit = diskLimit;
        this.beforeChange = beforeChange;
        this.ownerCheck = ownerCheck;
        this.shared = new SharedTransactions(database, clock, restoreWindow, rowLimit, diskLimit);
    }

    /** Refuses an upload before its bytes arrive, if the disk or the space has no room for its rows. */
    void requireRoom(Connection connection, String space, Caller caller) throws SQLException {
        diskLimit.require(Action.WRITE, caller);
        rowLimit.requireRoom(connection, space, caller);
    }

    <T> T change(Action action, FilePath path, Caller caller, Change.Work<T> work) {
        admit(writer(caller, path));
        return changeAlone(action, path, caller, List.of(), work);
    }

    <T> T changeFiles(Action action, List<FilePath> paths, Caller caller, Change.Work<T> work) {
        FilePath first = paths.get(0);
        admit(writer(caller, first));
        List<Request> requests = paths.stream().map(path -> new Request(path, caller)).toList();
        if (!first.isPublic() && !action.isExclusive(first) && !rowLimit.isNearlyFull(first.space(), caller)) {
            diskLimit.require(action, caller);
            SharedTransactions.Queued<T> queued = new SharedTransactions.Queued<>(action, requests, work);
            shared.run(first.space(), queued);
            if (queued.outcome().isPresent()) {
                writeBudget.add(writer(caller, first), queued.writtenBytes());
                return queued.outcome().get().get();
            }
        }
        return changeAlone(action, first, caller, requests, work);
    }

    void admitWrite(Caller caller, long bytes) {
        writeBudget.await(RowWriter.of(caller.owner()));
        diskLimit.add(caller, bytes);
        writeBudget.add(RowWriter.of(caller.owner()), bytes);
    }

    private void admit(RowWriter writer) {
        beforeChange.run();
        writeBudget.await(writer);
    }

    private static RowWriter writer(Caller caller, FilePath path) {
        return RowWriter.inSpace(caller.owner(), path.space());
    }

    /** A change that loses the race for a name again and again makes its last attempt with the exclusive lock. */
    private <T> T changeAlone(Action action, FilePath path, Caller caller, List<Request> early, Change.Work<T> work) {
        AtomicInteger attempts = new AtomicInteger();
        return inTransaction((connection, charges) -> {
            writeBudget.requireShortWait(writer(caller, path));
            diskLimit.require(action, caller);
            boolean isExclusive = attempts.incrementAndGet() >= Database.ATTEMPTS || action.isExclusive(path);
            try {
                SpaceLock.acquire(connection, action, path, caller.client(), isExclusive);
                ChangeTime time = ChangeTime.start(clock, restoreWindow);
                Change change = early.isEmpty() ? begin(connection, isExclusive, path, caller, time)
                        : begin(connection, isExclusive, early, time);
                T result = run(change, path, work);
                check(charges, change, path, action);
                return result;
            } catch (SQLException e) {
                if (LOCK_NOT_AVAILABLE.equals(e.getSQLState()) || QUERY_CANCELED.equals(e.getSQLState())) {
                    attempts.decrementAndGet();  // it has lost no race
                }
                throw e;
            }
        });
    }

    private <T> T run(Change change, FilePath path, Change.Work<T> work) throws SQLException {
        try {
            return countingWrites(List.of(change), path, open -> TimeLimit.run(open, TimeLimit.OF_REQUEST, same -> {
                T result = work.on(change);
                if (path.isFolder()) {  // object lock has a trigger for each file
                    TimeLimit.runDeferredTriggers(same);
                }
                return result;
            }));
        } finally {
            if (path.isPublic() && change.isExclusive() && !change.caller().isAdministrator()) {
                writeBudget.addLockTime(writer(change.caller(), path),
                        Duration.between(change.now(), clock.instant()));
            }
        }
    }

    /** Runs the work of one transaction, and counts its rows against the write budget, also if it fails. */
    private <T> T countingWrites(List<Change> changes, FilePath path, Database.Work<T> work) throws SQLException {
        RowWriter writer = writer(changes.get(0).caller(), path);
        try {
            return work.on(changes.get(0).connection());
        } catch (SQLException | RuntimeException e) {
            boolean isTimeout = e instanceof SQLException sql && QUERY_CANCELED.equals(sql.getSQLState());
            if (isTimeout && path.isFolder()) {  // a file times out only under load
                writeBudget.addTimeout(writer);
            }
            changes.forEach(change -> change.rows().chargeDiskForFailure(change.caller()));
            throw e;
        } finally {
            writeBudget.add(writer, changes.stream().mapToLong(change -> change.rows().writtenBytes()).sum());
        }
    }

    /** Runs checks that follow the work, and counts a refusal against the write budget. */
    private void countingRefusal(Change change, FilePath path, Database.Step checks) throws SQLException {
        try {
            checks.on(change.connection());
        } catch (ProblemException e) {
            writeBudget.addRefusal(writer(change.caller(), path), change.rows().bytes());
            change.rows().chargeDiskForFailure(change.caller());
            throw e;
        }
    }

    private void check(RowLimit.Charges charges, Change change, FilePath path, Action action) throws SQLException {
        countingRefusal(change, path, connection -> {
            change.require(action);
            if (path.isPublic()) {
                ownerCheck.on(change, action);
            }
            charge(charges, change, path, action);
        });
    }

    void transfer(FilePath from, FilePath to, Caller caller, Transfer work) {
        admit(writer(caller, from));
        database.inTransactionByIndex(connection -> {
            requireAccess(connection, from, to, caller);
            return null;
        });
        ownerCheck.beforeTransferTo(to.space(), caller.owner());
        TimeLimit.explainTimeout(() -> inTransaction((connection, charges) -> {
            writeBudget.requireShortWait(writer(caller, from));
            diskLimit.require(Action.MOVE, caller);
            SpaceLock.acquireBoth(connection, from.space(), to.space(), caller.client());
            ChangeTime time = ChangeTime.start(clock, restoreWindow);
            Change source = begin(connection, true, from, caller, time);
            Change target = begin(connection, true, to, caller, time);
            countingWrites(List.of(source, target), from, open -> TimeLimit.extend(open, TRANSFER_STATEMENT, same -> {
                work.on(source, target);
                return null;
            }));
            checkTransfer(charges, source, from, target, to);
            return null;
        }));
    }

    private void checkTransfer(RowLimit.Charges charges, Change source, FilePath from, Change target, FilePath to)
            throws SQLException {
        countingRefusal(target, from, connection -> {
            charge(charges, target, to, Action.MOVE);
            if (target.growth().stored() > 0) {
                Quota.requireReserve(connection, to.space());
            }
            charge(charges, source, from, Action.TRASH);
        });
    }

    private <T> T inTransaction(RowLimit.Work<T> work) {
        return LockedVersions.explainRefusal(() ->
                rowLimit.inTransaction(database, work));
    }

    /**
     * Without this, a stranger to one space could learn of its limits, and a mere reader could hold up its writers.
     * The work checks the exact rights under the locks.
     */
    private static void requireAccess(Connection connection, FilePath from, FilePath to, Caller caller)
            throws SQLException {
        Found source = PathLookup.require(connection, from, caller);
        Found target = PathLookup.find(connection, to, caller);
        if (!target.isVisible()) {
            target.require(Right.ADD);
        }
        for (Found side : List.of(source, target)) {
            if (!side.rights().has(Right.ADD)) {
                side.require(Right.CHANGE);
            }
        }
    }

    private Change begin(Connection connection, boolean isExclusive, FilePath path, Caller caller,
            ChangeTime time) throws SQLException {
        return new Change(Optional.of(connection), isExclusive, caller, time,
                EncryptionRule.check(connection, path, caller), List.of(), diskLimit);
    }

    private Change begin(Connection connection, boolean isExclusive, List<Request> early, ChangeTime time)
            throws SQLException {
        List<LockedPath> locked = List.copyOf(LockedPath.lock(connection, early, time.now()).values());
        return new Change(Optional.of(connection), isExclusive, early.get(0).caller(), time,
                locked.get(0).encryption(), locked, diskLimit);
    }

    private static void charge(RowLimit.Charges charges, Change change, FilePath path, Action action)
            throws SQLException {
        if (action == Action.REWIND) {
            Quota.addUnchecked(change.connection(), path.space(), change.growth());
        } else {
            Quota.add(change.connection(), path.space(), change.growth());
        }
        charges.add(change.connection(), change, path.space(), action);
    }
}
