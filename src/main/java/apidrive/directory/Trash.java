package apidrive.directory;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.history.History;
import apidrive.directory.history.Quota;
import apidrive.directory.log.EntryPath;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/**
 * The trash of each space: deleted files and folders, which can be restored for some days. They are entries of the
 * hidden folder {@code trash/}, so moving a folder to the trash changes only one row. Thread-safe.
 */
public final class Trash {
    /** Lists only what the caller may delete, and nothing that was deleted before it was shared with the caller. */
    private static final String ITEMS = """
            SELECT entry, path, deleted_at, ends_at, version IS NOT NULL, is_partial, is_moved
              FROM directory.trash JOIN directory.entry USING (space, entry)
             WHERE space = ? AND ends_at > ? AND entry > ?
               AND (? AND COALESCE(moved_at, deleted_at) > ?
                    OR EXISTS (SELECT FROM directory.right AS granted
                                WHERE granted.space = trash.space AND granted.entry = trash.entry
                                  AND subject = ANY (?) AND may_delete
                                  AND (granted.ends_at IS NULL OR granted.ends_at > now())))
             ORDER BY entry LIMIT ?""";
    private static final String REMOVE =
            "DELETE FROM directory.trash WHERE space = ? AND entry = ? AND ends_at > ? RETURNING ends_at";
    private static final String END =
            "SELECT ends_at FROM directory.trash WHERE space = ? AND entry = ? AND ends_at > ? FOR UPDATE";
    private static final String IS_PARTIAL =
            "SELECT FROM directory.trash WHERE space = ? AND entry = ? AND is_partial";
    private static final String SET_END = "UPDATE directory.trash SET ends_at = ? WHERE space = ? AND entry = ?";

    /**
     * A file or folder in the trash.
     *
     * @param number    the entry's number, which {@link #restore} needs
     * @param path      its path before it was deleted
     * @param isPartial whether files are missing, or older than they were then
     * @param isMoved   whether it was not deleted, but moved onto another file or to another space
     */
    public record Item(long number, FilePath path, Instant deletedAt, Instant endsAt, boolean isPartial,
            boolean isMoved) {
    }

    private final Directory directory;
    private final Database database;

    public Trash(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /**
     * Moves a file, or a folder with everything in it, to the trash. Throws FILE_NOT_FOUND, FORBIDDEN, and what the
     * precondition throws.
     */
    public void add(FilePath path, Caller caller, Precondition condition) {
        directory.run(Action.TRASH, path, caller, change -> {
            add(change, path, condition);
        });
    }

    /** Moves a file or folder to the trash as a part of a change. */
    public static void add(Change change, FilePath path, Precondition condition) throws SQLException {
        Change.Target target = change.target(path);
        condition.require(target.current());
        target.require(Right.DELETE);
        if (path.isFolder()) {
            FolderRows.requireRights(change.connection(), target, change.caller());
        }
        change.moveToTrash(target);
        change.log(Action.TRASH, target.entryPath());
    }

    /**
     * Returns a page of the items with numbers above {@code after} that the caller may delete, ascending by
     * number. Throws FORBIDDEN for a limited credential, because an item is in no folder.
     */
    public Page<Item> items(String space, Caller caller, long after, PageLimit limit) {
        caller.limit().requireNone();
        return database.inSnapshot(connection -> {
            Found top = PathLookup.find(connection, FilePath.parse(space, ""), caller);
            PageBuilder<Item> page = new PageBuilder<>(limit, item -> item.path().pageBytes());
            return page.read(connection, ITEMS, row -> item(space, row), top.space(), directory.now(), after,
                    top.inherited().has(Right.DELETE), VisibleHistory.start(connection, top, caller, Right.DELETE),
                    caller.subjects(connection), page.wanted());
        });
    }

    /** Moves an item back to its old path. Throws FILE_NOT_FOUND, QUOTA_EXCEEDED and FILE_EXISTS. */
    public FilePath restore(String space, long number, Caller caller) {
        Item item = item(space, number, caller);
        return directory.change(Action.RESTORE, item.path(), caller, change -> {
            Connection connection = change.connection();
            // Another folder, with other rights, may have the old path by now.
            Found top = PathLookup.find(connection, FilePath.parse(space, ""), caller);
            top.require(Right.READ);
            if (Sql.first(connection, IS_PARTIAL, row -> true, top.space(), number).isPresent()
                    && VisibleHistory.start(connection, top, caller, Right.READ).isAfter(VisibleHistory.ALL)) {
                throw FORBIDDEN.because("only the owner can restore this, because it may now have earlier versions");
            }
            restore(change, number, item.path());
            return item.path();
        });
    }

    /** Deletes an item at once, if the caller {@linkplain History#mayRemove may remove history}. */
    public void delete(String space, long number, Caller caller) {
        Item item = item(space, number, caller);
        directory.run(Action.PURGE, item.path(), caller, change -> {
            int id = PathLookup.find(change.connection(), FilePath.parse(space, ""), caller).space();
            History.requireRemover(change.connection(), space, caller);
            if (usesQuota(change, END, id, number)) {
                change.addUsed(-Quota.usedBy(change.connection(), id, number));
            }
            Sql.run(change.connection(), SET_END, change.now(), id, number);
            change.log(Action.PURGE, new EntryPath(id, item.path(), List.of()));
        });
    }

    /** Moves an item to {@code path}. The transaction must have the exclusive lock on the space. */
    public static void restore(Change change, long number, FilePath path) throws SQLException {
        Found folder = change.folder(path.parent());
        folder.require(Right.ADD);
        if (!usesQuota(change, REMOVE, folder.space(), number)) {
            change.addUsed(Quota.usedBy(change.connection(), folder.space(), number));
        }
        change.requireFree(folder, path);
        change.move(number, folder, path.key());
        if (path.key().isEmpty()) {
            EntryRows.setExplicit(change.connection(), folder.space(), folder.last(), false);
        }
        change.log(Action.RESTORE, EntryPath.of(folder, path.key(), number));
    }

    /** Runs a statement that returns the end of an item. Throws FILE_NOT_FOUND if it was just restored or deleted. */
    private static boolean usesQuota(Change change, String sql, int space, long number) throws SQLException {
        return Sql.first(change.connection(), sql, row -> Instants.instant(row, 1), space, number, change.now())
                .orElseThrow(() -> missing(number)).equals(History.NO_END);
    }

    private static Item item(String space, ResultSet row) throws SQLException {
        FilePath path = FilePath.parse(space, row.getString(2));
        return new Item(row.getLong(1), row.getBoolean(5) ? path.asFile() : path, Instants.instant(row, 3),
                Instants.instant(row, 4), row.getBoolean(6), row.getBoolean(7));
    }

    private Item item(String space, long number, Caller caller) {
        return items(space, caller, number - 1, PageLimit.ofAnswer(1)).items().stream()
                .filter(item -> item.number() == number).findFirst().orElseThrow(() -> missing(number));
    }

    private static RuntimeException missing(long number) {
        return FILE_NOT_FOUND.because("the trash has no item " + number + " that you may restore");
    }
}
