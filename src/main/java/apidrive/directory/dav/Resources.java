package apidrive.directory.dav;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.FilePath;
import apidrive.directory.FileRows;
import apidrive.directory.Lock;
import apidrive.directory.LockRows;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.log.Fold;
import apidrive.directory.log.FolderTotal;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/** Reads files and folders together with their WebDAV properties and locks. Thread-safe. */
public final class Resources {
    /**
     * The first placeholder selects entries. LATERAL with LIMIT is explained in {@link apidrive.directory.FolderWalk}.
     */
    private static final String SELECT = """
            SELECT page.key, page.created_at,
                   COALESCE((SELECT properties::text FROM directory.dead_properties
                              WHERE space = page.space AND entry = page.entry), '{}'), current.*, total.*
              FROM (SELECT * FROM directory.entry WHERE space = ? AND %s) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE version.space = page.space AND version.entry = page.entry AND version.version = page.version
                    LIMIT 1) AS current ON true
              %s
             ORDER BY page.key""";
    private static final String ONE = SELECT.formatted("entry = ?", FileRows.COLUMNS, FolderTotal.JOIN);
    private static final String CHILDREN = SELECT.formatted(
            "parent = ? AND key > ? AND key <> '/' ORDER BY key LIMIT ?", FileRows.LISTED_COLUMNS, FolderTotal.JOIN);
    /** Hashes of the keys in a folder that have locks. The locks themselves can have megabytes. */
    private static final String LOCKED = """
            SELECT DISTINCT sha256(convert_to(key, 'UTF8')) FROM directory.lock, substr(path, length(?) + 1) AS key
             WHERE space = ? AND ends_at > now() AND starts_with(path, ?) AND key ~ '^[^/]+/?$'""";
    private static final String QUOTA = """
            SELECT used + outside, GREATEST(0, quota - used - outside)
              FROM directory.space, directory.used_outside(account) AS outside
             WHERE space = ? AND quota IS NOT NULL""";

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
        return find(path, caller, total -> null);
    }

    /** Returns a file or folder like {@link #find}, and a folder with its current {@link Resource#total}. */
    public Optional<Resource> findWithTotal(FilePath path, Caller caller) {
        boolean isCurrent = !path.isFolder() || Fold.catchUp(database, path.space());
        return find(path, caller, total -> total.withNewTagUnless(isCurrent));
    }

    /** {@code shown} returns null for a total that is left out. */
    private Optional<Resource> find(FilePath path, Caller caller, UnaryOperator<FolderTotal> shown) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.find(connection, path, caller);
            if (!found.isVisible()) {
                return Optional.empty();
            }
            List<Lock> locks = LockRows.covering(connection, found.space(), path);
            UnaryOperator<FolderTotal> allowed = found.inherited().has(Right.SEE) ? shown : total -> null;
            return Sql.first(connection, ONE, row -> resource(row, path, locks, allowed), found.space(), found.last());
        });
    }

    /**
     * Visits what a folder contains, except entries with an empty name, whose URL clients take for that of the
     * folder. No transaction is open while {@code visitor} runs. Throws FILE_NOT_FOUND.
     */
    public void forEachChild(FilePath folder, Caller caller, Visitor visitor) throws IOException {
        boolean isCurrent = Fold.catchUp(database, folder.space());
        Iterable<Resource> children = Page.<Resource>stream(last ->
                page(folder, caller, last.map(child -> child.path().key()).orElse(""), isCurrent))::iterator;
        for (Resource child : children) {
            visitor.visit(child);
        }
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

    private Page<Resource> page(FilePath folder, Caller caller, String after, boolean isCurrent) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, folder, caller);
            if (!found.inherited().has(Right.SEE)) {
                return Page.empty();
            }
            List<Lock> above = LockRows.covering(connection, found.space(), folder);
            Set<Digest> locked = Set.copyOf(Sql.rows(connection, LOCKED, row -> Digest.ofBytes(row.getBytes(1)),
                    folder.toString(), found.space(), folder.toString()));
            PageBuilder<Resource> page = new PageBuilder<>(PageLimit.STREAMED, Resource::textBytes);
            return page.read(connection, CHILDREN, row -> {
                FilePath path = folder.child(row.getString(1));
                boolean isLocked = locked.contains(Digest.of(path.key().getBytes(StandardCharsets.UTF_8)));
                return resource(row, path, isLocked ? LockRows.covering(connection, found.space(), path) : above,
                        total -> total.withNewTagUnless(isCurrent));
            }, found.space(), found.last(), after, page.wanted());
        });
    }

    private static Resource resource(ResultSet row, FilePath path, List<Lock> locks, UnaryOperator<FolderTotal> shown)
            throws SQLException {
        return new Resource(path, Instants.instant(row, 2),
                path.isFolder() ? Optional.empty() : Optional.of(FileRows.version(row, path.name())),
                FileRows.metadata(row.getString(3)), LockRows.covering(locks, path),
                path.isFolder() ? Optional.of(FolderTotal.of(row)).map(shown) : Optional.empty());
    }
}
