package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FOLDER_NOT_EMPTY;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import apidrive.cluster.release.PinId;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.history.History;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.quota.RemainingQuota;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.rows.LockedVersions;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.object.write.NewPin;

/**
 * Changes files and folders. Each method is one transaction, which checks the caller's rights and the precondition,
 * and adds a row to the log of changes. If several clients change a file at the same time with the precondition that
 * it is unchanged, exactly one of them succeeds. Thread-safe.
 *
 * <p>Methods throw FILE_NOT_FOUND, FORBIDDEN, FILE_LOCKED, OBJECT_LOCKED, QUOTA_EXCEEDED, SPACE_ENCRYPTED, MALFORMED,
 * and any error from the precondition.
 */
public final class Directory {
    private final Database database;
    private final Supplier<NodeId> id;
    private final InstantSource clock;
    private final LongSupplier diskRoom;
    private final Transactions transactions;

    /** What a transaction without a result does. */
    @FunctionalInterface
    public interface Step {
        void on(Change change) throws SQLException;
    }

    /**
     * @param id            returns the id of the directory, which owns the pins
     * @param restoreWindow how long nodes keep the bytes of deleted files, in case a backup is restored
     * @param beforeChange  throws if this node may not change files
     * @param diskRoom      returns the bytes of {@link #room}
     */
    public Directory(Database database, Supplier<NodeId> id, InstantSource clock, Duration restoreWindow,
            Runnable beforeChange, Transactions.OwnerCheck ownerCheck, LongSupplier diskRoom) {
        this.id = id;
        this.database = database;
        this.clock = clock;
        this.diskRoom = diskRoom;
        this.transactions = new Transactions(database, clock, restoreWindow, this::room, beforeChange, ownerCheck);
    }

    /** The room on the directory's disk. While it is full, all changes but deletions throw NO_FREE_SLOT. */
    public DirectoryRoom room() {
        return new DirectoryRoom(diskRoom.getAsLong());
    }

    /** Returns the id of a new content, which is also the pin of its chunks. */
    public UUID newPin() {
        return PinId.create(id.get());
    }

    /** Returns a pin for the chunks of a new file of this caller. */
    public NewPin newPin(Caller caller) {
        return new NewPin(newPin(), caller.owner(), database, clock);
    }

    /**
     * Runs the checks of {@link #put} before the client sends the bytes. Changes and logs nothing.
     *
     * @return the remaining quota in bytes; {@link Long#MAX_VALUE} without a quota. Early refusals would reveal it to
     *         the byte, so a link, or a caller that may only add, gets a mere upper bound; {@link #put} is exact
     */
    public long requirePut(FilePath path, Caller caller, Precondition condition) {
        requireFile(path);
        return database.autocommit(connection -> {
            EncryptionRule.check(connection, path, caller);
            PathState file = PathState.find(connection, path, caller);
            Found found = file.found();
            if (found.isVisible() || found.exists() && found.mayPut()) {
                condition.require(file.version());
                found.require(found.rightToWrite());
            } else {
                found.require(Right.ADD);
                condition.require(Optional.empty());
            }
            if (file.hasLocks()) {
                LockRows.requireWritable(connection, found.space(), found.isVisible() ? path : path.parent(), caller);
            }
            transactions.requireRoom(Action.WRITE, caller);
            return found.rights().has(Right.SEE) && !caller.isLink() ? RemainingQuota.forFile(connection, file)
                    : RemainingQuota.bound(connection, path.space());
        });
    }

    /** Checks that a file or folder can be copied or moved to another space, before its bytes are copied. */
    public void requireSource(FilePath path, FilePath to, Caller caller, Precondition condition, boolean isMove) {
        database.inSnapshot(connection -> {
            Found source = FileLookup.requireRead(connection, path, caller);
            condition.require(FileLookup.ifFile(connection, source));
            if (isMove) {
                source.rights().require(path, Right.CHANGE, Right.DELETE);
                LockRows.requireRemovable(connection, source.space(), path, caller);
                LockedVersions.requireMovable(connection, source.space(), source.last());
            }
            FolderRows.requirePathsFit(connection, source.space(), source.last(), path, to);
            transactions.requireRoom(Action.COPY, caller);
            return source;
        });
    }

    /** Returns how a space stores new files. Throws NOT_FOUND. */
    public SpaceSettings settings(String space) {
        return Spaces.settings(database, space);
    }

    /** Returns the {@link #settings} of the space of an account, or of one of its groups; empty for other spaces. */
    public Optional<SpaceSettings> settingsOfOwn(String space, UUID account) {
        return Spaces.settingsOfOwn(database, space, account);
    }

