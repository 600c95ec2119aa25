package apidrive.directory.files.lookup;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.log.FolderTotal;

/**
 * A visible file or folder with all that a listing shows of it, from one statement.
 *
 * @param copyMark   tells it apart from entries with its number in other spaces; empty for most
 * @param properties its dead properties of WebDAV as JSON; parsed, they can take ten times the memory
 * @param total      what a folder contains; empty for a file, and unless the caller may see all of it
 * @param isCurrent  false if the totals of a folder's space lack changes
 */
public record PathDetails(PathState state, Instant createdAt, Instant storedAt, Optional<Long> copyMark,
        String properties, Optional<FolderTotal> total, boolean isCurrent) {
    /** How many numbers to pass to {@link #findByIds} at a time. The details of one file can take 50 KB. */
    public static final int BATCH = 32;

    private static final String FIND = """
            SELECT %s, details.* FROM %s,
                   directory.describe_entry(space, entries[cardinality(entries)]) AS details"""
            .formatted(PathState.COLUMNS, PathState.FROM);

    /** Returns a file or folder; empty if it does not exist or the caller may not see it. */
    public static Optional<PathDetails> find(Database database, FilePath path, Caller caller) {
        List<PathLookup.Request> requests = List.of(new PathLookup.Request(path, caller));
        return database.autocommit(connection -> Sql.first(connection, FIND,
                row -> read(row, PathState.read(connection, row, requests)), PathLookup.json(requests)))
                .filter(details -> details.state.found().isVisible());
    }

    /**
     * Returns the files and folders with these numbers, in any space, in the same order. Leaves out those that are in
     * the trash, or that the caller may not see.
     */
    public static List<PathDetails> findByIds(Connection connection, List<Long> ids, Caller caller)
            throws SQLException {
        List<PathLookup.Request> requests = PathLookup.pathsOf(connection, ids).stream()
                .map(path -> new PathLookup.Request(path, caller)).toList();
        return Sql.rows(connection, FIND + " ORDER BY number",
                row -> read(row, PathState.read(connection, row, requests)), PathLookup.json(requests))
                .stream().filter(details -> details.state.found().isVisible()).toList();
    }

    /** Returns a file or folder like {@link #find}. If the totals of its space are behind, updates them first. */
    public static Optional<PathDetails> findCurrent(Database database, FilePath path, Caller caller) {
        Optional<PathDetails> first = find(database, path, caller);
        if (first.isEmpty() || first.get().isCurrent || !Fold.catchUp(database, path.space())) {
            return first;
        }
        return find(database, path, caller).map(PathDetails::asCurrent);
    }

    /** The total; with a {@linkplain FolderTotal#withNewTagUnless new tag} unless it is current. */
    public Optional<FolderTotal> shownTotal() {
        return total.map(stored -> stored.withNewTagUnless(isCurrent));
    }

    /** Changes that were committed after the request began need not be included. */
    private PathDetails asCurrent() {
        return new PathDetails(state, createdAt, storedAt, copyMark, properties, total, true);
    }

    private static PathDetails read(ResultSet row, PathState state) throws SQLException {
        boolean hasTotal = state.found().path().isFolder() && state.found().inherited().has(Right.SEE);
        return new PathDetails(state, Instants.instant(row, "created_at"), Instants.instant(row, "stored_at"),
                Optional.ofNullable(row.getObject("copy_mark", Long.class)), row.getString("properties"),
                hasTotal ? Optional.of(FolderTotal.of(row)) : Optional.empty(), !row.getBoolean("is_behind"));
    }
}
