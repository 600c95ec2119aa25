package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.SQLException;
import java.util.Optional;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;

/** The rules of moving and copying within one space. Each method is a part of a change. */
public final class MoveOrCopy {
    private MoveOrCopy() {
    }

    /** Moves a file or folder, and returns its new path. */
    public static FilePath move(Change change, FilePath from, FilePath newPath, Precondition condition,
            boolean isOverwrite) throws SQLException {
        ChangeTarget source = change.targetOfMove(from);
        Found folder = change.destinationFolder(newPath);
        condition.require(source.current());
        source.require(Right.CHANGE);
        if (source.folder() != folder.last()) {
            source.require(Right.READ, Right.DELETE);
        }
        if (from.isFolder() && !source.locked().found().inherited().has(Right.CHANGE)) {
            FolderRows.requireRights(change.connection(), source, change.caller());
        }
        if (folder.entries().contains(source.entry())) {
            throw MALFORMED.because("a folder cannot be moved into itself").withReason("into-itself");
        }
        Optional<Renames.Holder> holder = Renames
                .lockHolder(change.connection(), change.caller(), change.now(), folder, newPath.key(),
                        Optional.of(from.key()))
                .filter(found -> !found.isSave() || canBecomeVersion(source, found));
        if (holder.isEmpty()) {
            if (source.folder() != folder.last()) {
                folder.require(Right.ADD);
            }
            change.requireUnlocked(folder.space(), folder.path());
            FolderRows.requirePathsFit(change.connection(), source.space(), source.entry(), from, newPath);
            change.move(source.entry(), folder, newPath.key());
            if (source.locked().state().hasLocks()) {
                LockRows.follow(change.connection(), from, EntryPath.of(folder, newPath.key(), source.entry()));
            }
        } else if (holder.get().row().entry() == source.entry()) {
            return newPath;
        } else {
            requireOverwrite(newPath, isOverwrite || holder.get().isSave());
            moveOntoFile(change, change.target(source.locked()), folder, newPath.key(), holder.get());
        }
        if (source.folder() == folder.last() && !from.isFolder() && !from.isPublic()) {
            Renames.record(change.connection(), change.caller(), change.now(), source, newPath.key());
        }
        long moved = holder.map(found -> found.row().entry()).orElse(source.entry());
        EntryPath arrived = EntryPath.of(folder, newPath.key(), moved);
        change.log(Event.of(Action.MOVE, arrived).from(source.entryPath()));
        return newPath;
    }

    /** Whether moving a file to the old name of a renamed one is a save. Renaming a file back is none. */
    private static boolean canBecomeVersion(ChangeTarget source, Renames.Holder renamed) {
        return renamed.row().entry() != source.entry() && source.rights().has(Right.READ)
                && source.rights().has(Right.DELETE);
    }

    /** Makes a file a new version of another. The source's past stays in the trash; a new public file has none. */
    private static void moveOntoFile(Change change, ChangeTarget source, Found folder, String key,
            Renames.Holder holder) throws SQLException {
        source.require(Right.READ, Right.DELETE);
        FileVersion moved = source.current().orElseThrow();
        FileVersion old = change.current(folder.space(), holder.row(), key).orElseThrow();
        FileWrite write = new FileWrite(change, VersionDraft.of(moved).orMediaTypeOf(old));
        LockedPath target = change.lock(folder.path().child(key));
        if (holder.isSave()) {
            write.save(target, folder, holder);
            EntryRows.moveProperties(change.connection(), source.space(), source.entry(), holder.row().entry());
        } else {
            write.to(target, Precondition.NONE);
        }
        if (source.path().isPublic() && moved.number() == 1) {
            change.delete(source.locked());
        } else {
            change.leaveInTrash(source);
        }
    }

    /** Copies a file, or begins to copy a folder. The calling method must finish the result after the commit. */
    public static Optional<FolderCopy> copy(Change change, FilePath from, Optional<Integer> version, FilePath newPath,
            Precondition condition, boolean isOverwrite) throws SQLException {
        Found source = FileLookup.requireRead(change.connection(), from, change.caller());
        Found folder = change.destinationFolder(newPath);
        if (from.isFolder()) {
            folder.require(Right.ADD);
            return FolderCopy.begin(change, source, folder, newPath);
        }
        FileVersion current = FileLookup.current(change.connection(), source);  // once: the source is not locked
        condition.require(Optional.of(current));
        FileVersion copied = version.isEmpty() ? current
                : FileLookup.version(change.connection(), source, version, change.caller());
        EntryPath copy = new FileWrite(change, VersionDraft.of(copied)).to(change.lock(newPath), existing -> {
            if (existing.isPresent()) {
                requireOverwrite(newPath, isOverwrite);
            }
        }).file();
        change.log(Event.of(Action.COPY, copy).from(EntryPath.of(source)));
        return Optional.empty();
    }

    private static void requireOverwrite(FilePath path, boolean isOverwrite) {
        if (!isOverwrite || path.isFolder()) {
            throw Change.exists(path);
        }
    }
}
