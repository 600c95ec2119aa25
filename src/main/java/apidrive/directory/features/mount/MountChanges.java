package apidrive.directory.features.mount;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SPACE_ENCRYPTED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.MountRule;
import apidrive.directory.files.change.Renames;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * Renames, moves and declines the mounts of a caller with an account. No file changes by that. Methods throw
 * FILE_NOT_FOUND for an unknown mount, and FORBIDDEN. Thread-safe.
 */
public record MountChanges(Database database, Caller caller) {
    private static final String PLACE = """
            UPDATE directory.mount SET parent = NULLIF(?::bigint, ?), name = ?, is_declined = false
             WHERE space = ? AND id = ?""";
    private static final String PUT = """
            INSERT INTO directory.mount (space, target, target_space, parent, name, is_declined, is_separate)
            VALUES (?, ?, ?, NULLIF(?::bigint, ?), ?, ?, true) ON CONFLICT (space, target, target_space) DO UPDATE
               SET parent = excluded.parent, name = excluded.name, is_declined = excluded.is_declined,
                   is_separate = true""";
    private static final String FIND_BY_TARGET = """
            SELECT id FROM directory.mount
             WHERE space = ? AND target = ? AND target_space = (SELECT space FROM directory.space WHERE name = ?)""";
    private static final String DECLINE = "UPDATE directory.mount SET is_declined = true WHERE space = ? AND id = ?";
    private static final String DELETE = "DELETE FROM directory.mount WHERE space = ? AND id = ?";

    /**
     * Shows a mount in a folder under a name, also one that was declined. Throws FILE_EXISTS if the given name is
     * taken, FILE_NOT_FOUND for a missing folder, MALFORMED and SPACE_ENCRYPTED.
     *
     * @param folder in the space that has the mount; empty to leave it where it is or was
     * @param name   empty to keep its name, with a number if a declined mount has lost it
     */
    public void place(long id, Optional<FilePath> folder, Optional<String> name) {
        Mounts mounts = Mounts.of(database, caller);
        Mount mount = find(mounts, id);
        FilePath to = folder.orElse(mount.folder());
        name.ifPresent(MountChanges::requireName);
        requireMovable(mount, to);
        if (!mount.key().endsWith("/") && name.filter(Renames::isTemporary).isPresent()) {
            throw FORBIDDEN.because("an editor that saves by renaming would replace the shared file with a private "
                    + "copy; let it write to '" + mount.name() + "' itself");
        }
        if (mount.isPersonal() && mounts.own().isEncrypted() && !to.isTop()) {
            throw SPACE_ENCRYPTED.because("groups and shares stay at the top of encrypted files");
        }
        database.run(connection -> {
            MountSpace space = MountSpace.lock(connection, to.space());
            Found found = PathLookup.require(connection, to, caller);
            long parent = found.last();
            String chosen = name.orElse(mount.name());
            if (isTaken(connection, found, chosen, Optional.of(id))) {
                if (name.isPresent() || mount.state() != Mount.State.DECLINED) {
                    throw Change.exists(to.child(chosen));
                }
                chosen = MountNames.choose(connection, space, parent, List.of(MountNames.Wish.of(mount))).get(0);
            }
            Sql.run(connection, PLACE, parent, space.top(), chosen, space.number(), id);
        });
    }

    /** Removes a mount from the person's tree until they take it back. One whose access has ended is deleted. */
    public void decline(long id) {
        Mount mount = find(Mounts.of(database, caller), id);
        if (!mount.mayDecline()) {
            throw FORBIDDEN.because(mount.isPersonal() ? "a limited key or app password cannot remove a group or share"
                    : "a restricted folder cannot be deleted; a manager can open it to the whole group first");
        }
        database.run(connection -> Sql.run(connection, mount.target().isPresent() ? DECLINE : DELETE,
                MountSpace.lock(connection, mount.folder().space()).number(), id));
    }

    /**
     * Creates or moves a mount in the space of {@code folder}, in the caller's transaction. Checks no rights, so the
     * mount can be there before the access. It is shown even if another mount contains its target. Throws FILE_EXISTS
     * and MALFORMED.
     */
    public static void put(Connection connection, Found target, Found folder, String name, boolean isDeclined)
            throws SQLException {
        requireName(name);
        MountSpace space = MountSpace.lock(connection, folder.path().space());
        Optional<Long> existing = findByTarget(connection, space, target.path().space(), target.last());
        if (!isDeclined && isTaken(connection, folder, name, existing)) {
            throw Change.exists(folder.path().child(name));
        }
        Sql.run(connection, PUT, space.number(), target.last(), target.space(), folder.last(), space.top(), name,
                isDeclined);
    }

    /** Deletes the mount of an entry, if any, and so frees its name, in the caller's transaction. Checks no rights. */
    public static void delete(Connection connection, String holder, String targetSpace, long target)
            throws SQLException {
        MountSpace space = MountSpace.lock(connection, holder);
        Optional<Long> id = findByTarget(connection, space, targetSpace, target);
        if (id.isPresent()) {
            Sql.run(connection, DELETE, space.number(), id.get());
        }
    }

    private static Optional<Long> findByTarget(Connection connection, MountSpace space, String targetSpace,
            long target) throws SQLException {
        return Sql.first(connection, FIND_BY_TARGET, row -> row.getLong(1), space.number(), target, targetSpace);
    }

    private static Mount find(Mounts mounts, long id) {
        return mounts.all().stream().filter(mount -> mount.id() == id).findFirst()
                .orElseThrow(() -> FILE_NOT_FOUND.because("you have no group or share with this id"));
    }

    private static void requireMovable(Mount mount, FilePath to) {
        if (!mount.mayMove()) {
            throw FORBIDDEN.because("you may not rename or move '" + mount.name() + "'");
        }
        if (!to.isFolder()) {
            throw MALFORMED.because("the path of a folder ends in a slash");
        }
        if (!to.space().equals(mount.folder().space())) {
            throw FORBIDDEN.because(mount.isPersonal()
                    ? "'" + mount.name() + "' is not yours, so it can only be moved among your own folders"
                    : "'" + mount.name() + "' is a restricted folder, so it can only be moved within its group")
                    .withReason("not-movable");
        }
    }

    private static void requireName(String name) {
        FileName.require(name);
        if (name.isEmpty() || name.contains("/") || !FileName.withSafeStart(name).equals(name)) {
            throw MALFORMED.because("a name is not empty, has no slash, and does not begin with a byte order mark");
        }
    }

    private static boolean isTaken(Connection connection, Found folder, String name, Optional<Long> ownId)
            throws SQLException {
        return EntryRows.find(connection, folder.space(), folder.last(), name).isPresent()
                || EntryRows.find(connection, folder.space(), folder.last(), name + "/").isPresent()
                || MountRule.find(connection, folder, name).filter(id -> !ownId.equals(Optional.of(id))).isPresent();
    }
}
