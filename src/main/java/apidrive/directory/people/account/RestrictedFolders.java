package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_LOCKED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.features.move.MoveWithHistory;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.ChangeTarget;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;

/**
 * Makes a folder of a group a group of its own, with a mount at its old place, and opens it again. Each is one
 * transaction, for which the writers of the outer group wait. Thread-safe.
 *
 * <p>The new group gets the settings and the storage policy of the outer one, and a part of its quota: what the folder
 * uses, and half of the free room. So managers cannot gain room by restricting folders.
 *
 * <p>Methods need a manager who is signed in with the account itself, or an administrator. They throw FILE_NOT_FOUND,
 * FORBIDDEN, FILE_LOCKED, SPACE_ENCRYPTED, OBJECT_LOCKED, REWIND_RUNNING and MALFORMED.
 */
public final class RestrictedFolders {
    private static final String KEEPERS = """
            SELECT name, role FROM directory.membership JOIN directory.account ON account = member
             WHERE group_id = ? AND (role = 'manager' OR name = ANY (?)) ORDER BY name""";
    private static final String BUCKET = """
            SELECT has_object_lock FROM directory.entry WHERE space = ? AND entry = ? AND versioning IS NOT NULL""";
    private static final String ADD_MOUNT = """
            INSERT INTO directory.mount (space, target, target_space, parent, name, path)
            VALUES (?, ?, ?, ?::bigint, ?, ?)""";
    /** The peaks keep the smaller budgets from removing the history that the two spaces have. */
    private static final String INHERIT = """
            WITH given AS (SELECT ?::integer AS source, ?::integer AS target, ?::bigint AS bytes),
            old AS (
                SELECT space.*, CASE WHEN quota IS NOT NULL THEN LEAST(quota,
                           bytes + GREATEST(0, quota - directory.used_bytes(space, account)) / 2) END AS part
                  FROM given, directory.space WHERE space = source),
            policy AS (
                INSERT INTO directory.storage_policy
                SELECT copy.* FROM given, directory.storage_policy AS found,
                       jsonb_populate_record(found, jsonb_build_object('space', target)) AS copy
                 WHERE found.space = source)
            UPDATE directory.space AS each
               SET quota = CASE WHEN each.space = target THEN part ELSE old.quota - part END,
                   peak = GREATEST((directory.balance('space ' || each.space)).stored_bytes,
                                   CASE WHEN old.peak_until > now() THEN old.peak END),
                   peak_until = now() + make_interval(days => old.history_days),
                   (history_days, most_days, history_since, s3_history, copies, compresses, search_in_contents) = (
                    old.history_days, old.most_days, old.history_since, old.s3_history, old.copies, old.compresses,
                    old.search_in_contents)
              FROM given, old WHERE each.space IN (source, target)""";
    private static final String PLACE = """
            SELECT holder.name, COALESCE(located.path, '') || mount.name || '/'
              FROM directory.space AS own CROSS JOIN directory.restriction(own.space) AS mount
              JOIN directory.space AS holder ON holder.space = mount.space
              LEFT JOIN directory.locate(mount.space, parent) AS located ON is_live
             WHERE own.name = ?""";
    private static final String DELETE_MOUNT = "DELETE FROM directory.mount WHERE space = ? AND target_space = ?";
    private static final String RETURN_QUOTA = """
            UPDATE directory.space AS holder
               SET quota = holder.quota + COALESCE(own.quota, 0),
                   peak = GREATEST((directory.balance('space ' || holder.space)).stored_bytes,
                                   CASE WHEN holder.peak_until > now() THEN holder.peak END),
                   peak_until = now() + make_interval(days => holder.history_days)
              FROM directory.space AS own WHERE holder.space = ? AND own.space = ?""";

    private final Directory directory;
    private final Database database;

