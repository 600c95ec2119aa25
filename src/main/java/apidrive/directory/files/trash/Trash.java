package apidrive.directory.files.trash;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.ChangeTarget;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FolderRows;
import apidrive.directory.files.history.History;
import apidrive.directory.files.history.TrashGroups;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.VisibleLog;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.TrashRows;
import apidrive.directory.files.version.Precondition;

/**
 * The trash of each space: deleted files and folders, which can be restored for some days. They are entries of the
 * hidden folder {@code trash/}, so moving a folder to the trash changes only one row. Thread-safe.
 */
public final class Trash {
    private static final int BATCH = 50;  // items of a group in one transaction, for which other writers wait
    private static final int MAX_RESTORED = 1_000;  // in one call: a few seconds

    /** Has only what the caller may delete, and nothing that was deleted before it was shared with the caller. */
    static final String VISIBLE = """
              FROM directory.trash JOIN directory.entry USING (space, entry)
             WHERE space = ? AND ends_at > (SELECT directory.guarded(?))
               AND (? AND COALESCE(moved_at, deleted_at) > ?
                    OR EXISTS (SELECT FROM directory.right_in_force AS granted
                                WHERE granted.space = trash.space AND granted.entry = trash.entry
                                  AND subject = ANY (?) AND may_delete))
            """;
    private static final String ITEMS = """
            SELECT entry, path, deleted_at, ends_at, version IS NOT NULL, is_partial, is_moved, group_id, %s
            """.formatted(deleter("deleted_by", "deleted_at")) + VISIBLE;
    private static final String PAGE = ITEMS + "AND entry > ? ORDER BY entry LIMIT ?";
    /** A folder comes before the files that were in it. Of two items with one path, the newer file comes first. */
    private static final String OF_GROUP = ITEMS + """
            AND group_id = ? AND starts_with(path, ?) AND (octet_length(path), -entry) > (?, ?)
            ORDER BY octet_length(path), -entry LIMIT ?""";
    private static final String REMOVE = """
            DELETE FROM directory.trash WHERE space = ? AND entry = ? AND ends_at > (SELECT directory.guarded(?))
            RETURNING ends_at""";
    private static final String END = """
            SELECT ends_at FROM directory.trash
             WHERE space = ? AND entry = ? AND ends_at > (SELECT directory.guarded(?)) FOR UPDATE""";
    private static final String IS_PARTIAL =
            "SELECT FROM directory.trash WHERE space = ? AND entry = ? AND is_partial";
    private static final String SET_END =
            "UPDATE directory.trash SET ends_at = directory.guarded(?) WHERE space = ? AND entry = ?";

    /**
     * A file or folder in the trash.
     *
     * @param number    the entry's number, which {@link #restore} needs
     * @param path      its path before it was deleted
     * @param isPartial whether files are missing, or older than they were then
     * @param isMoved   whether it was not deleted, but moved onto another file or to another space
     * @param group     the same for all items that were {@linkplain TrashGroups deleted together}
     * @param deletedBy the name of the caller that deleted it; empty for callers that the log would not tell either
     */
    public record Item(long number, FilePath path, Instant deletedAt, Instant endsAt, boolean isPartial,
            boolean isMoved, UUID group, Optional<String> deletedBy) {
    }

    /**
     * What a call has done with the items of a group.
     *
     * @param taken      the items that stay in the trash, because other files have their paths
     * @param isComplete false if the call has ended at its limit, and must be repeated
     */
    public record Restored(int restored, int taken, boolean isComplete) {
    }

    /** The items that one transaction has tried, how many of them it has restored, and whether the group has more. */
    private record Batch(List<Item> items, int restored, boolean hasMore) {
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
        directory.changeFiles(Action.TRASH, List.of(path), caller, change -> {
            add(change, path, condition);
            return null;
        });
    }

    /** Moves a file or folder to the trash as a part of a change. */
    public static void add(Change change, FilePath path, Precondition condition) throws SQLException {
        ChangeTarget target = removable(change, path, condition);
        change.moveToTrash(target);
        change.log(Action.TRASH, target.entryPath());
    }

    /** Leaves a file or folder in the trash after its bytes were copied to another space. Throws like {@link #add}. */
    public void addMoved(FilePath path, Caller caller, Precondition condition) {
        directory.run(Action.TRASH, path, caller, change -> {
            ChangeTarget target = removable(change, path, condition);
            change.leaveInTrash(target);
            change.log(Event.of(Action.TRASH, target.entryPath()).withDetail(Event.OTHER_SPACE));
        });
    }

    private static ChangeTarget removable(Change change, FilePath path, Precondition condition) throws SQLException {
        ChangeTarget target = change.target(path);
        condition.require(target.current());
        target.require(Right.DELETE);
        if (path.isFolder()) {
            FolderRows.requireRights(change.connection(), target, change.caller());
        }
        return target;
    }

