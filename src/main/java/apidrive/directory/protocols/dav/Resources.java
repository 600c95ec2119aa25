package apidrive.directory.protocols.dav;

import java.io.IOException;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.lookup.PathDetails;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.rows.LockRows;
import com.google.common.collect.Lists;

/** Reads files and folders together with their WebDAV properties and locks. Thread-safe. */
public final class Resources {
    private static final String CHILDREN = """
            SELECT page.key, page.created_at,
                   COALESCE((SELECT properties::text FROM directory.dead_properties
                              WHERE space = page.space AND entry = page.entry), '{}'), page.entry,
                   page.version IS NULL AND (SELECT true FROM directory.entry
                                              WHERE space = page.space AND parent = page.parent
                                                AND key = left(page.key, -1) AND key <> '') AS is_beside_file,
                   page.copy_mark, current.*, total.*, granted.*
              FROM (SELECT * FROM directory.entry
                     WHERE space = ? AND parent = ? AND key > ? AND key <> '/' ORDER BY key LIMIT ?) AS page
              %s
              %s
             CROSS JOIN LATERAL (
                   SELECT bool_or(may_see) AS may_see, bool_or(may_read) AS may_read, bool_or(may_add) AS may_add,
                          bool_or(may_change) AS may_change, bool_or(may_delete) AS may_delete
                     FROM unnest(?::text[]) AS own (subject), LATERAL (
                          SELECT * FROM directory.right_in_force
                           WHERE space = page.space AND entry = page.entry AND subject = own.subject
                          OFFSET 0) AS given) AS granted
             ORDER BY page.key""".formatted(FileRows.joinCurrent(FileRows.LISTED_COLUMNS), FolderTotal.JOIN);
    /** Hashes of the keys in a folder that have locks. The locks themselves can have megabytes. */
    private static final String LOCKED = """
            SELECT DISTINCT sha256(convert_to(key, 'UTF8')) FROM directory.lock, substr(path, length(?) + 1) AS key
             WHERE space = ? AND ends_at > now() AND starts_with(path, ?) AND key ~ '^[^/]+/?$'""";
    private static final String QUOTA = """
            SELECT used, GREATEST(0, quota - used) FROM directory.space, directory.used_bytes(space, account) AS used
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
        return PathDetails.find(database, path, caller).map(this::resource);
    }

    /** Whether the caller may see the parent of a file's path, and no folder in it has the name of the file. */
    public boolean isPlaceForFile(FilePath file, Caller caller) {
        Found folder = database.autocommit(connection -> PathLookup.find(connection, file.asFolder(), caller));
        boolean endsAtParent = folder.entries().size() == file.keys().size();  // the entries begin with the top folder
        return endsAtParent && folder.rights().has(Right.SEE);
    }

    /** Returns a file or folder like {@link #find}, but first brings the total of a folder up to date. */
    public Optional<Resource> findWithTotal(FilePath path, Caller caller) {
        return PathDetails.findCurrent(database, path, caller).map(this::resource);
    }

    /**
     * Visits what a folder from {@link #findWithTotal} contains, except entries with an empty name, whose URL clients
     * take for that of the folder. No transaction is open while {@code visitor} runs. Throws FILE_NOT_FOUND,
     * also if another folder has taken the path or the caller may no longer list it: a client would take the shorter
     * listing for deletions.
     */
    public void forEachChild(Resource folder, Caller caller, PageLimit limit, Visitor visitor) throws IOException {
        Iterable<Resource> children = Page.<Resource>stream(last ->
                page(folder, caller, limit, last.map(child -> child.path().key()).orElse("")))::iterator;
        for (Resource child : children) {
            visitor.visit(child);
        }
    }

    /**
     * Visits the entries with these numbers that the caller may see, in order, while no transaction is open. They lack
     * the locks of folders: any account can share a thousand entries with the caller, each below a hundred locks.
     */
    public void forEachById(List<Long> ids, Caller caller, Visitor visitor) throws IOException {
        for (List<Long> batch : Lists.partition(ids, PathDetails.BATCH)) {
            for (PathDetails found : database.inSnapshot(connection ->
                    PathDetails.findByIds(connection, batch, caller))) {
                Found file = found.state().found();
                boolean mayBeLocked = found.state().hasLocks() && !file.path().isFolder();
                visitor.visit(resource(found, !mayBeLocked ? List.of() : database.inSnapshot(connection ->
                        LockRows.on(connection, file.space(), List.of(file.path())))));
            }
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

    private Page<Resource> page(Resource listed, Caller caller, PageLimit limit, String after) {
        FilePath folder = listed.path();
        return database.inSnapshot(connection -> {
            PathState state = PathState.find(connection, folder, caller);
            Found found = state.found();
            boolean mayList = found.inherited().has(Right.SEE);
            if (!found.isVisible() || found.last() != listed.id() || !mayList && listed.total().isPresent()) {
                throw PathLookup.notFound(folder);
            }
            if (!mayList) {
                return Page.empty();
            }
            List<Lock> above = state.hasLocks() ? LockRows.covering(connection, found.space(), folder) : List.of();
            Set<Digest> locked = !state.hasLocks() ? Set.of() : Set.copyOf(Sql.rows(connection, LOCKED,
                    row -> Digest.ofBytes(row.getBytes(1)), folder.toString(), found.space(), folder.toString()));
            Array subjects = found.inherited().equals(Rights.ALL) ? connection.createArrayOf("text", new String[0])
                    : caller.subjects(connection);
            PageBuilder<Resource> page = new PageBuilder<>(limit, Resource::textBytes);
            return page.read(connection, CHILDREN, row -> {
                FilePath path = folder.child(row.getString(1));
                boolean isLocked = !locked.isEmpty()
                        && locked.contains(Digest.ofText(path.key()));
                return child(row, path, found.inherited(),
                        isLocked ? LockRows.covering(connection, found.space(), path) : above, listed.isCurrent());
            }, found.space(), found.last(), after, page.wanted(), subjects);
        });
    }

    private Resource resource(PathDetails details) {
        Found found = details.state().found();
        return resource(details, !details.state().hasLocks() ? List.of()
                : database.inSnapshot(connection -> LockRows.covering(connection, found.space(), found.path())));
    }

    private static Resource resource(PathDetails details, List<Lock> locks) {
        Found found = details.state().found();
        return new Resource(found.path(), found.last(), details.copyMark(), found.rights(), details.createdAt(),
                details.state().version(), FileRows.metadata(details.properties()), locks, details.shownTotal(),
                details.isCurrent(), false);
    }

    private static Resource child(ResultSet row, FilePath path, Rights inherited, List<Lock> locks, boolean isCurrent)
            throws SQLException {
        return new Resource(path, row.getLong("entry"), Optional.ofNullable(row.getObject("copy_mark", Long.class)),
                inherited.or(Rights.of(row)), Instants.instant(row, 2),
                path.isFolder() ? Optional.empty() : Optional.of(FileRows.version(row, path.name())),
                FileRows.metadata(row.getString(3)), LockRows.covering(locks, path),
                path.isFolder() ? Optional.of(FolderTotal.of(row).withNewTagUnless(isCurrent)) : Optional.empty(),
                isCurrent, row.getBoolean("is_beside_file"));
    }
}