    /** Writes a file, and creates the folders that are missing. */
    public WrittenVersion put(FilePath path, Caller caller, Precondition condition, VersionDraft draft) {
        return put(path, caller, condition, draft, _ -> { });
    }

    /** Writes a file, and then runs {@code last} in the same transaction. */
    public WrittenVersion put(FilePath path, Caller caller, Precondition condition, VersionDraft draft, Step last) {
        requireFile(path);
        if (path.isPublic() == draft.encrypted().isPresent()) {
            throw new IllegalArgumentException("contents have a key in private spaces, and only there");
        }
        return changeFiles(Action.WRITE, List.of(path), caller, change -> {
            WrittenVersion written = put(change, path, condition, draft);
            last.on(change);
            return written;
        });
    }

    /** Writes a file as a part of a change. */
    public static WrittenVersion put(Change change, FilePath path, Precondition condition, VersionDraft draft)
            throws SQLException {
        LockedPath target = change.lock(path);
        change.addContent(target, draft);
        WrittenVersion written = new FileWrite(change, draft).to(target, condition);
        change.log(Action.WRITE, written.file());
        return written;
    }

    /** Sets the values that {@code stat} has on the current version of a file. Makes no new version. */
    public void touch(FilePath path, Caller caller, Precondition condition, FileStat stat) {
        requireFile(path);
        run(Action.TOUCH, path, caller, change -> change.touch(change.lockForAnnotation(path, condition), stat));
    }

    /** Creates a folder, and the missing folders above it; returns false if it exists and the caller may see it. */
    public boolean createFolder(FilePath path, Caller caller) {
        return change(Action.CREATE, path, caller, change -> createFolder(change, path));
    }

    /** Creates a folder as a part of a change; returns false if it exists and the caller may see it. */
    public static boolean createFolder(Change change, FilePath path) throws SQLException {
        Found found = PathLookup.find(change.connection(), path, change.caller());
        if (found.isVisible()) {
            return false;
        }
        found.require(Right.ADD);
        Found created = change.folder(path);
        boolean isChanged = EntryRows.setExplicit(change.connection(), created.space(), created.last(), true);
        if (!isChanged && !found.exists()) {
            return false;  // another transaction created it meanwhile
        }
        change.log(Action.CREATE, EntryPath.of(created));
        return true;
    }

    /**
     * Deletes a file with all its versions, or a folder. If the caller {@linkplain History#mayRemove may not remove
     * history}, moves it to the trash instead, and returns false. Throws FOLDER_NOT_EMPTY if the folder contains
     * something and {@code isRecursive} is false.
     */
    public boolean delete(FilePath path, Caller caller, Precondition condition, boolean isRecursive) {
        return changeFiles(Action.DELETE, List.of(path), caller, change -> {
            ChangeTarget target = change.target(path);
            condition.require(target.current());
            target.require(Right.DELETE);
            StrangerRule.requireDeletable(change, target.locked());
            boolean isEmpty =
                    path.isFolder() && EntryRows.isEmpty(change.connection(), target.space(), target.entry());
            if (path.isFolder() && !isEmpty) {
                if (!isRecursive) {
                    throw FOLDER_NOT_EMPTY.because("to delete everything in it, add the parameter recursive");
                }
                FolderRows.requireRights(change.connection(), target, caller);
            }
            boolean isFinal = isEmpty || History.mayRemove(path.space(), caller, target.locked().isManager());
            if (!isFinal) {
                change.moveToTrash(target);
            } else if (isEmpty) {
                // The trigger would speak of a file, which the caller does not see behind its delete marker.
                LockedVersions.requireMovable(change.connection(), target.space(), target.entry());
                change.deleteEmptyFolder(target);
            } else if (path.isFolder()) {
                change.moveToTrash(target, change.now());  // expires now: TrashCleanupJob deletes the rows in batches
            } else {
                change.delete(target.locked());
            }
            change.log(isFinal ? Action.DELETE : Action.TRASH, target.entryPath());
            return isFinal;
        });
    }

    /**
     * Deletes an earlier version of a file for good. {@code condition} is on the current one. Throws MALFORMED for the
     * current version, and FORBIDDEN unless the caller {@linkplain History#mayRemove may remove history}.
     */
    public void deleteVersion(FilePath path, int number, Caller caller, Precondition condition) {
        requireFile(path);
        run(Action.DELETE, path, caller, change -> {
            Found file = change.lockForAnnotation(path, condition);
            file.require(Right.DELETE);
            History.requireRemover(change.connection(), path.space(), caller);
            FileVersion version = FileLookup.version(change.connection(), file, Optional.of(number), caller);
            if (version.number() == FileLookup.current(change.connection(), file).number()) {
                throw MALFORMED.because("this is the current version; restore another one first, or delete the file");
            }
            change.deleteVersion(file.space(), file.last(), number);
            change.log(Action.PRUNE, EntryPath.of(file));
        });
    }

