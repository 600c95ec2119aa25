package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.history.History;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.ContentRows;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.ImportedRows;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.rows.TrashRows;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;

/**
 * What one caller changes in a transaction. {@link Directory#change} has locked the space, so no other transaction
 * moves a folder there, or deletes one with anything in it, before this one ends.
 *
 * <p>Its {@link RowWriter} decides when its rows are written; the {@link #connection} always sees them.
 */
public final class Change {
    /** What a change does. It runs again from the start if its transaction is retried. */
    @FunctionalInterface
    public interface Work<T> {
        T on(Change change) throws SQLException;
    }

    private final RowWriter rows;
    private final boolean isExclusive;
    private final Caller caller;
    private final EncryptionRule encryption;
    private final Map<FilePath, LockedPath> lockedEarly = new HashMap<>();
    private long addedBytes;

    /** {@code locked} are the paths that the transaction has locked for this change. */
    Change(RowWriter rows, boolean isExclusive, Caller caller, EncryptionRule encryption, List<LockedPath> locked) {
        this.rows = rows;
        this.isExclusive = isExclusive;
        this.caller = caller;
        this.encryption = encryption;
        locked.forEach(path -> lockedEarly.put(path.path(), path));
    }

    /** Returns the connection. A change that never asks for it can share its statements with other changes. */
    public Connection connection() throws SQLException {
        return rows.connection();
    }

    public Caller caller() {
        return caller;
    }

    public Instant now() {
        return rows.time().now();
    }

    /** If true, the transaction has the exclusive lock of the space, and needs no other lock against changes. */
    public boolean isExclusive() {
        return isExclusive;
    }

    /** The bytes by which the current files of a private space have grown; negative if they have shrunk. */
    long addedBytes() {
        return addedBytes;
    }

    void write(PendingRows more) throws SQLException {
        rows.write(more);
    }

    /**
     * Looks up a path, and locks its file. Checks no rights. For a path that {@link Directory#changeFiles} was given,
     * the first call runs no statement.
     */
    public LockedPath lock(FilePath path) throws SQLException {
        PathLookup.Request request = new PathLookup.Request(path, caller);
        LockedPath early = lockedEarly.remove(path);
        if (early == null) {
            return LockedPath.lock(connection(), List.of(request), now()).get(request);
        }
        encryption.requirePath(early.found());
        return early;
    }

    /** Counts files that become current in a private space; {@code bytes} is negative if they stop being so. */
    public void addUsed(long bytes) {
        addedBytes += bytes;
    }

    public Instant releaseAt() {
        return rows.time().releaseAt();
    }

    /** Adds the content of a file that the caller is about to write. Throws FORBIDDEN if it can write none there. */
    public void addContent(LockedPath target, VersionDraft draft) throws SQLException {
        if (!target.found().exists()) {
            target.found().require(Right.ADD);  // first, so that a stranger does not learn that the space is encrypted
        }
        addContent(target.found().space(), draft);
    }

    public void addContent(int space, VersionDraft draft) throws SQLException {
        requireContent(draft.object().label(), draft.metadata());
        write(new PendingRows(space).insert(new ContentRows.NewContent(draft, caller.owner())));
    }

    /** Deletes a locked file with all its versions. */
    public void delete(LockedPath file) throws SQLException {
        addUsed(-usedBy(file));
        write(new PendingRows(file.found().space()).deleteFile(file.found().last()));
    }

    private long usedBy(LockedPath entry) throws SQLException {
        if (entry.path().isPublic()) {
            return 0;
        }
        return entry.version().isPresent() && !entry.hasOlderVersions() ? entry.version().get().object().size()
                : Ledger.usedBy(connection(), entry.found().space(), entry.found().last());
    }

    /** Moves an entry into a folder. Fails if the folder has an entry with this key. */
    public void move(long entry, Found folder, String key) throws SQLException {
        EntryRows.move(connection(), folder.space(), entry, folder.last(), key, now());
    }

    /** Deletes a folder that is {@linkplain EntryRows#isEmpty empty}. */
    void deleteEmptyFolder(ChangeTarget folder) throws SQLException {
        if (folder.path().keys().size() < FilePath.MAX_NAMES) {  // the nameless file counts as one more
            LockedPath nameless = lock(folder.path().asFile());
            if (nameless.found().exists()) {
                delete(nameless);
            }
        }
        EntryRows.delete(connection(), folder.space(), List.of(folder.entry()), now());
    }

    /** Deletes those of the folders in a bucket that existed only for keys that are gone. Call this last. */
    public void deleteUnusedFolders(List<EntryPath> folders) throws SQLException {
        if (!folders.isEmpty()) {
            write(new PendingRows(folders.get(0).space()).deleteUnusedFolders(
                    folders.stream().map(folder -> new UnusedFolders.Left(folder, caller)).toList()));
        }
    }

