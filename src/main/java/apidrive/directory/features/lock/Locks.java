package apidrive.directory.features.lock;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_LOCKED;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import com.google.common.collect.Comparators;

/**
 * Creates, refreshes and releases locks. Each method is one transaction, and throws FILE_NOT_FOUND and FORBIDDEN. A
 * new lock waits for the running changes of its space, so no other client's change commits after it. Thread-safe.
 */
public final class Locks {
    /** The longest time for which a crashed program keeps a file locked. */
    public static final Duration MAX_TIMEOUT = Duration.ofHours(1);
    /** A person's lock lasts a day at work, and has ended by the next morning. */
    private static final Duration PERSONAL_TIMEOUT = Duration.ofHours(12);
    private static final int MAX_OF_CREATOR = 1_000;  // in one space, where each write scans the locks
    private static final int MAX_SHARED = 32;  // a listing repeats a folder's locks for each file
    private static final int MAX_BYTES_OF_SPACE = 4 << 20;  // a change of a folder reads all locks in it
    private static final int MAX_BYTES_OF_CREATOR = MAX_BYTES_OF_SPACE / 4;
    private static final int BYTES_OF_LOCK = 200;  // in memory, besides its texts
    private static final int BYTES_OF_NAME = 50;  // the same for each name in its path

    private static final String DELETE_ENDED =
            "DELETE FROM directory.lock WHERE space = ? AND NOT (" + LockRows.IS_VALID + ")";
    private static final String INSERT = """
            INSERT INTO directory.lock (space, token, path, is_recursive, is_exclusive, is_personal, creator, account,
                                        sign_in, address, entries, owner, ends_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?::uuid, ?::uuid, ?, ?, ?, now() + ? * interval '1 second')
            RETURNING %s""".formatted(LockRows.COLUMNS);
    private static final String USAGE = """
            SELECT count(*) FILTER (WHERE is_own) AS own, sum(bytes) FILTER (WHERE is_own) AS own_bytes,
                   sum(bytes) AS all_bytes
              FROM directory.lock, LATERAL (
                   SELECT creator = ?, %d + %d * cardinality(entries) + octet_length(path)
                                       + COALESCE(octet_length(owner), 0)) AS sized (is_own, bytes)
             WHERE space = ?""".formatted(BYTES_OF_LOCK, BYTES_OF_NAME);
    private static final String REFRESH = """
            UPDATE directory.lock SET ends_at = now() + ? * interval '1 second' WHERE space = ? AND token = ?
            RETURNING %s""".formatted(LockRows.COLUMNS);

    /**
     * The lock that a program asks for.
     *
     * @param owner   how the program describes its user, as XML
     * @param timeout is shortened to {@link #MAX_TIMEOUT}
     */
    public record Request(FilePath path, boolean isRecursive, boolean isExclusive, Optional<String> owner,
            Duration timeout) {
    }

    private final Directory directory;

    public Locks(Directory directory) {
        this.directory = directory;
    }

    /** Locks a file or folder for a program. Throws FILE_LOCKED, and what the condition throws. */
    public Lock create(Request request, Caller caller, Precondition condition) {
        return directory.change(Action.LOCK, request.path(), caller, change -> {
            Found found = requireChange(change, request.path(), caller);
            condition.require(FileLookup.ifFile(change.connection(), found));
            return insert(change, found, request, false);
        });
    }

    /** Creates a file and locks it. Throws FILE_LOCKED, and FILE_EXISTS if another client has just created it. */
    public Lock createWithFile(Request request, Caller caller, VersionDraft draft) {
        return directory.change(Action.LOCK, request.path(), caller, change -> {
            if (!Directory.put(change, request.path(), Precondition.NONE, draft).isNew()) {
                throw FILE_EXISTS.because("another client has just created the file; try again");
            }
            return insert(change, requireChange(change, request.path(), caller), request, false);
        });
    }

    /**
     * Locks a file for all devices of the caller's account, or extends that lock. Throws FILE_LOCKED, MALFORMED for
     * a folder, and what the condition throws.
     */
    public Lock lockForPerson(FilePath file, Caller caller, Precondition condition) {
        if (file.isFolder() || caller.account().isEmpty()) {
            throw MALFORMED.because("only files can be locked, and only with an account");
        }
        return directory.change(Action.LOCK, file, caller, change -> {
            Found found = requireChange(change, file, caller);
            Optional<Lock> own = LockRows.covering(change.connection(), found.space(), file).stream()
                    .filter(lock -> lock.isPersonal() && lock.isHeldBy(caller)).findFirst();
            Lock lock = own.isPresent() ? extend(change, found.space(), own.get(), PERSONAL_TIMEOUT)
                    : insert(change, found, new Request(file, false, true, Optional.empty(), PERSONAL_TIMEOUT), true);
            condition.require(FileLookup.ifFile(change.connection(), found));  // last, because a lock says more
            return lock;
        });
    }