    /**
     * Renames or moves a file, or a folder with everything in it. Renaming needs the right to change. Moving to
     * another folder or onto another file also needs the rights to read and delete, because other rights apply there.
     *
     * @param to          the new path; for a file it may also be the folder to move it to
     * @param isOverwrite whether a file that exists at the new path gets a new version; otherwise throws FILE_EXISTS
     * @return the new path
     */
    public FilePath move(FilePath from, FilePath to, Caller caller, Precondition condition, boolean isOverwrite) {
        FilePath newPath = destination(from, to);
        return change(Action.MOVE, from, caller,
                change -> MoveOrCopy.move(change, from, newPath, condition, isOverwrite));
    }

    /**
     * Copies a version of a file, or a folder with the current versions of all files in it. The copies share the
     * stored bytes. A large folder takes {@linkplain FolderCopy several transactions}.
     *
     * @param version     number of the version; empty for the current one
     * @param to          the path of the copy; for a file it may also be the folder to copy it to
     * @param isOverwrite whether a file that exists at this path gets a new version; otherwise throws FILE_EXISTS
     * @return the path of the copy
     */
    public FilePath copy(FilePath from, Optional<Integer> version, FilePath to, Caller caller, Precondition condition,
            boolean isOverwrite) {
        FilePath newPath = destination(from, to);
        TimeLimit.explainTimeout(() -> change(Action.COPY, from, caller,
                change -> MoveOrCopy.copy(change, from, version, newPath, condition, isOverwrite)))
                .ifPresent(rest -> finishCopy(rest, caller));
        return newPath;
    }

    /**
     * Copies the rest of a folder, in as many transactions as that takes. Also throws PRECONDITION_FAILED if the
     * source or the copy is moved or deleted meanwhile.
     */
    public void finishCopy(FolderCopy begun, Caller caller) {
        try {
            Optional<FolderCopy> rest = Optional.of(begun);
            while (rest.isPresent()) {
                rest = change(Action.COPY, begun.to(), caller, rest.get()::resume);
            }
        } catch (ProblemException | SqlFailure e) {
            throw FolderCopy.interrupted(e);
        }
    }

    public Instant now() {
        return clock.instant();
    }

    /**
     * Runs {@code work} in a transaction that locks the space. Checks the action last, so that only a caller with the
     * necessary rights learns that the space is encrypted. Fails if the work exceeds {@link TimeLimit#OF_REQUEST},
     * unless it moves, deletes or restores a private folder, whose size has no limit.
     */
    public <T> T change(Action action, FilePath path, Caller caller, Change.Work<T> work) {
        return transactions.change(action, path, caller, work);
    }

    /**
     * Runs a {@link #change} of at most 64 paths in one space, whose work calls {@link Change#lock} for each. Where it
     * can, it {@linkplain SharedTransactions shares its transaction}, so {@code work} may run on another thread.
     * Changes of public spaces never do, because each checks the limits of its owner.
     */
    public <T> T changeFiles(Action action, List<FilePath> paths, Caller caller, Change.Work<T> work) {
        return transactions.changeFiles(action, paths, caller, work);
    }

    /**
     * Runs a {@link #change} of two private spaces, which it locks exclusively. The first one may only lose files. The
     * work may exceed the time limit of a request, because it writes rows for each file of a folder.
     */
    public void transfer(FilePath from, FilePath to, Caller caller, Transactions.Transfer work) {
        transactions.transfer(from, to, caller, work);
    }

    /** Runs a {@link #change} that has no result. */
    public void run(Action action, FilePath path, Caller caller, Step step) {
        change(action, path, caller, change -> {
            step.on(change);
            return null;
        });
    }

    private static void requireFile(FilePath path) {
        if (path.isFolder()) {
            throw MALFORMED.because("the path of a file does not end in a slash");
        }
    }

    /** Returns the new path of a file or folder, which must be in the same space. */
    private static FilePath destination(FilePath from, FilePath to) {
        if (!from.space().equals(to.space())) {
            throw new IllegalArgumentException("rows cannot be moved or copied to another space");
        }
        return from.destination(to);
    }
}