    /**
     * Returns a page of the items with numbers above {@code after} that the caller may delete, ascending by
     * number. Throws FORBIDDEN for a limited credential, because an item is in no folder.
     */
    public Page<Item> items(String space, Caller caller, long after, PageLimit limit) {
        caller.limit().requireNone();
        return database.inSnapshot(connection -> items(connection, space, caller, after, limit));
    }

    private Page<Item> items(Connection connection, String space, Caller caller, long after, PageLimit limit)
            throws SQLException {
        Found top = PathLookup.find(connection, FilePath.parse(space, ""), caller);
        PageBuilder<Item> page = new PageBuilder<>(limit, item -> item.path().pageBytes());
        return page.read(connection, PAGE, row -> item(space, row, caller), top.space(), directory.now(),
                top.inherited().has(Right.DELETE), VisibleHistory.start(connection, top, caller, Right.DELETE),
                caller.subjects(connection), after, page.wanted());
    }

    /**
     * Moves an item back to its old path. A folder is {@linkplain FolderMerge merged} with one that has this path by
     * now. Throws FILE_NOT_FOUND, QUOTA_EXCEEDED, and FILE_EXISTS if a file is in the way.
     */
    public FilePath restore(String space, long number, Caller caller) {
        Item item = item(space, number, caller);
        return directory.change(Action.RESTORE, item.path(), caller, change -> {
            requireUnchanged(change, item);
            if (!restoreUnlessTaken(change, item)) {
                throw Change.exists(item.path());
            }
            return item.path();
        });
    }

    /**
     * Moves a file or folder out of a deleted folder, back to its old path {@code part}, and creates the folders above
     * it. The rest of the item stays in the trash. Throws like {@link #restore}.
     */
    public void restorePart(long number, FilePath part, Caller caller) {
        Item item = item(part.space(), number, caller);
        if (!item.path().contains(part) || item.path().equals(part)) {
            throw PathLookup.notFound(part);
        }
        directory.run(Action.RESTORE, part, caller, change -> {
            requireUnchanged(change, item);
            requireRestorer(change, item);
            int space = PathLookup.find(change.connection(), part.first(0), caller).space();
            long entry = number;
            for (String key : part.keys().subList(item.path().keys().size(), part.keys().size())) {
                entry = EntryRows.find(change.connection(), space, entry, key)
                        .orElseThrow(() -> PathLookup.notFound(part));
            }
            // For a moment the part is an item of its own, so the rules for items apply to it.
            TrashRows.add(change.connection(), space, List.of(new TrashRows.NewItem(entry, part, caller,
                    Optional.of(item.endsAt()).filter(History.NO_END::equals), false)), change.now());
            if (!restoreUnlessTaken(change, new Item(entry, part, item.deletedAt(), item.endsAt(), item.isPartial(),
                    false, item.group(), item.deletedBy()))) {
                throw Change.exists(part);
            }
        });
    }

    /** Moves an item to a free path in the same space, and returns that. Throws like {@link #restore}. */
    public FilePath restoreTo(long number, FilePath to, Caller caller) {
        Item item = item(to.space(), number, caller);
        FilePath path = item.path().destination(to);
        return directory.change(Action.RESTORE, path, caller, change -> {
            requireUnchanged(change, item);
            requireRestorer(change, item);
            Found folder = change.destinationFolder(path);
            FolderRows.requirePathsFit(change.connection(), folder.space(), number, path);
            restore(change, number, path);
            return path;
        });
    }

    /**
     * Restores the items of a group that were in a folder, or were the folder itself, in several transactions. Throws
     * like {@link #restore}, and the items that are restored by then stay so.
     */
    public Restored restoreGroup(FilePath folder, UUID group, Caller caller) {
        caller.limit().requireNone();
        int restored = 0;
        int tried = 0;
        Optional<Item> last = Optional.empty();
        while (restored < MAX_RESTORED) {
            Optional<Item> after = last;
            Batch batch = directory.change(Action.RESTORE, folder, caller,
                    change -> restoreBatch(change, folder, group, after));
            restored += batch.restored();
            tried += batch.items().size();
            if (tried == 0) {
                throw FILE_NOT_FOUND.because("the trash has no such group with items that you may restore there");
            }
            if (!batch.hasMore()) {
                return new Restored(restored, tried - restored, true);
            }
            last = Optional.of(batch.items().get(BATCH - 1));
        }
        return new Restored(restored, tried - restored, false);
    }