    /** Moves a locked entry to the trash, for as long as its space keeps history. */
    public void moveToTrash(ChangeTarget target) throws SQLException {
        moveToTrash(target, null);
    }

    /** Moves a locked entry to the trash until {@code endsAt}, when {@link TrashCleanupJob} deletes all of it. */
    public void moveToTrash(ChangeTarget target, Instant endsAt) throws SQLException {
        moveToTrash(target, endsAt, false);
    }

    private void moveToTrash(ChangeTarget target, Instant endsAt, boolean isMoved) throws SQLException {
        if (!History.NO_END.equals(endsAt)) {
            addUsed(-usedBy(target.locked()));
        }
        write(new PendingRows(target.space()).moveToTrash(
                new TrashRows.NewItem(target.entry(), target.path(), caller, Optional.ofNullable(endsAt), isMoved)));
    }

    /**
     * Leaves a locked entry in the trash after its bytes have moved onto another file or to another space. Its shares
     * end.
     */
    public void leaveInTrash(ChangeTarget source) throws SQLException {
        moveToTrash(source, null, true);
        Renames.endShares(connection(), source.space(), source.entry());
    }

    /**
     * Deletes one version of a locked file for good. The newest of the others becomes the current one. Without any,
     * the file is deleted, and the result is false.
     */
    public boolean deleteVersion(int space, long file, int version) throws SQLException {
        addUsed(-Ledger.usedBy(connection(), space, file));
        deleteHistory(space, file, version);
        if (!EntryRows.setNewestVersion(connection(), space, file)) {
            EntryRows.delete(connection(), space, List.of(file), now());
            return false;
        }
        addUsed(Ledger.usedBy(connection(), space, file));
        return true;
    }

    /** Deletes a version of a locked file for good that is history, and so neither current nor in the quota. */
    public void deleteHistory(int space, long file, int version) throws SQLException {
        write(new PendingRows(space).deleteVersion(file, version));
    }

    /** Records where an imported file or folder comes from. */
    public void recordImport(int space, ImportedRows.Row row) throws SQLException {
        write(new PendingRows(space).recordImport(row));
    }

    /** Adds a row to the log of changes. */
    public void log(Action action, EntryPath target) throws SQLException {
        log(Event.of(action, target));
    }

    /** Adds a row to the log of changes. */
    public void log(Event event) throws SQLException {
        log(List.of(event));
    }

    /** Adds any number of rows to the log of changes, in this order and with one statement. */
    public void log(List<Event> events) throws SQLException {
        if (!events.isEmpty()) {
            write(new PendingRows(events.get(0).target().space())
                    .log(events.stream().map(event -> new ChangeTable.Row(caller, event)).toList()));
        }
    }

    public boolean allows(Action action) {
        return encryption.allows(action);
    }

    /** Throws SPACE_ENCRYPTED unless the space allows the action. A change calls this for a second action. */
    public void require(Action action) {
        encryption.requireAction(action);
    }

    /** Throws SPACE_ENCRYPTED unless the space allows a file with this label and metadata. */
    public void requireContent(Label label, Map<String, String> metadata) {
        encryption.requireContent(label, metadata);
    }

    /** Throws SPACE_ENCRYPTED in an encrypted space, which no file can enter or leave without a client. */
    public void requireUnencrypted() {
        encryption.requireUnencrypted();
    }

    /** Throws FILE_LOCKED if a lock keeps the caller from writing this file, or adding to this folder. */
    public void requireUnlocked(int space, FilePath path) throws SQLException {
        LockRows.requireWritable(connection(), space, path, caller);
    }

    /** Checks the locks of a path, or of a folder above it, like {@link #requireUnlocked(int, FilePath)}. */
    void requireUnlocked(LockedPath below, FilePath path) throws SQLException {
        if (below.state().hasLocks()) {
            requireUnlocked(below.found().space(), path);
        }
    }

    /** Throws FILE_LOCKED unless the locks let the caller remove a path; returns those that end with it. */
    public List<Lock> requireRemovable(LockedPath target) throws SQLException {
        return !target.state().hasLocks() ? List.of()
                : LockRows.requireRemovable(connection(), target.found().space(), target.path(), caller);
    }

    /** Throws SPACE_ENCRYPTED and KEY_CONFLICT unless the space allows these names. */
    void requireNames(FilePath path) {
        encryption.requireNames(path);
    }

    /** Returns a folder, creating it and its parents if they are missing. */
    public Found folder(FilePath path) throws SQLException {
        requireNames(path);
        LockedPath target = lock(path);
        Found found = target.found();
        if (found.exists()) {
            return found;
        }
        found.require(Right.ADD);
        Rights rights = found.mayPut() ? found.rights() : found.inherited();
        return new Found(found.space(), path, createEntries(target).entries(), found.inherited(),
                caller.uploader(path) == null ? rights : Rights.ALL, found.grants());
    }

