package apidrive.directory.files.listing;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.content.PartSizes;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathDetails;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.lookup.SharedLookups;
import apidrive.directory.files.lookup.VisibleHistory;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.version.FileVersion;

/** Reads files and folders of the directory. Methods throw FILE_NOT_FOUND and FORBIDDEN. Thread-safe. */
public final class Listing {
    private static final String VERSIONS = """
            SELECT %s, (SELECT name FROM directory.account WHERE account = modified_by) AS author, sender
              FROM directory.version JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ? AND version < ? AND %s
             ORDER BY version DESC LIMIT ?""".formatted(FileRows.LISTED_COLUMNS, VisibleHistory.HAS_VERSION);

    /**
     * A version without metadata, and who wrote it. Anonymous callers get no name.
     *
     * @param author the name of the account
     * @param sender the name that the user of a link gave
     */
    public record Authored(FileVersion version, Optional<String> author, Optional<String> sender) {
    }

    /** A folder and the caller's rights to it. The flags are as in {@link PathDetails} and {@link PathState}. */
    public record Folder(Entry entry, Rights rights, boolean isCurrent, boolean hasLocks) {
    }

    /** The locks that people {@linkplain Lock#shown see} on some files, and whether the caller may break them. */
    public record ShownLocks(List<Lock> locks, boolean mayBreak) {
        public static final ShownLocks NONE = new ShownLocks(List.of(), false);
    }

    /**
     * Which entries a listing contains.
     *
     * @param prefix      only entries whose path, relative to the folder, begins with this
     * @param after       only entries after this {@linkplain Entry#path path}, relative to the folder; empty for
     *                    the first page
     * @param isRecursive whether to include the contents of subfolders
     */
    public record Query(String prefix, String after, PageLimit limit, boolean isRecursive) {
    }

    private final Database database;
    private final SharedLookups lookups;

    public Listing(Database database) {
        this.database = database;
        this.lookups = new SharedLookups(database);
    }

    /** Returns a version of a file that the caller may read; the current one if {@code version} is empty. */
    public FileVersion open(FilePath file, Caller caller, Optional<Integer> version) {
        if (version.isEmpty()) {
            PathState state = visible(file, caller);
            state.found().require(Right.READ);
            return state.version().orElseThrow(() -> PathLookup.notFound(file));
        }
        return database.inSnapshot(connection ->
                FileLookup.version(connection, FileLookup.requireRead(connection, file, caller), version, caller));
    }

    /** Returns the current version of a file that the caller may see. Use {@link #open} to read its bytes. */
    public FileVersion describe(FilePath file, Caller caller) {
        return visible(file, caller).version().orElseThrow(() -> PathLookup.notFound(file));
    }

    private PathState visible(FilePath path, Caller caller) {
        PathState state = lookups.find(path, caller);
        if (!state.found().isVisible()) {
            throw PathLookup.notFound(path);
        }
        return state;
    }

    /** Returns the {@link PartSizes} of a version that the caller has found. */
    public List<Long> partSizes(FileVersion version) {
        return PartSizes.of(database, version);
    }

    /** Brings the totals of the space up to date, and returns a folder that the caller may see. */
    public Folder folder(FilePath path, Caller caller) {
        PathDetails details =
                PathDetails.findCurrent(database, path, caller).orElseThrow(() -> PathLookup.notFound(path));
        Found found = details.state().found();
        return new Folder(new Entry(found.last(), path.name(), details.storedAt(), Optional.empty(),
                details.shownTotal()), found.rights(), details.isCurrent(), details.state().hasLocks());
    }

    /** Returns the locks on files of one space that the caller has found. Anonymous callers get none. */
    public ShownLocks locks(List<FilePath> files, Caller caller) {
        return files.isEmpty() || !seesAuthors(caller) ? ShownLocks.NONE : database.inSnapshot(connection -> {
            int space = PathLookup.find(connection, files.get(0), caller).space();
            List<Lock> locks = LockRows.on(connection, space, files);
            return new ShownLocks(locks,
                    !locks.isEmpty() && LockRows.mayBreak(connection, files.get(0).space(), caller));
        });
    }

