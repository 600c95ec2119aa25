package apidrive.directory.files.change;

import static apidrive.common.sql.SqlFailure.LOCK_NOT_AVAILABLE;
import static apidrive.common.sql.SqlFailure.QUERY_CANCELED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathLookup.Request;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.LockedVersions;
import apidrive.directory.files.space.SpaceLock;

/**
 * Runs the transactions of the directory, with what each needs before and after its work: the lock of the space, the
 * time limit, and the checks of the disk and the {@link Ledger}. Thread-safe.
 */
public final class Transactions {
    /** The time limit of each statement that reads or writes a whole folder: enough for several million files. */
    private static final Duration FOLDER_STATEMENT = Duration.ofMinutes(10);

    /** What a transaction does that changes two spaces. */
    @FunctionalInterface
    public interface Transfer {
        void on(Change source, Change target) throws SQLException;
    }

    /** Runs last in each change of a public space. Throws QUOTA_EXCEEDED if the caller has stored too much. */
    @FunctionalInterface
    public interface OwnerCheck {
        void on(Connection connection, Owner caller) throws SQLException;
    }

    private final Database database;
    private final InstantSource clock;
    private final Duration restoreWindow;
    private final Supplier<DirectoryRoom> room;
    private final Runnable beforeChange;
    private final OwnerCheck ownerCheck;
    private final SharedTransactions shared;

    Transactions(Database database, InstantSource clock, Duration restoreWindow, Supplier<DirectoryRoom> room,
            Runnable beforeChange, OwnerCheck ownerCheck) {
        this.database = database;
        this.clock = clock;
        this.restoreWindow = restoreWindow;
        this.room = room;
        this.beforeChange = beforeChange;
        this.ownerCheck = ownerCheck;
        this.shared = new SharedTransactions(database, clock, restoreWindow);
    }

    /** Throws NO_FREE_SLOT on a full disk, except for removals, administrators and a rewind that has begun. */
    void requireRoom(Action action, Caller caller) {
        if (caller.isAdministrator() && !caller.equals(Caller.LIFECYCLE)) {
            return;
        }
        if (action.isRemoval() || action == Action.REWIND) {
            room.get().requireNotExhausted();
        } else {
            room.get().requireNotFull();
        }
    }

    <T> T change(Action action, FilePath path, Caller caller, Change.Work<T> work) {
        admit(action, caller);
        return changeAlone(action, path, caller, List.of(), work);
    }

    <T> T changeFiles(Action action, List<FilePath> paths, Caller caller, Change.Work<T> work) {
        FilePath first = paths.get(0);
        admit(action, caller);
        List<Request> requests = paths.stream().map(path -> new Request(path, caller)).toList();
        if (!first.isPublic() && !action.isExclusive(first)) {
            SharedTransactions.Queued<T> queued = new SharedTransactions.Queued<>(action, requests, work);
            shared.run(first.space(), queued);
            if (queued.outcome().isPresent()) {
                return queued.outcome().get().get();
            }
        }
        return changeAlone(action, first, caller, requests, work);
    }

    private void admit(Action action, Caller caller) {
        beforeChange.run();
        requireRoom(action, caller);
    }

    /** A change that loses the race for a name again and again makes its last attempt with the exclusive lock. */
    private <T> T changeAlone(Action action, FilePath path, Caller caller, List<Request> early, Change.Work<T> work) {
        AtomicInteger attempts = new AtomicInteger();
        return inTransaction(connection -> {
            boolean isExclusive = attempts.incrementAndGet() >= Database.ATTEMPTS || action.isExclusive(path);
            try {
                SpaceLock.acquireForRequest(connection, path.space(), isExclusive);
                ChangeTime time = ChangeTime.start(clock, restoreWindow);
                Change change = early.isEmpty() ? begin(connection, isExclusive, path, caller, time)
                        : begin(connection, isExclusive, early, time);
                T result = run(change, path, work);
                change.require(action);
                charge(change, path, action);
                return result;
            } catch (SQLException e) {
                if (LOCK_NOT_AVAILABLE.equals(e.getSQLState()) || QUERY_CANCELED.equals(e.getSQLState())) {
                    attempts.decrementAndGet();  // it has lost no race
                }
                throw e;
            }
        });
    }

    private static <T> T run(Change change, FilePath path, Change.Work<T> work) throws SQLException {
        Database.Work<T> withTriggers = same -> {
            T result = work.on(change);
            if (path.isFolder()) {  // object lock has a trigger for each file
                TimeLimit.runDeferredTriggers(same);
            }
            return result;
        };
        return change.isExclusive() && path.isFolder() && !path.isPublic()
                ? TimeLimit.extend(change.connection(), FOLDER_STATEMENT, withTriggers)
                : TimeLimit.run(change.connection(), TimeLimit.OF_REQUEST, withTriggers);
    }

    void transfer(FilePath from, FilePath to, Caller caller, Transfer work) {
        admit(Action.MOVE, caller);
        database.runByIndex(connection -> requireAccess(connection, from, to, caller));
        TimeLimit.explainTimeout(() -> inTransaction(connection -> {
            SpaceLock.acquireBoth(connection, from.space(), to.space());
            ChangeTime time = ChangeTime.start(clock, restoreWindow);
            Change source = begin(connection, true, from, caller, time);
            Change target = begin(connection, true, to, caller, time);
            TimeLimit.extend(connection, FOLDER_STATEMENT, _ -> {
                work.on(source, target);
                return null;
            });
            charge(source, from, Action.TRASH);
            charge(target, to, Action.MOVE);
            return null;
        }));
    }

    private <T> T inTransaction(Database.Work<T> work) {
        return LockedVersions.explainRefusal(() -> database.inTransaction(work));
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
        return new Change(RowWriter.immediate(connection, time), isExclusive, caller,
                EncryptionRule.check(connection, path, caller), List.of());
    }

    private Change begin(Connection connection, boolean isExclusive, List<Request> early, ChangeTime time)
            throws SQLException {
        List<LockedPath> locked = List.copyOf(LockedPath.lock(connection, early, time.now()).values());
        return new Change(RowWriter.immediate(connection, time), isExclusive, early.get(0).caller(),
                locked.get(0).encryption(), locked);
    }

    /** No limit refuses a removal. Nor a rewind, because every mistake can be undone, nor an import. */
    private void charge(Change change, FilePath path, Action action) throws SQLException {
        if (action.isRemoval() || action == Action.REWIND || change.caller().equals(Caller.IMPORT)) {
            Ledger.add(change.connection(), path.space(), change.addedBytes());
        } else {
            Ledger.charge(change.connection(), path.space(), List.of(change.addedBytes()));
        }
        if (path.isPublic()) {
            ownerCheck.on(change.connection(), change.caller().owner());
        }
    }
}
