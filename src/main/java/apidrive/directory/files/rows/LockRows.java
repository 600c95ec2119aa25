package apidrive.directory.files.rows;

import static apidrive.common.problem.Problem.FILE_LOCKED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;

/** Reads WebDAV locks, and enforces them for all protocols. The calling method owns the transaction. */
public final class LockRows {
    /**
     * The condition that the row {@code lock} applies: its creator is still signed in, and may still change the path.
     * Checking this at each use covers all ways of losing a right, also while the lock is being created.
     */
    public static final String IS_VALID = """
            lock.ends_at > now()
            AND (sign_in IS NULL
                 OR EXISTS (SELECT FROM directory.credential
                             WHERE id = sign_in AND account IS NOT DISTINCT FROM lock.account)
                 OR EXISTS (SELECT FROM directory.session WHERE id = sign_in))
            AND (lock.account IS NULL OR EXISTS (
                SELECT FROM directory.account AS me
                 WHERE me.account = lock.account AND NOT is_disabled AND (is_administrator OR EXISTS (
                    SELECT FROM directory.right_in_force AS granted
                     WHERE granted.space = lock.space AND granted.entry = ANY (lock.entries) AND may_change
                       AND subject = ANY (ARRAY[lock.creator, lock.address, 'everybody'] || (
                           SELECT subjects FROM directory.account_subjects(me.account, NULL, NULL, false)))))))""";
    private static final String ABOVE_OR_BELOW = """
            SELECT token, path, is_recursive, is_exclusive, creator, owner, ceil(extract(epoch FROM ends_at - now()))
              FROM directory.lock
             WHERE space = ? AND (path = ? OR right(path, 1) IN ('', '/') AND starts_with(?, path)
                                  OR ? AND starts_with(path, ?)) AND
            """ + IS_VALID;
    /** Leaves out the locks of higher folders that cover nothing below them. There can be thousands of those. */
    private static final String RELEVANT = ABOVE_OR_BELOW + " AND (is_recursive OR starts_with(path, ?))";
    private static final String DELETE = "DELETE FROM directory.lock WHERE space = ? AND token = ?";

    private LockRows() {
    }

    /** Returns the locks that apply to a path. */
    public static List<Lock> covering(Connection connection, int space, FilePath path) throws SQLException {
        return covering(read(connection, space, path, false), path);
    }

    public static List<Lock> covering(List<Lock> locks, FilePath path) {
        return locks.stream().filter(lock -> lock.covers(path)).toList();
    }

    /** Returns at least the locks that apply to a path or to its folder, and those below it. */
    public static List<Lock> around(Connection connection, int space, FilePath path) throws SQLException {
        return read(connection, space, path, path.isFolder());
    }

    /** Whether there is a lock on a path, on any folder above it, or below it. */
    public static boolean isAnyAround(Connection connection, int space, FilePath path) throws SQLException {
        return Sql.first(connection, ABOVE_OR_BELOW + " LIMIT 1", row -> true, space, path.toString(),
                path.toString(), path.isFolder(), path.toString()).isPresent();
    }

    /** Throws FILE_LOCKED unless the locks let the caller write this file, or add a name to this folder. */
    public static void requireWritable(Connection connection, int space, FilePath path, Caller caller)
            throws SQLException {
        requireOneHeld(covering(connection, space, path), caller);
    }

    /**
     * Throws FILE_LOCKED unless the locks let the caller move or delete a file or folder. Administrators always may,
     * so that a lock cannot keep abusive files online.
     *
     * @return the locks that end with the removal
     */
    public static List<Lock> requireRemovable(Connection connection, int space, FilePath path, Caller caller)
            throws SQLException {
        List<Lock> locks = around(connection, space, path);
        List<Lock> inside = locks.stream().filter(lock -> path.contains(lock.path())).toList();
        if (!caller.isAdministrator()) {
            requireOneHeld(covering(locks, path.parent()), caller);
            requireCovered(inside, locks.stream().filter(lock -> lock.isHeldBy(caller)).toList());
        }
        return inside;
    }

    public static void delete(Connection connection, int space, List<Lock> locks) throws SQLException {
        for (Lock lock : locks) {
            Sql.run(connection, DELETE, space, lock.token());
        }
    }

    public static ProblemException locked(Lock lock) {
        return FILE_LOCKED.because("a program has locked the file or folder through WebDAV; close it there, or try "
                + "again in " + lock.timeout().plusMinutes(1).minusSeconds(1).toMinutes() + " min");
    }

    /** Several locks on one path are shared locks, so one of them is enough. */
    private static void requireOneHeld(List<Lock> locks, Caller caller) {
        if (!locks.isEmpty() && locks.stream().noneMatch(lock -> lock.isHeldBy(caller))) {
            throw locked(locks.get(0));
        }
    }

    /** Throws FILE_LOCKED unless a held lock covers the path of each lock. Comparing all pairs could take seconds. */
    private static void requireCovered(List<Lock> locks, List<Lock> held) {
        Map<List<String>, Boolean> isRecursive = held.stream()
                .collect(Collectors.toMap(lock -> lock.path().keys(), Lock::isRecursive, Boolean::logicalOr));
        for (Lock lock : locks) {
            List<String> keys = lock.path().keys();
            if (!isRecursive.containsKey(keys) && IntStream.range(0, keys.size())
                    .noneMatch(depth -> isRecursive.getOrDefault(keys.subList(0, depth), false))) {
                throw locked(lock);
            }
        }
    }

    private static List<Lock> read(Connection connection, int space, FilePath path, boolean includesBelow)
            throws SQLException {
        return Sql.rows(connection, RELEVANT, row -> new Lock(row.getObject(1, UUID.class),
                FilePath.parse(path.space(), row.getString(2)), row.getBoolean(3), row.getBoolean(4), row.getString(5),
                Optional.ofNullable(row.getString(6)), Duration.ofSeconds(row.getLong(7))),
                space, path.toString(), path.toString(), includesBelow, path.toString(),
                path.isTop() ? "" : path.parent().toString());
    }
}
