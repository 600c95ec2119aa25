package apidrive.directory;

import static apidrive.problem.Problem.FILE_EXISTS;
import static apidrive.problem.Problem.FORBIDDEN;
import static apidrive.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.PathLookup.Found;
import apidrive.manifest.StoredObject;

/**
 * A transaction that changes files or folders for a caller. {@link Directory#change} has locked the space, so no other
 * transaction moves or deletes a folder there before this one ends.
 */
final class Change {
    /** A version to be written. {@code content} is the pin of a content that has its row already. */
    record Draft(UUID content, StoredObject object, Map<String, String> metadata) {
        static Draft of(FileRows.Stored stored) {
            return new Draft(stored.content(), stored.version().object(), stored.version().metadata());
        }
    }

    /**
     * A file or folder that no other transaction changes before this one ends.
     *
     * @param folder  number of the folder that contains it
     * @param current the current version of a file; empty for a folder
     */
    record Target(int space, FilePath path, long folder, long entry, Optional<FileRows.Stored> current, Rights rights,
            Rights inherited) {
    }

    private final Connection connection;
    private final Caller caller;
    private final Instant now;
    private final Instant releaseAt;

    /** Pins of deleted contents are released at {@code releaseAt}. */
    Change(Connection connection, Caller caller, Instant now, Instant releaseAt) {
        this.connection = connection;
        this.caller = caller;
        this.now = now;
        this.releaseAt = releaseAt;
    }

    Connection connection() {
        return connection;
    }

    Instant now() {
        return now;
    }

    /** Deletes files with all their versions. */
    void delete(int space, long file) throws SQLException {
        FileRows.deleteAll(connection, space, List.of(file), releaseAt);
        EntryRows.delete(connection, space, List.of(file));
    }

    void log(int space, String action, String path) throws SQLException {
        ChangeTable.add(connection, space, caller, now, action, path);
    }

    /** Returns a folder. If it or folders above it are missing, creates them. */
    Found folder(FilePath path) throws SQLException {
        Found found = PathLookup.find(connection, path, caller);
        if (found.exists()) {
            return found;
        }
        requireAdd(found.rights());
        List<Long> entries = new ArrayList<>(found.entries());
        for (String key : path.keys().subList(entries.size() - 1, path.keys().size())) {
            Optional<Long> created = EntryRows.insertFolder(connection, found.space(), entries.get(entries.size() - 1),
                    key, caller.owner(), now);
            if (created.isEmpty()) {
                return folder(path);  // another transaction created it meanwhile
            }
            entries.add(created.get());
        }
        return new Found(found.space(), path, entries, found.inherited(),
                caller.owner() == null ? found.inherited() : Rights.ALL);
    }

    /**
     * Finds and locks a file or folder that the caller may see. Throws FILE_NOT_FOUND, and MALFORMED for a top folder.
     */
    Target target(FilePath path) throws SQLException {
        if (path.isTop()) {
            throw MALFORMED.because("the top folder of a space cannot be moved or deleted");
        }
        Found found = PathLookup.require(connection, path, caller);
        long folder = found.entries().get(found.entries().size() - 2);
        Optional<EntryRows.Locked> locked = EntryRows.lock(connection, found.space(), folder, path.key());
        if (locked.filter(row -> row.entry() == found.last()).isEmpty()) {
            return target(path);  // another transaction deleted it meanwhile
        }
        return new Target(found.space(), path, folder, found.last(), current(found.space(), locked.get(), path.name()),
                found.rights(), found.inherited());
    }

    /** Writes a new file, or a new version of one that exists. Throws FORBIDDEN, and what {@code condition} throws. */
    Written write(Found folder, String key, Draft draft, Precondition condition) throws SQLException {
        Optional<EntryRows.Locked> existing = EntryRows.lock(connection, folder.space(), folder.last(), key);
        if (existing.isPresent()) {
            return new Written(replace(folder, key, existing.get(), draft, condition), false);
        }
        condition.require(Optional.empty());
        requireAdd(folder.rights());
        FileVersion version = new FileVersion(1, draft.object(), draft.metadata(), now);
        Optional<Long> created = EntryRows.insertFile(connection, folder.space(), folder.last(), key, caller.owner(),
                new FileRows.Stored(version, draft.content()));
        return created.isPresent() ? new Written(version, true)
                : write(folder, key, draft, condition);  // another transaction created it meanwhile
    }

    /** Throws FILE_EXISTS if {@code path}, which is in {@code folder}, exists. */
    void requireFree(Found folder, FilePath path) throws SQLException {
        if (EntryRows.find(connection, folder.space(), folder.last(), path.key()).isPresent()) {
            throw exists(path);
        }
    }

    private FileVersion replace(Found folder, String key, EntryRows.Locked file, Draft draft,
            Precondition condition) throws SQLException {
        condition.require(current(folder.space(), file, key).map(FileRows.Stored::version));
        if (!folder.inherited().change() && !PathLookup.find(connection, folder.path().child(key), caller).rights()
                .change()) {
            throw notOwned("change");
        }
        FileVersion version = new FileVersion(file.version().orElseThrow() + 1, draft.object(), draft.metadata(), now);
        FileRows.insertVersion(connection, folder.space(), file.entry(), new FileRows.Stored(version, draft.content()));
        EntryRows.setVersion(connection, folder.space(), file.entry(), version);
        FileRows.deleteOld(connection, folder.space(), file.entry(), version.number(), releaseAt);
        return version;
    }

    private Optional<FileRows.Stored> current(int space, EntryRows.Locked entry, String name) throws SQLException {
        return entry.version().isEmpty() ? Optional.empty()
                : FileRows.find(connection, space, entry.entry(), entry.version().get(), name);
    }

    static void requireAdd(Rights toFolder) {
        if (!toFolder.add()) {
            throw FORBIDDEN.because("you may not add files or folders here");
        }
    }

    static RuntimeException notOwned(String action) {
        return FORBIDDEN.because("only an administrator or the uploader may " + action + " this; "
                + "the uploader proves this with the header Apidrive-Secret");
    }

    static RuntimeException exists(FilePath path) {
        return FILE_EXISTS.because("'" + path + "' exists already");
    }
}
