package apidrive.directory.protocols.dav;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_LOCKED;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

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
import apidrive.directory.files.version.WrittenVersion;

/**
 * Creates, refreshes and releases WebDAV locks. Each method is one transaction, and throws FILE_NOT_FOUND and
 * FORBIDDEN. A new lock waits for the running changes of its space, so no other client's change commits after it.
 * Thread-safe.
 */
public final class Locks {
    private static final int MAX_OF_CREATOR = 1_000;  // in one space, where each write scans the locks
    private static final int MAX_SHARED = 32;  // a listing repeats a folder's locks for each file
    private static final int MAX_BYTES_OF_SPACE = 4 << 20;  // a change of a folder reads all locks in it
    private static final int MAX_BYTES_OF_CREATOR = MAX_BYTES_OF_SPACE / 4;
    private static final int BYTES_OF_LOCK = 200;  // in memory, besides its texts
    private static final int BYTES_OF_NAME = 50;  // the same for each name in its path

    private static final String DELETE_ENDED =
            "DELETE FROM directory.lock WHERE space = ? AND NOT (" + LockRows.IS_VALID + ")";
    private static final String INSERT = """
            INSERT INTO directory.lock (space, token, path, is_recursive, is_exclusive, creator, account, sign_in,
                                        address, entries, owner, ends_at)
            VALUES (?, ?, ?, ?, ?, ?, ?::uuid, ?::uuid, ?, ?, ?, now() + ? * interval '1 second')""";
    private static final String USAGE = """
            SELECT count(*) FILTER (WHERE is_own) AS own, sum(bytes) FILTER (WHERE is_own) AS own_bytes,
                   sum(bytes) AS all_bytes
              FROM directory.lock, LATERAL (
                   SELECT creator = ?, %d + %d * cardinality(entries) + octet_length(path)
                                       + COALESCE(octet_length(owner), 0)) AS sized (is_own, bytes)
             WHERE space = ?""".formatted(BYTES_OF_LOCK, BYTES_OF_NAME);
    private static final String REFRESH = """
            UPDATE directory.lock SET ends_at = now() + ? * interval '1 second' WHERE space = ? AND token = ?""";

    private final Directory directory;

    public Locks(Directory directory) {
        this.directory = directory;
    }

    /** Locks a file or folder. Throws FILE_LOCKED, and what the condition throws. */
    public void create(Lock lock, Caller caller, Precondition condition) {
        directory.run(Action.LOCK, lock.path(), caller, change -> {
            Found found = requireChange(change, lock.path(), caller);
            condition.require(FileLookup.ifFile(change.connection(), found));
            insert(change, found, lock);
        });
    }

    /** Creates a file and locks it. Throws FILE_LOCKED, and FILE_EXISTS if another client has just created it. */
    public WrittenVersion createWithFile(Lock lock, Caller caller, VersionDraft draft) {
        return directory.change(Action.LOCK, lock.path(), caller, change -> {
            WrittenVersion written = Directory.put(change, lock.path(), Precondition.NONE, draft);
            if (!written.isNew()) {
                throw FILE_EXISTS.because("another client has just created the file; try again");
            }
            insert(change, requireChange(change, lock.path(), caller), lock);
            return written;
        });
    }

    /** Restarts the timeout of the caller's lock that covers a path. Throws PRECONDITION_FAILED if there is none. */
    public Lock refresh(FilePath path, Caller caller, Duration timeout) {
        return directory.change(Action.CHANGE_LOCK, path, caller, change -> {
            int space = PathLookup.require(change.connection(), path, caller).space();
            Lock lock = LockRows.covering(change.connection(), space, path).stream()
                    .filter(one -> one.isHeldBy(caller)).findFirst()
                    .orElseThrow(() -> PRECONDITION_FAILED.because("the header If names none of your locks here"))
                    .withTimeout(timeout);
            requireChange(change, lock.path(), caller);
            Sql.run(change.connection(), REFRESH, lock.timeout().toSeconds(), space, lock.token());
            return lock;
        });
    }

    /**
     * Releases a lock. The caller must be its creator, or have the right to change the whole space.
     *
     * @return false if no lock with this token covers the path
     */
    public boolean release(FilePath path, Caller caller, UUID token) {
        return directory.change(Action.CHANGE_LOCK, path, caller, change -> {
            Connection connection = change.connection();
            int space = PathLookup.require(connection, path, caller).space();
            List<Lock> locks = LockRows.covering(connection, space, path).stream()
                    .filter(lock -> lock.token().equals(token)).toList();
            if (locks.stream().anyMatch(lock -> !lock.creator().equals(Lock.creator(caller))) && !PathLookup
                    .find(connection, FilePath.parse(path.space(), ""), caller).rights().has(Right.CHANGE)) {
                throw FORBIDDEN.because("the lock belongs to another account");
            }
            if (caller.limit().isLimited() && !locks.isEmpty()) {  // it may belong to another program of the account
                requireChange(change, locks.get(0).path(), caller);
            }
            LockRows.delete(connection, space, locks);
            return !locks.isEmpty();
        });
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

    private static void insert(Change change, Found found, Lock lock) throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        int space = found.space();
        Sql.run(connection, DELETE_ENDED, space);
        requireRoom(connection, space, lock.creator());
        List<Lock> others = LockRows.around(connection, space, lock.path());
        Optional<Lock> conflict = others.stream().filter(lock::conflictsWith).findFirst();
        if (conflict.isPresent()) {
            throw LockRows.locked(conflict.get());
        }
        if (others.stream().filter(lock::overlaps).count() >= MAX_SHARED) {
            throw FILE_LOCKED.because("the lock would overlap " + MAX_SHARED + " other shared locks");
        }
        Sql.run(connection, INSERT, space, lock.token(), lock.path().toString(), lock.isRecursive(),
                lock.isExclusive(), lock.creator(), caller.account().orElse(null),
                caller.credential().or(caller::session).orElse(null), Subjects.address(caller.client()),
                connection.createArrayOf("bigint", found.entries().toArray()), lock.owner().orElse(null),
                lock.timeout().toSeconds());
    }
}