    private static Batch restoreBatch(Change change, FilePath folder, UUID group, Optional<Item> after)
            throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        Found top = PathLookup.find(connection, FilePath.parse(folder.space(), ""), caller);
        List<Item> found = Sql.rows(connection, OF_GROUP, row -> item(folder.space(), row, change.caller()),
                top.space(), change.now(),
                top.inherited().has(Right.DELETE), VisibleHistory.start(connection, top, caller, Right.DELETE),
                caller.subjects(connection), group, folder.toString(),
                after.map(item -> FolderRows.bytes(item.path())).orElse(-1),
                after.map(item -> -item.number()).orElse(0L), BATCH + 1);
        List<Item> items = found.subList(0, Math.min(found.size(), BATCH));
        int restored = 0;
        for (Item item : items) {
            restored += restoreUnlessTaken(change, item) ? 1 : 0;
        }
        return new Batch(items, restored, found.size() > BATCH);
    }

    private static boolean restoreUnlessTaken(Change change, Item item) throws SQLException {
        requireRestorer(change, item);
        Found present = PathLookup.find(change.connection(), item.path(), change.caller());
        FolderRows.requirePathsFit(change.connection(), present.space(), item.number(), item.path());
        if (!present.exists()) {
            restore(change, item.number(), item.path());
            return true;
        }
        if (!FolderMerge.isPossible(change.connection(), item.number(), present)) {
            return false;
        }
        remove(change, present.space(), item.number());
        FolderMerge.run(change, item.number(), present);
        return true;
    }

    /** Asks for the right to read the whole space: another folder, with other rights, may have the old path by now. */
    private static void requireRestorer(Change change, Item item) throws SQLException {
        Connection connection = change.connection();
        Found top = PathLookup.find(connection, FilePath.parse(item.path().space(), ""), change.caller());
        top.require(Right.READ);
        if (Sql.exists(connection, IS_PARTIAL, top.space(), item.number())
                && VisibleHistory.start(connection, top, change.caller(), Right.READ).isAfter(VisibleHistory.ALL)) {
            throw FORBIDDEN.because("only the owner can restore this, because it may now have earlier versions");
        }
    }

    /** Deletes an item at once, if the caller {@linkplain History#mayRemove may remove history}. */
    public void delete(String space, long number, Caller caller) {
        Item item = item(space, number, caller);
        directory.run(Action.PURGE, item.path(), caller, change -> {
            requireUnchanged(change, item);
            int id = PathLookup.find(change.connection(), FilePath.parse(space, ""), caller).space();
            History.requireRemover(change.connection(), space, caller);
            if (usesQuota(change, END, id, number)) {
                change.addUsed(-Ledger.usedBy(change.connection(), id, number));
            }
            Sql.run(change.connection(), SET_END, change.now(), id, number);
            change.log(Action.PURGE, new EntryPath(id, item.path(), List.of()));
        });
    }

    /** Moves an item to {@code path}. For a folder, the transaction must have the exclusive lock on the space. */
    public static void restore(Change change, long number, FilePath path) throws SQLException {
        Found folder = change.folder(path.parent());
        folder.require(Right.ADD);
        remove(change, folder.space(), number);
        change.requireFree(folder, path);
        change.move(number, folder, path.key());
        if (path.key().isEmpty()) {
            EntryRows.setExplicit(change.connection(), folder.space(), folder.last(), false);
        }
        change.log(Action.RESTORE, EntryPath.of(folder, path.key(), number));
    }

    /** Takes an item off the list of the trash, so that its files count against the quota again. */
    private static void remove(Change change, int space, long number) throws SQLException {
        if (!usesQuota(change, REMOVE, space, number)) {
            change.addUsed(Ledger.usedBy(change.connection(), space, number));
        }
    }

    /** Runs a statement that returns the end of an item. Throws FILE_NOT_FOUND if it was just restored or deleted. */
    private static boolean usesQuota(Change change, String sql, int space, long number) throws SQLException {
        return Sql.first(change.connection(), sql, row -> Instants.instant(row, 1), space, number, change.now())
                .orElseThrow(() -> missing(number)).equals(History.NO_END);
    }

    /** Returns an SQL expression for the present name of the client in a {@link TrashGroups#client} of some time. */
    static String deleter(String client, String time) {
        return "directory.present_name(NULL, regexp_replace(%s, ' [^ ]*( move)?$', ''), %s)".formatted(client, time);
    }

    static Item item(String space, ResultSet row, Caller caller) throws SQLException {
        FilePath path = FilePath.parse(space, row.getString(2));
        return new Item(row.getLong(1), row.getBoolean(5) ? path.asFile() : path, Instants.instant(row, 3),
                Instants.instant(row, 4), row.getBoolean(6), row.getBoolean(7), row.getObject(8, UUID.class),
                Optional.ofNullable(row.getString(9)).filter(_ -> VisibleLog.seesActors(caller, path)));
    }

    private Item item(String space, long number, Caller caller) {
        return items(space, caller, number - 1, PageLimit.ofAnswer(1)).items().stream()
                .filter(item -> item.number() == number).findFirst().orElseThrow(() -> missing(number));
    }

    /** While a request waits for the lock, its item can be restored, filled, and deleted again at another path. */
    private void requireUnchanged(Change change, Item seen) throws SQLException {
        Page<Item> present = items(change.connection(), seen.path().space(), change.caller(), seen.number() - 1,
                PageLimit.ofAnswer(1));
        if (present.items().stream().noneMatch(item -> item.number() == seen.number()
                && item.path().equals(seen.path()) && item.deletedAt().equals(seen.deletedAt()))) {
            throw missing(seen.number());
        }
    }

    private static RuntimeException missing(long number) {
        return FILE_NOT_FOUND.because("the trash has no item " + number + " that you may restore");
    }
}
