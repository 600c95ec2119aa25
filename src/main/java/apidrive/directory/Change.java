package apidrive.directory;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.name.FileName;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.history.History;
import apidrive.directory.history.Quota;
import apidrive.directory.history.TrashGroups;
import apidrive.directory.log.ChangeTable;
import apidrive.directory.log.EntryPath;
import apidrive.directory.log.Event;
import apidrive.directory.move.Renames;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;

/**
 * A transaction that changes files or folders for a caller. {@link Directory#change} has locked the space, so no other
 * transaction moves or deletes a folder there before this one ends.
 */
public final class Change {
    private static final int MAX_NUMBERED = 20;  // tries "(2)" to "(20)", then a random number
    private static final String TRASH_FOLDER =
            "SELECT entry FROM directory.entry WHERE space = ? AND parent IS NULL AND key = 'trash/'";
    private static final String INSERT_TRASH = """
            INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, owner, is_moved, deleted_by,
                                         group_id)
            SELECT space, ?, ?, now, COALESCE(?::timestamptz, now + make_interval(days => history_days)), ?, ?, ?, ?
              FROM directory.space, (SELECT ?::timestamptz) AS given (now) WHERE space = ?""";

    /**
     * A file or folder that is locked until this transaction ends.
     *
     * @param folder  number of the folder that contains it
     * @param current the current version of a file; empty for a folder
     */
    public record Target(int space, FilePath path, long folder, long entry, Optional<FileVersion> current,
            Rights rights, Rights inherited, EntryPath entryPath) {
        /** Throws FORBIDDEN unless the caller has these rights. */
        void require(Right... needed) {
            rights.require(path, needed);
        }
    }

    private final Connection connection;
    private final Caller caller;
    private final Instant now;
    private final Instant releaseAt;
    private final EncryptionRule encryption;
    private final AddedRows rows = new AddedRows();
    private final List<Owner> ownersOfMoved = new ArrayList<>();
    private Quota.Growth growth = Quota.Growth.NONE;

    /** Pins of deleted contents are released at {@code releaseAt}. */
    Change(Connection connection, Caller caller, Instant now, Instant releaseAt, EncryptionRule encryption) {
        this.connection = connection;
        this.caller = caller;
        this.now = now;
        this.releaseAt = releaseAt;
        this.encryption = encryption;
    }

    public Connection connection() {
        return connection;
    }

    public Caller caller() {
        return caller;
    }

    public Instant now() {
        return now;
    }

    /** Adds what this transaction has stored and freed to the counters of its space. Throws QUOTA_EXCEEDED. */
    void chargeQuota(String space, Action action) throws SQLException {
        if (action == Action.REWIND) {
            Quota.addUnchecked(connection, space, growth);
        } else {
            Quota.add(connection, space, growth);
        }
    }

    /** Counts the parts of unfinished uploads; {@code bytes} is negative if parts were removed. */
    public void addParts(long bytes) {
        growth = growth.plus(Quota.Growth.ofParts(bytes));
    }

    /** Counts contents; {@code bytes} is negative if they were deleted. */
    public void addStored(long bytes) {
        growth = growth.plus(Quota.Growth.ofStored(bytes));
    }

    /** Counts files that begin to use the quota of a private space; {@code bytes} is negative if they stop. */
    public void addUsed(long bytes) {
        growth = growth.plus(Quota.Growth.ofUsed(bytes));
    }

    /** The rows that this transaction adds. Code that inserts rows without this class counts them there. */
    public AddedRows rows() {
        return rows;
    }

    public Instant releaseAt() {
        return releaseAt;
    }

    public void addContent(int space, VersionDraft draft) throws SQLException {
        requireContent(draft.object().label(), draft.metadata());
        FileRows.insertContent(connection, space, draft, caller.owner(), now);
        addStored(draft.object().size());
        rows.add(1);
        draft.inline().ifPresent(bytes -> rows.addRewritten(bytes.data().length));
    }

    /** Deletes a file with all its versions. */
    public void delete(int space, long file) throws SQLException {
        addUsed(-Quota.usedBy(connection, space, file));
        count(FileRows.deleteAll(connection, space, List.of(file), releaseAt));
        EntryRows.delete(connection, space, List.of(file), now);
    }

    /** Moves an entry into a folder, and counts its new key. Fails if the folder has an entry with this key. */
    void move(long entry, Found folder, String key) throws SQLException {
        EntryRows.move(connection, folder.space(), entry, folder.last(), key, now).ifPresent(ownersOfMoved::add);
        rows.addName(key);
        rows.addPlace(folder.path());
    }

