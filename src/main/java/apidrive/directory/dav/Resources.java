package apidrive.directory.dav;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.FileLookup;
import apidrive.directory.FilePath;
import apidrive.directory.FileRows;
import apidrive.directory.FileVersion;
import apidrive.directory.Lock;
import apidrive.directory.LockRows;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/** Reads files and folders together with their WebDAV properties and locks. Thread-safe. */
public final class Resources {
    private static final int PAGE = 500;  // entries in memory with their metadata and properties

    /**
     * The first placeholder selects entries. LATERAL with LIMIT is explained in {@link apidrive.directory.FolderWalk}.
     */
    private static final String SELECT = """
            SELECT page.key, page.created_at,
                   COALESCE((SELECT properties::text FROM directory.dead_properties
                              WHERE space = page.space AND entry = page.entry), '{}'), current.*
              FROM (SELECT * FROM directory.entry WHERE space = ? AND %s) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE version.space = page.space AND version.entry = page.entry AND version.version = page.version
                    LIMIT 1) AS current ON true
             ORDER BY page.key""";
    private static final String ONE = SELECT.formatted("entry = ?", FileRows.COLUMNS);
    private static final String CHILDREN =
            SELECT.formatted("parent = ? AND key > ? AND key <> '/' ORDER BY key LIMIT ?", FileRows.COLUMNS);
    private static final String QUOTA = """
            SELECT used, GREATEST(0, quota - used) FROM directory.space WHERE space = ? AND quota IS NOT NULL""";

    /** The bytes that count against the quota of a space, and those that are left. */
    public record Quota(long used, long available) {
    }

    /** Receives the entries of a listing. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Resource resource) throws IOException;
    }

    private final Database database;

    public Resources(Database database) {
        this.database = database;
    }

    /** Returns a file or folder; empty if it does not exist or the caller may not see it. */
    public Optional<Resource> find(FilePath path, Caller caller) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.find(connection, path, caller);
            if (!found.isVisible()) {
                return Optional.empty();
            }
            List<Lock> locks = LockRows.covering(connection, found.space(), path);
            return Sql.first(connection, ONE, row -> resource(row, path, locks), found.space(), found.last());
        });
    }

    /**
     * Visits what a folder contains, except entries with an empty name, whose URL clients take for that of the
     * folder. No transaction is open while {@code visitor} runs. Throws FILE_NOT_FOUND.
     */
    public void forEachChild(FilePath folder, Caller caller, Visitor visitor) throws IOException {
        String after = "";
        List<Resource> page;
        do {
            page = page(folder, caller, after);
            for (Resource child : page) {
                visitor.visit(child);
                after = child.path().key();
            }
        } while (page.size() == PAGE);
    }

    /** Returns the tokens of the locks that cover a path, which need not exist. Checks no rights. */
    public List<UUID> lockTokens(FilePath path, Caller caller) {
        return database.inSnapshot(connection -> LockRows.covering(connection,
                PathLookup.find(connection, path, caller).space(), path)).stream().map(Lock::token).toList();
    }

    /** Returns the quota of a space; empty if it has none, or if the caller may not see the whole space. */
    public Optional<Quota> quota(String space, Caller caller) {
        return database.inSnapshot(connection -> {
            Found top = PathLookup.find(connection, FilePath.parse(space, ""), caller);
            return top.isVisible()
                    ? Sql.first(connection, QUOTA, row -> new Quota(row.getLong(1), row.getLong(2)), top.space())
                    : Optional.empty();
        });
    }

    /** Returns the current version of an existing file; empty for a folder. */
    static Optional<FileVersion> version(Connection connection, Found found) throws SQLException {
        return found.path().isFolder() ? Optional.empty()
                : Optional.of(FileLookup.current(connection, found));
    }

    private List<Resource> page(FilePath folder, Caller caller, String after) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, folder, caller);
            if (!found.inherited().has(Right.SEE)) {
                return List.of();
            }
            List<Lock> locks = LockRows.around(connection, found.space(), folder);
            return Sql.rows(connection, CHILDREN, row -> resource(row, folder.child(row.getString(1)), locks),
                    found.space(), found.last(), after, PAGE);
        });
    }

    private static Resource resource(ResultSet row, FilePath path, List<Lock> locks) throws SQLException {
        return new Resource(path, Instants.instant(row, 2),
                path.isFolder() ? Optional.empty() : Optional.of(FileRows.version(row, path.name())),
                FileRows.metadata(row.getString(3)), LockRows.covering(locks, path));
    }
}