    /** Checks that a file or folder exists, and that the caller has these rights to it. */
    public void require(FilePath path, Caller caller, Right... needed) {
        rights(path, caller).require(path, needed);
    }

    /** Returns the caller's rights to a file or folder that the caller may see. */
    public Rights rights(FilePath path, Caller caller) {
        return database.autocommit(connection -> PathLookup.require(connection, path, caller)).rights();
    }

    /** Returns the {@linkplain Entry#id id} of a file or folder that the caller may see. */
    public long id(FilePath path, Caller caller) {
        return database.autocommit(connection -> PathLookup.require(connection, path, caller)).last();
    }

    /** Returns the path of the file or folder with this {@linkplain Entry#id id}, at or below {@code within}. */
    public FilePath path(FilePath within, long id, Caller caller) {
        return database.inSnapshot(connection -> PathLookup.pathOf(connection, within, id, caller));
    }

    /** Throws FORBIDDEN if this file exists and the caller may not read it. A download outlasts a move or deletion. */
    public void requireStillReadable(FilePath file, Caller caller) {
        Found found = database.inSnapshot(connection -> PathLookup.find(connection, file, caller));
        if (found.exists() && !found.rights().has(Right.READ)) {
            throw FORBIDDEN.because("your access to this file has ended");
        }
    }

    /** Returns who wrote a version of a file; empty for anonymous callers. */
    public Optional<Authored> author(FilePath file, Caller caller, FileVersion version) {
        if (!seesAuthors(caller)) {
            return Optional.empty();
        }
        return versions(file, caller, version.number() + 1, PageLimit.ofAnswer(1)).items().stream()
                .filter(one -> one.version().number() == version.number()).findAny();
    }

    /** Returns a page of a file's {@link VisibleHistory} with numbers below {@code before}, the newest first. */
    public Page<Authored> versions(FilePath file, Caller caller, int before, PageLimit limit) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, file, caller);
            PageBuilder<Authored> page = new PageBuilder<>(limit, one -> one.version().textBytes());
            return page.read(connection, VERSIONS, row -> new Authored(FileRows.version(row, file.name()),
                    Optional.ofNullable(seesAuthors(caller) ? row.getString("author") : null),
                    Optional.ofNullable(seesAuthors(caller) ? row.getString("sender") : null)), found.space(),
                    found.last(), before, VisibleHistory.start(connection, found, caller, Right.SEE), page.wanted());
        });
    }

    private static boolean seesAuthors(Caller caller) {
        return caller.account().isPresent() || caller.isAdministrator();
    }

    /** Returns the entries of all {@linkplain #page pages}, and reads them as the stream advances. */
    public Stream<Entry> all(FilePath folder, Caller caller, String prefix, boolean isRecursive) {
        return Page.stream(last -> page(folder, caller,
                new Query(prefix, last.map(Entry::path).orElse(""), PageLimit.STREAMED, isRecursive)));
    }

    /**
     * Returns a page of what a folder contains, sorted by the UTF-8 bytes of the paths. The path of a folder ends in a
     * slash, so a folder comes before what it contains.
     */
    public Page<Entry> page(FilePath folder, Caller caller, Query query) {
        return database.inSnapshot(connection -> page(connection, folder, caller, query));
    }

    private static Page<Entry> page(Connection connection, FilePath folder, Caller caller,
            Query query) throws SQLException {
        FolderWalk walk = new FolderWalk(connection, query.prefix(), query.limit(), query.isRecursive(),
                Optional.empty());
        Found listed = PathLookup.require(connection, folder, caller);
        FilePath start = walk.start(folder);
        Found found = start.equals(folder) ? listed : PathLookup.find(connection, start, caller);
        if (!found.exists() || !found.inherited().has(Right.SEE)) {
            return Page.empty();
        }
        return walk.page(found.space(), found.last(), query.after());
    }
}
