package apidrive.directory.files.rows;

import static apidrive.common.problem.Problem.FILE_LOCKED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.log.EntryPath;

/** Reads locks, and enforces them for all protocols. The calling method owns the transaction. */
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
    /** The columns of the row {@code lock} that {@link #lock} reads. */
    public static final String COLUMNS = """
            token, path, is_recursive, is_exclusive, is_personal, creator, owner, created_at, ends_at,
            ceil(extract(epoch FROM ends_at - now())) AS seconds,
            (SELECT name FROM directory.account WHERE account = lock.account) AS name,
            (SELECT COALESCE(NULLIF(display_name, ''), name) FROM directory.account
              WHERE account = lock.account) AS display_name""";
    private static final String ABOVE_OR_BELOW = """
            SELECT %s FROM directory.lock
             WHERE space = ? AND (path = ? OR right(path, 1) IN ('', '/') AND starts_with(?, path)
                                  OR ? AND starts_with(path, ?)) AND %s""".formatted(COLUMNS, IS_VALID);
    /** Leaves out the locks of higher folders that cover nothing below them. There can be thousands of those. */
    private static final String RELEVANT = ABOVE_OR_BELOW + " AND (is_recursive OR starts_with(path, ?))";
    private static final String ON_FILES =
            "SELECT %s FROM directory.lock WHERE space = ? AND path = ANY (?) AND %s".formatted(COLUMNS, IS_VALID);
    private static final String ENTRIES_OF_OTHERS =
            "SELECT DISTINCT unnest(entries) FROM directory.lock WHERE space = ? AND creator <> ? AND " + IS_VALID;
    private static final String DELETE_ON_ENTRIES = "DELETE FROM directory.lock WHERE space = ? AND entries && ?";
    private static final String FOLLOW = """
            UPDATE directory.lock
               SET path = ? || substr(path, length(?) + 1),
                   entries = ?::bigint[] || entries[array_position(entries, moved) + 1:]
              FROM (SELECT ?::bigint) AS given (moved)
             WHERE space = ? AND is_personal AND moved = ANY (entries)""";
    private static final String DELETE = "DELETE FROM directory.lock WHERE space = ? AND token = ?";
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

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

    /** Returns the locks on these files of one space, without those on the folders above them. */
    public static List<Lock> on(Connection connection, int space, List<FilePath> files) throws SQLException {
        return files.isEmpty() ? List.of() : Sql.rows(connection, ON_FILES, row -> lock(row, files.get(0).space()),
                space, Sql.array(connection, "text", files, FilePath::toString));
    }

    /** Whether there is a lock on a path, on any folder above it, or below it. */
    public static boolean isAnyAround(Connection connection, int space, FilePath path) throws SQLException {
        return Sql.first(connection, ABOVE_OR_BELOW + " LIMIT 1", _ -> true, space, path.toString(),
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
            requireCovered(requireOwnIfPersonal(inside, caller),
                    locks.stream().filter(lock -> !lock.isPersonal() && lock.isHeldBy(caller)).toList(), caller);
        }
        return inside;
    }

    /** Whether the caller may end the locks of others in a space: its owner, its managers and administrators may. */
    public static boolean mayBreak(Connection connection, String space, Caller caller) throws SQLException {
        return caller.isAdministrator() || Roles.has(connection, space, caller, GroupRole.MANAGER);
    }

    /** Returns the numbers of the entries that others than the caller have locked, and of the folders above them. */
    public static Set<Long> ofOthers(Connection connection, int space, Caller caller) throws SQLException {
        return Set.copyOf(Sql.rows(connection, ENTRIES_OF_OTHERS, row -> row.getLong(1), space, Lock.creator(caller)));
    }

    /** Ends the locks on these entries and below them. */
    public static void deleteOn(Connection connection, int space, Array entries) throws SQLException {
        Sql.run(connection, DELETE_ON_ENTRIES, space, entries);
    }

    public static void delete(Connection connection, int space, List<Lock> locks) throws SQLException {
        for (Lock lock : locks) {
            Sql.run(connection, DELETE, space, lock.token());
        }
    }

    /** Lets the locks of people follow the file or folder that has moved from a path to another. */
    public static void follow(Connection connection, FilePath from, EntryPath to) throws SQLException {
        Sql.run(connection, FOLLOW, to.path().toString(), from.toString(),
                connection.createArrayOf("bigint", to.entries().toArray()), to.entry().orElseThrow(), to.space());
    }

    /** The error for a caller that a lock stops. Only people with an account learn who has which file. */
    public static ProblemException locked(Lock lock, Caller caller) {
        if (caller.account().isEmpty() && !caller.isAdministrator()) {
            return FILE_LOCKED.because("another person or program has locked this; try again later");
        }
        boolean isOwn = lock.isCreatedBy(caller);
        return FILE_LOCKED.because("'%s' has been locked by %s since %s%s; %s".formatted(lock.path().name(),
                isOwn ? "you" : lock.holder().displayName(), MINUTE.format(lock.since()),
                lock.isPersonal() ? "" : ", and is open in a program",
                isOwn ? "close it there, or unlock it in the browser" : "ask them, or a manager, to unlock it"))
                .withReason(isOwn ? "locked-by-you" : "locked-by-other").withMember("Name", lock.path().name())
                .withMember("Person", lock.holder().displayName()).withMember("Time", lock.since());
    }

    /** Reads {@link #COLUMNS}. */
    public static Lock lock(ResultSet row, String space) throws SQLException {
        Lock.Holder holder = new Lock.Holder(row.getString("creator"), Optional.ofNullable(row.getString("name")),
                Objects.requireNonNullElse(row.getString("display_name"), "A script"));
        return new Lock(row.getObject("token", UUID.class), FilePath.parse(space, row.getString("path")),
                row.getBoolean("is_recursive"), row.getBoolean("is_exclusive"), row.getBoolean("is_personal"), holder,
                Optional.ofNullable(row.getString("owner")), Instants.instant(row, "created_at"),
                Instants.instant(row, "ends_at"), Duration.ofSeconds(row.getLong("seconds")));
    }

    /** Several locks of programs on one path are shared locks, so one of them is enough. */
    private static void requireOneHeld(List<Lock> locks, Caller caller) {
        List<Lock> ofPrograms = requireOwnIfPersonal(locks, caller);
        if (!ofPrograms.isEmpty() && ofPrograms.stream().noneMatch(lock -> lock.isHeldBy(caller))) {
            throw locked(ofPrograms.get(0), caller);
        }
    }

    /** Throws FILE_LOCKED if another person has one of the locks; returns those of programs. */
    private static List<Lock> requireOwnIfPersonal(List<Lock> locks, Caller caller) {
        for (Lock lock : locks) {
            if (lock.isPersonal() && !lock.isHeldBy(caller)) {
                throw locked(lock, caller);
            }
        }
        return locks.stream().filter(lock -> !lock.isPersonal()).toList();
    }

    /** Throws FILE_LOCKED unless a held lock covers the path of each lock. Comparing all pairs could take seconds. */
    private static void requireCovered(List<Lock> locks, List<Lock> held, Caller caller) {
        Map<List<String>, Boolean> isRecursive = held.stream()
                .collect(Collectors.toMap(lock -> lock.path().keys(), Lock::isRecursive, Boolean::logicalOr));
        for (Lock lock : locks) {
            List<String> keys = lock.path().keys();
            if (!isRecursive.containsKey(keys) && IntStream.range(0, keys.size())
                    .noneMatch(depth -> isRecursive.getOrDefault(keys.subList(0, depth), false))) {
                throw locked(lock, caller);
            }
        }
    }

    private static List<Lock> read(Connection connection, int space, FilePath path, boolean includesBelow)
            throws SQLException {
        return Sql.rows(connection, RELEVANT, row -> lock(row, path.space()),
                space, path.toString(), path.toString(), includesBelow, path.toString(),
                path.isTop() ? "" : path.parent().toString());
    }
}
