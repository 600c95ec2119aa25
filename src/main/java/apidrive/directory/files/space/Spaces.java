package apidrive.directory.files.space;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.files.history.History;
import apidrive.directory.files.history.HistoryBytes;

/**
 * The rows of {@code space}: their creation, their settings, and what they use. Static methods run in the caller's
 * transaction. Thread-safe.
 */
public final class Spaces {
    /**
     * An SQL condition: the space with the number {@code %s} has a file or folder, also in its trash. With EXISTS, the
     * planner would scan the table, and expect a match among the first rows.
     */
    public static final String HAS_ENTRIES = """
            (SELECT true FROM directory.entry WHERE entry.space = %s AND parent IS NOT NULL
              ORDER BY parent LIMIT 1) IS NOT NULL""";

    private static final String CREATE = """
            WITH created AS (
                INSERT INTO directory.space (name, account, quota)
                SELECT ?, account, default_quota
                  FROM directory.account LEFT JOIN directory.policy ON true WHERE account = ?
                RETURNING space),
            top AS (
                INSERT INTO directory.entry (space, key, stored_at)
                SELECT space, key, now() FROM created, (VALUES ('/'), ('trash/')) AS folder (key)
                RETURNING space, entry, key)
            INSERT INTO directory.right
                   (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
            SELECT space, entry, ?, true, true, true, true, true, true FROM top WHERE key = '/'""";
    /** The right that a person would have passes to the editors. */
    private static final String GRANT_TO_GROUP = """
            WITH top AS (
                SELECT space, entry, account FROM directory.space JOIN directory.entry USING (space)
                  JOIN directory.account USING (account)
                 WHERE space.name = ? AND is_group AND parent IS NULL AND key = '/'),
            editors AS (
                UPDATE directory.right AS granted SET subject = 'editor ' || account FROM top
                 WHERE (granted.space, granted.entry) = (top.space, top.entry) AND subject = ? RETURNING top.*)
            INSERT INTO directory.right
                   (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
            SELECT space, entry, 'account ' || account, true, true, true, false, false, false FROM editors""";
    private static final String SET_OWNER = "UPDATE directory.space SET account = ? WHERE name = ?";
    private static final String ANY_ENTRY =
            "SELECT FROM directory.space WHERE name = ? AND " + HAS_ENTRIES.formatted("space.space");
    /** The peak keeps a lower quota from removing the history that the space has. */
    private static final String SET_QUOTA = """
            UPDATE directory.space
               SET quota = ?, peak = (directory.balance('space ' || space)).stored_bytes,
                   peak_until = now() + make_interval(days => history_days)
             WHERE name = ?""";
    private static final String SETTINGS = """
            SELECT history_days, copies, compresses, s3_history, search_in_contents
              FROM directory.space WHERE name = ?""";
    private static final String OWN_SETTINGS = SETTINGS
            + " AND (account = ? OR account IN (SELECT group_id FROM directory.membership WHERE member = ?))";
    private static final String FEWEST_COPIES = """
            SELECT min(COALESCE(setting, ?)) FROM directory.space, unnest(earlier_copies || copies) AS setting
             WHERE name = ? GROUP BY space""";
    /** Remembers the old number of copies while any content or part of the space has chunks. */
    private static final String CONFIGURE = """
            UPDATE directory.space
               SET history_days = ?, s3_history = ?, copies = ?, compresses = ?, search_in_contents = ?,
                   most_days = GREATEST(most_days, history_days),
                   earlier_copies = CASE WHEN EXISTS (
                       SELECT FROM (SELECT space, content AS pin FROM directory.content WHERE inline IS NULL
                                     UNION ALL SELECT space, pin FROM directory.part) AS object
                        WHERE object.space = space.space AND NOT EXISTS (
                              SELECT FROM directory.piece_set AS moved
                               WHERE (moved.space, moved.pin) = (object.space, object.pin)
                                 AND state = 'active' AND release_at IS NULL))
                   THEN array_remove(earlier_copies, copies) || copies ELSE '{}' END
             WHERE space = ?""";
    private static final String OF_ACCOUNT = """
            SELECT space.name, display_name, role
              FROM (SELECT ?::uuid, 'manager' UNION ALL
                    SELECT group_id, role FROM directory.membership WHERE member = ?) AS held (account, role)
              JOIN directory.space USING (account) JOIN directory.account USING (account)
             ORDER BY account <> ?, space.name""";
    private static final String USAGE = """
            SELECT is_group, quota, current_bytes, unfinished_bytes, directory.used_outside(account), %s, history_days,
                   CASE WHEN history_cut_at > directory.guarded(now()) - make_interval(days => history_days)
                        THEN history_cut_at END,
                   files, (SELECT max_files FROM directory.policy)
              FROM directory.space LEFT JOIN directory.account USING (account), directory.balance('space ' || space)
             WHERE space.name = ?""".formatted(History.BUDGET);