    /** The owners of the public entries that this transaction has moved or restored. They pay for the new names. */
    public List<Owner> ownersOfMoved() {
        return ownersOfMoved;
    }

    /** Deletes a folder that is {@linkplain EntryRows#isEmpty empty}. */
    void deleteEmptyFolder(int space, long folder) throws SQLException {
        Optional<Long> nameless = EntryRows.find(connection, space, folder, "");
        if (nameless.isPresent()) {
            delete(space, nameless.get());
        }
        EntryRows.delete(connection, space, List.of(folder), now);
    }

    /** Moves a locked entry to the trash, for as long as its space keeps history. */
    public void moveToTrash(Target target) throws SQLException {
        moveToTrash(target, null);
    }

    /** Moves a locked entry to the trash until {@code endsAt}, when {@link TrashCleanupJob} deletes all of it. */
    public void moveToTrash(Target target, Instant endsAt) throws SQLException {
        moveToTrash(target, endsAt, false);
    }

    private void moveToTrash(Target target, Instant endsAt, boolean isMoved) throws SQLException {
        if (!History.NO_END.equals(endsAt)) {
            addUsed(-Quota.usedBy(connection, target.space(), target.entry()));
        }
        long trash = Sql.first(connection, TRASH_FOLDER, row -> row.getLong(1), target.space()).orElseThrow();
        String client = TrashGroups.client(caller, isMoved);
        Sql.run(connection, INSERT_TRASH, target.entry(), target.path().toString(), endsAt,
                caller.ownerId(target.path()), isMoved, client,
                TrashGroups.find(connection, target.space(), client, now), now, target.space());
        // Second, because only the item's end tells the trigger that a locked file goes behind a delete marker.
        EntryRows.move(connection, target.space(), target.entry(), trash,
                target.entry() + (target.path().isFolder() ? "/" : ""), now);
        rows.add(1, target.path().toString());
        rows.addPlace(target.path());
    }

    /**
     * Leaves a locked entry in the trash after its bytes have moved onto another file or to another space. Its shares
     * end.
     */
    public void leaveInTrash(Target source) throws SQLException {
        moveToTrash(source, null, true);
        Renames.endShares(connection, source.space(), source.entry());
    }

