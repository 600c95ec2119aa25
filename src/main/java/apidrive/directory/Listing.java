package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;

/** Reads files and folders of the directory. Methods throw FILE_NOT_FOUND and FORBIDDEN. Thread-safe. */
public final class Listing {
    private static final String VERSIONS = """
            SELECT %s FROM directory.version JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ? ORDER BY version DESC""".formatted(FileRows.COLUMNS);
    private static final String AUTHORS = """
            SELECT version, name FROM directory.version JOIN directory.account ON account = modified_by
             WHERE space = ? AND entry = ?""";

    /**
     * A page of a listing.
     *
     * @param next {@code after} of the next page; empty if this is the last page
     */
    public record Page(List<Entry> entries, Optional<String> next) {
    }

    /**
     * Which entries a listing contains.
     *
     * @param prefix      only entries whose path, relative to the folder, begins with this
     * @param after       only entries after this path, relative to the folder; empty for the first page
     * @param isRecursive whether to include the contents of subfolders
     */
    public record Query(String prefix, String after, int limit, boolean isRecursive) {
    }

    private final Database database;

    public Listing(Database database) {
        this.database = database;
    }

    /** Returns a version of a file that the caller may read; the current one if {@code version} is empty. */
    public FileVersion open(FilePath file, Caller caller, Optional<Integer> version) {
        return database.inSnapshot(connection ->
                FileLookup.version(connection, FileLookup.requireRead(connection, file, caller), version));
    }

    /** Returns the current version of a file that the caller may see. Use {@link #open} to read its bytes. */
    public FileVersion describe(FilePath file, Caller caller) {
        return database.inSnapshot(connection ->
                FileLookup.current(connection, PathLookup.require(connection, file, caller)));
    }

    /** Checks that a file or folder exists, and that the caller has these rights to it. */
    public void require(FilePath path, Caller caller, Right... needed) {
        rights(path, caller).require(path, needed);
    }

    /** Returns the caller's rights to a file or folder that the caller may see. */
    public Rights rights(FilePath path, Caller caller) {
        return database.inSnapshot(connection -> PathLookup.require(connection, path, caller)).rights();
    }

    /** Returns the names of the accounts that wrote a file, by version number. Anonymous callers get none. */
    public Map<Integer, String> authors(FilePath file, Caller caller) {
        if (caller.account().isEmpty() && !caller.isAdministrator()) {
            return Map.of();
        }
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, file, caller);
            Map<Integer, String> authors = new HashMap<>();
            Sql.each(connection, AUTHORS, row -> authors.put(row.getInt(1), row.getString(2)), found.space(),
                    found.last());
            return authors;
        });
    }

    /** Returns all versions that a file still has, the newest first. */
    public List<FileVersion> versions(FilePath file, Caller caller) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, file, caller);
            return Sql.rows(connection, VERSIONS, row -> FileRows.version(row, file.name()), found.space(),
                    found.last());
        });
    }

    /**
     * Returns a page of what a folder contains, sorted by the UTF-8 bytes of the paths. The path of a folder ends in a
     * slash, so a folder comes before what it contains.
     */
    public Page page(FilePath folder, Caller caller, Query query) {
        return database.inSnapshot(connection -> page(connection, folder, caller, query));
    }

    private static Page page(Connection connection, FilePath folder, Caller caller,
            Query query) throws SQLException {
        FilePath.requireCharacters(query.prefix());
        PathLookup.require(connection, folder, caller);
        int slash = query.prefix().lastIndexOf('/') + 1;
        String above = query.prefix().substring(0, slash);
        FilePath from = FilePath.parse(folder.space(), folder + above);
        Found found = PathLookup.find(connection, from, caller);
        if (!found.exists() || !found.inherited().has(Right.SEE)) {
            return new Page(List.of(), Optional.empty());
        }
        FolderWalk walk = new FolderWalk(connection, found.space(), query.limit(), query.isRecursive());
        walk.read(found.last(), above, query.prefix().substring(slash), rest(query.after(), above));
        return new Page(walk.page(), walk.next());
    }

    /** Returns {@code after} relative to the folder {@code above}; empty if it is not in this folder. */
    private static List<String> rest(String after, String above) {
        return after.startsWith(above) ? FilePath.parse("", after.substring(above.length())).keys() : List.of();
    }
}