    /**
     * The quota of a space, and the bytes of its files and unfinished uploads. {@code outside} is what its account has
     * stored elsewhere: public files, objects, chunks and resumable uploads.
     *
     * @param fileCount its files, folders and earlier versions, also in the trash; {@code maxFiles} is their limit
     */
    public record Usage(String name, boolean isGroup, Optional<Long> quota, long files, long uploads, long outside,
            HistoryUsage history, long fileCount, long maxFiles) {
        /** All bytes that count against the quota. */
        public long used() {
            return files + outside;
        }
    }

    /**
     * The bytes that only earlier versions and the trash keep, and their budget.
     *
     * @param cutAt when history was last removed for lack of room, if that was within the last {@code days}
     */
    public record HistoryUsage(long versions, long trash, long budget, int days, Optional<Instant> cutAt) {
    }

    /** A space of an account or of one of its groups. An account is the manager of its own space. */
    public record Held(String name, String displayName, GroupRole role) {
    }

    private final Database database;

    public Spaces(Database database) {
        this.database = database;
    }

    /** Returns what a space uses; see {@link HistoryBytes#of} for the history. Throws NOT_FOUND. */
    public Usage usage(String name) {
        return database.inTransactionByIndex(connection -> {
            HistoryBytes history = HistoryBytes.of(connection, name);
            return Sql.first(connection, USAGE, row -> new Usage(name, row.getBoolean(1),
                    Optional.ofNullable(row.getObject(2, Long.class)), row.getLong(3), row.getLong(4), row.getLong(5),
                    new HistoryUsage(history.versions(), history.trash(), row.getLong(6), row.getInt(7),
                            Instants.nullable(row, 8)), row.getLong(9), row.getLong(10)), name);
        }).orElseThrow(() -> unknown(name));
    }

    /** Returns the name of the account's own space, then those of its groups. */
    public List<String> of(UUID account) {
        return held(account).stream().map(Held::name).toList();
    }

    /** Returns the names of a caller's spaces, like {@link #of}. Throws UNAUTHENTICATED if its access has ended. */
    public List<String> ofCaller(Caller caller) {
        List<String> names = caller.account().map(this::of).orElse(List.of());
        database.run(caller.actor()::requireAccess);
        return names;
    }

    /** Returns the account's own space, then those of its groups. */
    public List<Held> held(UUID account) {
        return database.rows(OF_ACCOUNT, row -> new Held(row.getString(1), row.getString(2),
                GroupRole.parse(row.getString(3))), account, account, account);
    }

    /** Sets the quota in bytes, or removes it. A space above its quota keeps its files. Throws NOT_FOUND. */
    public void setQuota(String name, Optional<Long> quota, Audit.Actor actor) {
        database.run(connection -> setQuota(connection, name, quota, actor));
    }