    public RestrictedFolders(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /**
     * Restricts a folder to the managers of its group and to {@code members}, who keep their roles. Returns the name
     * of the new group. Throws MALFORMED if one of them is not in the group.
     */
    public String restrict(FilePath folder, List<String> members, Caller caller) {
        database.run(connection -> requireManager(connection, folder, caller));  // others hold up no writer
        return directory.change(Action.MOVE, folder, caller, change -> restrict(change, folder, members));
    }

    /**
     * Puts the restricted folder with this top folder back into its outer group, and deletes its own group. The caller
     * must be able to add files there. Returns its new path. Also throws QUOTA_EXCEEDED.
     */
    public FilePath unrestrict(FilePath top, Caller caller) {
        FilePath seen = database.inTransactionByIndex(connection -> {
            requireManager(connection, top, caller);
            return place(connection, top);
        });
        directory.transfer(top, seen.first(0), caller, (source, target) -> unrestrict(source, target, top, seen));
        return seen;
    }

    /** Restricts a folder as a part of a change with the action MOVE. */
    public static String restrict(Change change, FilePath path, List<String> members) throws SQLException {
        Connection connection = change.connection();
        Audit.Actor actor = change.caller().actor();
        Account outer = requireManager(connection, path, change.caller());
        ChangeTarget folder = change.target(path);
        change.requireUnencrypted();
        requireOutsideVersioning(connection, folder.locked().found());
        String name = AccountNames.freeName(connection, outer.name() + " " + path.name());
        Accounts.create(connection, Accounts.Draft.group(name, path.name()), actor);
        for (Map.Entry<String, GroupRole> keeper : keepers(connection, outer, members).entrySet()) {
            Members.set(connection, name, keeper.getKey(), Optional.of(keeper.getValue()), actor);
        }
        FilePath top = FilePath.parse(name, "");
        Found target = PathLookup.find(connection, top, change.caller());
        // First, so that the last position of the log stays in use.
        change.log(Event.of(Action.TRASH, folder.entryPath()).withDetail(Event.OTHER_SPACE));
        MoveWithHistory.Moved moved = MoveWithHistory.run(change, folder.entryPath(), target, top);
        Sql.run(connection, INHERIT, folder.space(), target.space(), moved.bytes());
        change.addUsed(-moved.bytes());
        Ledger.add(connection, name, moved.bytes());
        Sql.run(connection, ADD_MOUNT, folder.space(), moved.entry(), target.space(),
                path.parent().isTop() ? null : folder.folder(), path.name(), path.toString());
        Audit.recordSuccess(connection, actor, "restrict-folder", outer.name() + " group=" + name);
        return name;
    }

    private static void unrestrict(Change source, Change target, FilePath top, FilePath path) throws SQLException {
        Connection connection = source.connection();
        Caller caller = source.caller();
        Accounts.lock(connection, top.space());
        Account group = requireManager(connection, top, caller);
        if (!place(connection, top).equals(path)) {
            throw PathLookup.notFound(path);  // it has just been moved
        }
        Found own = PathLookup.require(connection, top, caller);
        Found parent = PathLookup.require(connection, path.parent(), caller);
        parent.require(Right.ADD);
        source.requireUnencrypted();
        target.requireUnencrypted();
        source.requireRemovable(source.lock(top));
        requireOutsideVersioning(connection, parent);
        Sql.run(connection, DELETE_MOUNT, parent.space(), own.space());
        target.requireFree(parent, path);
        MoveWithHistory.Moved moved = MoveWithHistory.run(target, EntryPath.of(own), parent, path);
        Sql.run(connection, RETURN_QUOTA, parent.space(), own.space());
        target.addUsed(moved.bytes());
        Ledger.clear(connection, own.space());
        target.log(Event.of(Action.MOVE, EntryPath.of(parent, path.key(), moved.entry()))
                .withDetail(Event.OTHER_SPACE));
        Audit.recordSuccess(connection, caller.actor(), "unrestrict-folder", path.space() + " group=" + group.name());
        Accounts.delete(connection, group, caller.actor());
    }

    /** Returns the group that has this folder. */
    private static Account requireManager(Connection connection, FilePath folder, Caller caller) throws SQLException {
        PathLookup.require(connection, folder, caller.requireSignIn());
        Roles.require(connection, folder.space(), caller, GroupRole.MANAGER, "restrict a folder or open it again");
        if (!folder.isFolder() || folder.isPublic() || !Accounts.get(connection, folder.space()).isGroup()) {
            throw MALFORMED.because("only a folder of a group can be restricted");
        }
        return Accounts.get(connection, folder.space());
    }

    /** S3 finds the versions and locks of a file only through its bucket, which is a folder at the top of a space. */
    private static void requireOutsideVersioning(Connection connection, Found folder) throws SQLException {
        if (!folder.path().isTop()) {
            Sql.each(connection, BUCKET, row -> {
                throw (row.getBoolean(1) ? OBJECT_LOCKED : FORBIDDEN).because(
                        "an S3 bucket with versioning or object lock cannot have restricted folders");
            }, folder.space(), folder.entries().get(1));
        }
    }

    private static Map<String, GroupRole> keepers(Connection connection, Account group, List<String> members)
            throws SQLException {
        List<String> names = members.stream().map(name -> Account.parseName(name).orElse("")).toList();
        Map<String, GroupRole> roles = new LinkedHashMap<>();
        Sql.each(connection, KEEPERS, row -> roles.put(row.getString(1), GroupRole.parse(row.getString(2))),
                group.id(), Sql.array(connection, "text", names, name -> name));
        if (!roles.keySet().containsAll(names)) {
            throw MALFORMED.because("only members of the group can keep the folder; add other people afterwards");
        }
        return roles;
    }

    private static FilePath place(Connection connection, FilePath top) throws SQLException {
        return Sql.first(connection, PLACE, row -> FilePath.parse(row.getString(1), row.getString(2)), top.space())
                .filter(_ -> top.isTop()).orElseThrow(() -> MALFORMED.because("this is not a restricted folder"));
    }
}