    /** Creates the entries of a path that are missing. Checks locks and mounts, but no rights. */
    EntryPath createEntries(LockedPath target) throws SQLException {
        FilePath path = target.path();
        List<Long> entries = new ArrayList<>(target.found().entries());
        requireUnlocked(target, path.first(entries.size() - 1));
        target.mounts().requireCreatable(target.found(), caller);
        PendingRows created = new PendingRows(target.found().space());
        for (long entry : target.newEntries()) {
            FilePath next = path.first(entries.size());
            created.insert(new EntryRows.NewEntry(entry, entries.getLast(), next, caller));
            entries.add(entry);
        }
        write(created);
        return new EntryPath(target.found().space(), path, entries);
    }

    /**
     * Finds and locks a file or folder that the caller may see and is about to remove, and ends the {@link Lock}s on
     * it. Throws FILE_NOT_FOUND, FILE_LOCKED, and MALFORMED for a top folder.
     */
    public ChangeTarget target(FilePath path) throws SQLException {
        return target(lockBelowTop(path));
    }

    /** Like {@link #target(FilePath)}, for a path that has just been locked. */
    public ChangeTarget target(LockedPath locked) throws SQLException {
        return target(locked, _ -> true);
    }

    /** Like {@link #target(FilePath)}, for a move in the space, which the locks of people follow. */
    ChangeTarget targetOfMove(FilePath path) throws SQLException {
        return target(lockBelowTop(path), lock -> !lock.isPersonal());
    }

    private LockedPath lockBelowTop(FilePath path) throws SQLException {
        if (path.isTop()) {
            throw MALFORMED.because("the top folder of a space cannot be moved or deleted");
        }
        return lock(path);
    }

    private ChangeTarget target(LockedPath locked, Predicate<Lock> isEnding) throws SQLException {
        if (!locked.found().isVisible()) {
            throw PathLookup.notFound(locked.path());
        }
        List<Lock> ended = requireRemovable(locked).stream().filter(isEnding).toList();
        if (!ended.isEmpty()) {  // otherwise the change needs no connection
            LockRows.delete(connection(), locked.found().space(), ended);
        }
        return new ChangeTarget(locked);
    }

    /**
     * Finds and locks a file or folder whose date, properties or versions the caller is about to change. Throws
     * FILE_NOT_FOUND, FORBIDDEN, FILE_LOCKED, and what {@code condition} throws.
     */
    public Found lockForAnnotation(FilePath path, Precondition condition) throws SQLException {
        Found found = PathLookup.require(connection(), path, caller);
        found.require(Right.CHANGE);
        EntryRows.lockForAnnotation(connection(), found);
        if (PathLookup.require(connection(), path, caller).last() != found.last()) {
            return lockForAnnotation(path, condition);  // another transaction moved it away meanwhile
        }
        condition.require(FileLookup.ifFile(connection(), found));
        requireUnlocked(found.space(), path);
        return found;
    }

    /** Sets the values that {@code stat} has on the current version of a file from {@link #lockForAnnotation}. */
    public void touch(Found file, FileStat stat) throws SQLException {
        if (FileRows.setStat(connection(), file.space(), file.last(), FileLookup.current(connection(), file), stat)) {
            log(Action.TOUCH, EntryPath.of(file));
        }
    }

    /**
     * Returns the destination folder of a move or copy, creating it if necessary. The caller needs the SEE right
     * there, because the outcome reveals whether the name is in use. Throws FILE_EXISTS if a mount has the name.
     */
    public Found destinationFolder(FilePath path) throws SQLException {
        PathLookup.find(connection(), path, caller).require(Right.SEE);
        encryption.requireNames(path);
        Found folder = folder(path.parent());
        MountRule.requireFree(connection(), folder, path);
        return folder;
    }

    /** Throws FILE_EXISTS if {@code path}, which is in {@code folder}, exists. Also throws FILE_LOCKED. */
    public void requireFree(Found folder, FilePath path) throws SQLException {
        requireUnlocked(folder.space(), folder.path());
        if (EntryRows.find(connection(), folder.space(), folder.last(), path.key()).isPresent()) {
            throw exists(path);
        }
    }

    Optional<FileVersion> current(int space, EntryRows.Locked entry, String name) throws SQLException {
        return entry.version().isEmpty() ? Optional.empty()
                : FileRows.find(connection(), space, entry.entry(), entry.version().get(), name);
    }

    public static RuntimeException exists(FilePath path) {
        return FILE_EXISTS.because("'" + path + "' exists already");
    }
}