    /** Restarts the timeout of a program's lock that covers a path. Throws PRECONDITION_FAILED if it has none. */
    public Lock refresh(FilePath path, Caller caller, Duration timeout) {
        return directory.change(Action.CHANGE_LOCK, path, caller, change -> {
            int space = PathLookup.require(change.connection(), path, caller).space();
            Lock lock = LockRows.covering(change.connection(), space, path).stream()
                    .filter(one -> !one.isPersonal() && one.isHeldBy(caller)).findFirst()
                    .orElseThrow(Locks::ended);
            requireChange(change, lock.path(), caller);
            return extend(change, space, lock, Comparators.min(timeout, MAX_TIMEOUT));
        });
    }

    /**
     * Releases the lock with this token. The caller must have created it, or {@linkplain LockRows#mayBreak may break
     * it}.
     *
     * @return false if no lock with this token covers the path
     */
    public boolean release(FilePath path, Caller caller, UUID token) {
        return release(path, caller, lock -> lock.token().equals(token),
                _ -> FORBIDDEN.because("the lock belongs to another account"));
    }

    /**
     * Releases all locks on a file, also those of programs. Throws FILE_LOCKED unless the caller has created them, or
     * {@linkplain LockRows#mayBreak may break them}.
     *
     * @return false if the file had none
     */
    public boolean unlock(FilePath file, Caller caller) {
        return release(file, caller, lock -> lock.path().equals(file), lock -> LockRows.locked(lock, caller));
    }

    private boolean release(FilePath path, Caller caller, Predicate<Lock> isMeant,
            Function<Lock, ProblemException> refusal) {
        return directory.change(Action.CHANGE_LOCK, path, caller, change -> {
            Connection connection = change.connection();
            int space = PathLookup.require(connection, path, caller).space();
            List<Lock> locks = LockRows.covering(connection, space, path).stream().filter(isMeant).toList();
            Optional<Lock> foreign = locks.stream().filter(lock -> !lock.isCreatedBy(caller)).findFirst();
            if (foreign.isPresent() && !LockRows.mayBreak(connection, path.space(), caller)) {
                throw refusal.apply(foreign.get());
            }
            if (caller.limit().isLimited() && !locks.isEmpty()) {  // it may belong to another program of the account
                requireChange(change, locks.get(0).path(), caller);
            }
            LockRows.delete(connection, space, locks);
            return !locks.isEmpty();
        });
    }

    private static Lock extend(Change change, int space, Lock lock, Duration timeout) throws SQLException {
        return Sql.first(change.connection(), REFRESH, row -> LockRows.lock(row, lock.path().space()),
                timeout.toSeconds(), space, lock.token()).orElseThrow(Locks::ended);
    }

    private static ProblemException ended() {
        return PRECONDITION_FAILED.because("you have no such lock here; it may have ended");
    }

    /** The creator of a public folder cannot lock it, because it may contain the files of others. */
    private static Found requireChange(Change change, FilePath path, Caller caller) throws SQLException {
        Found found = PathLookup.require(change.connection(), path, caller);
        (path.isFolder() ? found.inherited() : found.rights()).require(path, Right.CHANGE);
        return found;
    }

    private static void requireRoom(Connection connection, int space, String creator) throws SQLException {
        Sql.each(connection, USAGE, row -> {
            if (row.getLong("own") >= MAX_OF_CREATOR || row.getLong("own_bytes") >= MAX_BYTES_OF_CREATOR) {
                throw FORBIDDEN.because("you have locked too many files in this space; close some of them");
            }
            if (row.getLong("all_bytes") >= MAX_BYTES_OF_SPACE) {
                throw FORBIDDEN.because("all people together have locked too many files in this space; ask them to "
                        + "close some, or try again in an hour");
            }
        }, creator, space);
    }

    /** A person's lock outlasts their sign-in, because it is for all of their devices. */
    private static Lock insert(Change change, Found found, Request request, boolean isPersonal) throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        FilePath path = request.path();
        Sql.run(connection, DELETE_ENDED, found.space());
        requireRoom(connection, found.space(), Lock.creator(caller));
        List<Lock> others = LockRows.around(connection, found.space(), path);
        Duration timeout = isPersonal ? request.timeout() : Comparators.min(request.timeout(), MAX_TIMEOUT);
        Lock lock = Sql.first(connection, INSERT, row -> LockRows.lock(row, path.space()), found.space(),
                UUID.randomUUID(), path.toString(), request.isRecursive(), request.isExclusive(), isPersonal,
                Lock.creator(caller), caller.account().orElse(null),
                isPersonal ? null : caller.actor().signIn().orElse(null), Subjects.address(caller.client()),
                connection.createArrayOf("bigint", found.entries().toArray()), request.owner().orElse(null),
                timeout.toSeconds()).orElseThrow();
        Optional<Lock> conflict = others.stream().filter(lock::conflictsWith).findFirst();
        if (conflict.isPresent()) {
            throw LockRows.locked(conflict.get(), caller);
        }
        if (others.stream().filter(lock::overlaps).count() >= MAX_SHARED) {
            throw FILE_LOCKED.because("the lock would overlap " + MAX_SHARED + " other shared locks");
        }
        return lock;
    }
}