    /**
     * Deletes one version of a locked file for good. The newest of the others becomes the current one. Without any,
     * the file is deleted, and the result is false.
     */
    public boolean deleteVersion(int space, long file, int version) throws SQLException {
        addUsed(-Quota.usedBy(connection, space, file));
        count(FileRows.deleteOne(connection, space, file, version, releaseAt));
        if (!EntryRows.setNewestVersion(connection, space, file)) {
            EntryRows.delete(connection, space, List.of(file), now);
            return false;
        }
        addUsed(Quota.usedBy(connection, space, file));
        return true;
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
        rows.addLogText(ChangeTable.add(connection, caller, now, events));
        events.forEach(rows::addLog);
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

    /** Throws FILE_LOCKED if a WebDAV lock keeps the caller from writing this file, or adding to this folder. */
    public void requireUnlocked(int space, FilePath path) throws SQLException {
        LockRows.requireWritable(connection, space, path, caller);
    }

    /** Returns a folder, creating it and its parents if they are missing. */
    public Found folder(FilePath path) throws SQLException {
        encryption.requireNames(path);
        return folder(path, Optional.empty());
    }

    /** Returns the folder for a write of this file, creating it and its parents if they are missing. */
    public Found folderOf(FilePath file) throws SQLException {
        encryption.requireNames(file.parent());
        return folder(file.parent(), Optional.of(file));
    }

    /** A policy can allow a file without allowing all files in its folder. */
    private Found folder(FilePath path, Optional<FilePath> file) throws SQLException {
        Found found = PathLookup.find(connection, path, caller);
        if (file.isPresent() && !found.inherited().has(Right.CHANGE) && !found.mayPut() && !path.isPublic()) {
            Found own = PathLookup.find(connection, file.get(), caller);
            if (own.mayPut()) {
                found = new Found(found.space(), path, found.entries(), found.inherited(),
                        found.rights().or(new Rights(Set.of(Right.ADD))), own.grants());
            }
        }
        if (found.exists()) {
            return found;
        }
        found.require(Right.ADD);
        List<Long> entries = new ArrayList<>(found.entries());
        requireUnlocked(found.space(), new FilePath(path.space(), path.keys().subList(0, entries.size() - 1)));
        for (String key : path.keys().subList(entries.size() - 1, path.keys().size())) {
            Optional<Long> created = EntryRows.insertFolder(connection, found.space(), entries.get(entries.size() - 1),
                    key, caller.uploader(path), caller.ownerId(path), now);
            if (created.isEmpty()) {
                return folder(path, file);  // another transaction created it meanwhile
            }
            entries.add(created.get());
            rows.addEntry(path, key);
        }
        Rights rights = found.mayPut() ? found.rights() : found.inherited();
        return new Found(found.space(), path, entries, found.inherited(),
                caller.uploader(path) == null ? rights : Rights.ALL, found.grants());
    }

    /**
     * Finds and locks a file or folder that the caller may see and is about to move or delete, and ends its WebDAV
     * locks. Throws FILE_NOT_FOUND, FILE_LOCKED, and MALFORMED for a top folder.
     */
    public Target target(FilePath path) throws SQLException {
        if (path.isTop()) {
            throw MALFORMED.because("the top folder of a space cannot be moved or deleted");
        }
        Found found = PathLookup.require(connection, path, caller);
        long folder = found.entries().get(found.entries().size() - 2);
        Optional<EntryRows.Locked> locked = EntryRows.lock(connection, found.space(), folder, path.key());
        if (locked.filter(row -> row.entry() == found.last()).isEmpty()) {
            return target(path);  // another transaction deleted it meanwhile
        }
        LockRows.delete(connection, found.space(), LockRows.requireRemovable(connection, found.space(), path, caller));
        rows.addDeletion(path);
        return new Target(found.space(), path, folder, found.last(), current(found.space(), locked.get(), path.name()),
                found.rights(), found.inherited(), EntryPath.of(found));
    }

    /**
     * Writes a new file, or a new version of one that exists. If the name belongs to a file that the caller may not
     * see, writes a new file with a number in its name. A file that the caller has {@linkplain Renames just renamed}
     * gets its name back. Throws FORBIDDEN, FILE_LOCKED, and what {@code condition} throws.
     */
    public WrittenVersion write(Found folder, String key, VersionDraft draft, Precondition condition)
            throws SQLException {
        encryption.requireNames(folder.path().child(key));
        Optional<Renames.Holder> holder = Renames.lockHolder(connection, caller, now, folder, key);
        if (holder.filter(Renames.Holder::isRenamed).isPresent()) {
            condition.require(Optional.empty());
            return save(folder, key, holder.get(), draft);
        }
        Optional<EntryRows.Locked> existing = holder.map(Renames.Holder::row);
        if (existing.isPresent()) {
            Rights rights = folder.inherited().has(Right.CHANGE) || folder.mayPut() ? Rights.ALL
                    : PathLookup.find(connection, folder.path().child(key), caller).rights();
            if (rights.has(Right.SEE)) {
                Optional<FileVersion> current = current(folder.space(), existing.get(), key);
                condition.require(current);
                rights.require(folder.path(), Right.CHANGE);
                requireUnlocked(folder.space(), folder.path().child(key));
                FileVersion version = replace(folder, existing.get().entry(), current.orElseThrow(), draft);
                return new WrittenVersion(version, false, EntryPath.of(folder, key, existing.get().entry()));
            }
        }
        folder.require(Right.ADD);
        condition.require(Optional.empty());
        requireUnlocked(folder.space(), folder.path());
        FileVersion version = draft.version(1, now);
        String newKey = existing.isPresent() ? folder.path().child(freeName(folder, key)).key() : key;
        Optional<Long> created = insertFile(folder, newKey, version);
        if (created.isEmpty()) {
            return write(folder, key, draft, condition);  // another transaction created it meanwhile
        }
        return new WrittenVersion(version, true, EntryPath.of(folder, newKey, created.get()));
    }

    /** Returns the number of the new file; empty if the key exists already. */
    private Optional<Long> insertFile(Found folder, String key, FileVersion version) throws SQLException {
        Optional<Long> created = EntryRows.insertFile(connection, folder.space(), folder.last(), key,
                caller.uploader(folder.path()), caller.ownerId(folder.path()), version, caller.account());
        if (created.isPresent()) {
            rows.addEntry(folder.path(), key);
            rows.addVersion(version);
            addUsed(version.object().size());
        }
        return created;
    }

    /**
     * Gives a renamed file its name back, and a new version. A new file with the old bytes takes the backup's name,
     * and the WebDAV properties, which follow a move (RFC 4918 §9.9.1).
     */
    private WrittenVersion save(Found folder, String key, Renames.Holder renamed, VersionDraft draft)
            throws SQLException {
        requireUnlocked(folder.space(), folder.path());
        long file = renamed.row().entry();
        FileVersion old = current(folder.space(), renamed.row(), key).orElseThrow();
        move(file, folder, key);
        EntryPath document = EntryPath.of(folder, key, file);
        if (renamed.backupKey().isPresent()) {
            String backupKey = renamed.backupKey().get();
            long backup = insertFile(folder, backupKey, VersionDraft.of(old).version(1, now)).orElseThrow();
            EntryRows.moveProperties(connection, folder.space(), file, backup);
            log(List.of(Event.of(Action.MOVE, document).from(EntryPath.of(folder, backupKey, file)),
                    Event.of(Action.COPY, EntryPath.of(folder, backupKey, backup)).from(document)));
        } else {
            Renames.takeBack(connection, folder.space(), file);
            addUsed(Quota.usedBy(connection, folder.space(), file));
        }
        return new WrittenVersion(replace(folder, file, old, draft), true, document);
    }

    /**
     * Finds and locks a file or folder whose date, properties or versions the caller is about to change. Throws
     * FILE_NOT_FOUND, FORBIDDEN, FILE_LOCKED, and what {@code condition} throws.
     */
    public Found lockForAnnotation(FilePath path, Precondition condition) throws SQLException {
        Found found = PathLookup.require(connection, path, caller);
        found.require(Right.CHANGE);
        EntryRows.lockForAnnotation(connection, found);
        if (PathLookup.require(connection, path, caller).last() != found.last()) {
            return lockForAnnotation(path, condition);  // another transaction moved it away meanwhile
        }
        condition.require(FileLookup.ifFile(connection, found));
        requireUnlocked(found.space(), path);
        return found;
    }

    /** Sets the values that {@code stat} has on the current version of a file from {@link #lockForAnnotation}. */
    public void touch(Found file, FileStat stat) throws SQLException {
        if (FileRows.setStat(connection, file.space(), file.last(), FileLookup.current(connection, file), stat)) {
            log(Action.TOUCH, EntryPath.of(file));
        }
    }

    private String freeName(Found folder, String name) throws SQLException {
        for (int number = 2; number <= MAX_NUMBERED; number++) {
            String numbered = FileName.numbered(name, number);
            if (EntryRows.find(connection, folder.space(), folder.last(), numbered).isEmpty()) {
                return numbered;
            }
        }
        return FileName.numbered(name, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    }

    /**
     * Returns the destination folder of a move or copy, creating it if necessary. The caller needs the SEE right
     * there, because the outcome reveals whether the name is in use.
     */
    public Found destinationFolder(FilePath path) throws SQLException {
        PathLookup.find(connection, path, caller).require(Right.SEE);
        encryption.requireNames(path);
        return folder(path.parent());
    }

    /** Throws FILE_EXISTS if {@code path}, which is in {@code folder}, exists. Also throws FILE_LOCKED. */
    public void requireFree(Found folder, FilePath path) throws SQLException {
        requireUnlocked(folder.space(), folder.path());
        if (EntryRows.find(connection, folder.space(), folder.last(), path.key()).isPresent()) {
            throw exists(path);
        }
    }

    /**
     * Where the old version would become history, a repetition makes no new one. The version takes the new content,
     * because a client may upload a file again to repair it, and S3 clients check the ETag of their parts.
     */
    private FileVersion replace(Found folder, long file, FileVersion old, VersionDraft draft) throws SQLException {
        int space = folder.space();
        boolean isRetiring = Bucket.makesHistory(connection, folder);
        boolean isRewrite = isRetiring && draft.repeats(old);
        FileVersion version = draft.withDefaults(new FileStat(Optional.empty(), old.stat().isExecutable()))
                .version(old.number() + (isRewrite ? 0 : 1), now);
        rows.addVersion(version);
        if (isRewrite) {
            FileRows.rewrite(connection, space, file, version);
            count(FileRows.release(connection, space, List.of(old.content()), releaseAt));
            return version;
        }
        FileRows.insertVersion(connection, space, file, version, caller.account(), caller.ownerId(folder.path()));
        EntryRows.setVersion(connection, space, file, version, isRetiring);
        addUsed(version.object().size() - (isRetiring ? old.object().size() : 0));
        if (folder.path().isPublic()) {
            count(FileRows.deleteOld(connection, space, file, releaseAt));
        }
        return version;
    }

    private void count(FileRows.Deleted deleted) {
        addStored(-deleted.bytes());
        rows.addRewrittenRows(deleted.rows());
    }

    Optional<FileVersion> current(int space, EntryRows.Locked entry, String name) throws SQLException {
        return entry.version().isEmpty() ? Optional.empty()
                : FileRows.find(connection, space, entry.entry(), entry.version().get(), name);
    }

    public static RuntimeException exists(FilePath path) {
        return FILE_EXISTS.because("'" + path + "' exists already");
    }
}