    /** Sets or removes the quota in the caller's transaction. Throws NOT_FOUND. */
    public static void setQuota(Connection connection, String name, Optional<Long> quota, Audit.Actor actor)
            throws SQLException {
        if (Sql.run(connection, SET_QUOTA, quota.orElse(null), name) == 0) {
            throw unknown(name);
        }
        Audit.recordSuccess(connection, actor, "set-quota", name + " " + quota.map(Object::toString).orElse("none"));
    }

    /** Returns how a space stores new files. Throws NOT_FOUND. */
    public SpaceSettings settings(String name) {
        return settings(database, name);
    }

    /** Returns how a space stores new files. Throws NOT_FOUND. */
    public static SpaceSettings settings(Database database, String name) {
        return database.first(SETTINGS, Spaces::read, name).orElseThrow(() -> unknown(name));
    }

    /** Returns the settings of the space of an account, or of one of its groups; empty for other spaces. */
    public static Optional<SpaceSettings> settingsOfOwn(Database database, String name, UUID account) {
        return database.first(OWN_SETTINGS, Spaces::read, name, account, account);
    }

    /** Returns the lowest setting for copies under which files in chunks may have been stored. Throws NOT_FOUND. */
    public int fewestCopies(String name, int defaultCopies) {
        return database.first(FEWEST_COPIES, row -> row.getInt(1), defaultCopies, name)
                .orElseThrow(() -> unknown(name));
    }

    /** Changes a private space. Throws NOT_FOUND, and FORBIDDEN for a member that is not a manager. */
    public void configure(String name, SpaceSettings settings, Caller caller) {
        caller.requireSignIn();
        database.run(connection -> {
            int space = Roles.managedSpace(connection, name, caller);
            Optional<SpaceSettings> old = Sql.first(connection, SETTINGS + " FOR NO KEY UPDATE", Spaces::read, name);
            Sql.run(connection, CONFIGURE, settings.historyDays(), settings.keepsS3History(),
                    settings.copies().orElse(null), settings.isCompressed(), settings.searchesContents(), space);
            if (old.equals(Optional.of(settings))) {
                return;
            }
            Audit.recordSuccess(connection, caller.actor(), "configure-space", name
                    + " history_days=" + settings.historyDays() + " s3_history=" + settings.keepsS3History()
                    + " compressed=" + settings.isCompressed() + " search_in_contents=" + settings.searchesContents()
                    + " copies=" + settings.copies().map(Object::toString).orElse("default"));
        });
    }

    /** Creates the private space of an account or group, with its rights and the default quota. */
    public static void create(Connection connection, String name, UUID account) throws SQLException {
        Sql.run(connection, CREATE, name, account, Subjects.account(account));
        Sql.run(connection, GRANT_TO_GROUP, name, Subjects.account(account));
    }

    /** Makes a person's space that of a group which has none yet. Needs the exclusive lock of the space. */
    public static void giveToGroup(Connection connection, String name, UUID person, UUID group) throws SQLException {
        Sql.run(connection, SET_OWNER, group, name);
        Sql.run(connection, GRANT_TO_GROUP, name, Subjects.account(person));
    }

    /** Whether a space has neither files nor folders, also in its trash. */
    public static boolean isEmpty(Connection connection, String name) throws SQLException {
        return !Sql.exists(connection, ANY_ENTRY, name);
    }

    /** Waits for the running changes of a space, and stops all others until the transaction ends. */
    public static void stopChanges(Connection connection, String space) throws SQLException {
        SpaceLock.acquire(connection, space, true);
    }

    private static SpaceSettings read(ResultSet row) throws SQLException {
        return new SpaceSettings(row.getInt(1), Optional.ofNullable(row.getObject(2, Integer.class)),
                row.getBoolean(3), row.getBoolean(4), row.getBoolean(5));
    }

    private static ProblemException unknown(String name) {
        return NOT_FOUND.because("there is no space '" + name + "'");
    }
}
