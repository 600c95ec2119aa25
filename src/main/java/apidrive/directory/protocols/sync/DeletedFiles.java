package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.FolderWalk;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileVersion;

/**
 * Reads the trash of a person's own space or group as a file manager shows it: with sizes, types and bytes, and
 * without the items that were only moved, or have no name. Methods throw FORBIDDEN for a limited credential.
 * Thread-safe.
 */
public final class DeletedFiles {
    private static final String CONTENTS = """
            SELECT page.entry, current.*, total.*
              FROM unnest(?::bigint[]) AS given (id)
             CROSS JOIN LATERAL (SELECT space, entry, version FROM directory.entry
                                  WHERE entry = id AND space = (SELECT space FROM directory.space WHERE name = ?)
                                  LIMIT 1) AS page
              %%s
              %s""".formatted(FolderTotal.JOIN);

    /**
     * An item of the trash, or a file or folder inside one.
     *
     * @param entry   the number of the file or folder
     * @param path    its path before the item was deleted
     * @param version the last version of a file; empty for a folder
     * @param bytes   the size of that version, or of all files in the folder
     */
    public record Deleted(Trash.Item item, long entry, FilePath path, Optional<FileVersion> version, long bytes) {
        private Deleted(Trash.Item item, Optional<FileVersion> version, long bytes) {
            this(item, item.number(), item.path(), version, bytes);
        }

        public boolean isWholeItem() {
            return entry == item.number();
        }

        private boolean isShown() {
            return !item.isMoved() && !item.path().name().isEmpty();
        }
    }

    private final Database database;
    private final Trash trash;

    public DeletedFiles(Database database, Trash trash) {
        this.database = database;
        this.trash = trash;
    }

    /** Returns the items of a space by ascending number, and reads them page by page. Their bytes cannot be opened. */
    public Stream<Deleted> all(String space, Caller caller) {
        return Page.<Deleted>stream(last -> page(space, caller, last.map(one -> one.item().number()).orElse(0L),
                PageLimit.STREAMED, FileRows.LISTED_COLUMNS)).filter(Deleted::isShown);
    }

    /** Returns the item with this number; empty if the space's trash has none. */
    public Optional<Deleted> find(String space, long number, Caller caller) {
        return page(space, caller, number - 1, PageLimit.ofAnswer(1), FileRows.COLUMNS).items().stream()
                .filter(one -> one.item().number() == number && one.isShown()).findFirst();
    }

    /** Returns what a deleted folder contains, by name, and reads it page by page. Its bytes cannot be opened. */
    public Stream<Deleted> children(Deleted folder, Caller caller) {
        return Page.stream(last ->
                children(folder, caller, "", last.map(one -> one.path().key()).orElse(""), PageLimit.STREAMED));
    }

    /** Returns the file or folder at a path relative to an item. A folder's path may lack its last slash. */
    public Optional<Deleted> inside(Deleted item, String path, Caller caller) {
        Optional<Deleted> found = Optional.of(item);
        for (String key : FilePath.parse(item.path().space(), path).keys()) {
            found = found.filter(one -> one.path().isFolder()).flatMap(folder -> child(folder, key, caller)
                    .or(() -> key.endsWith("/") ? Optional.empty() : child(folder, key + "/", caller)));
        }
        return found;
    }

    private Optional<Deleted> child(Deleted folder, String key, Caller caller) {
        return children(folder, caller, key, "", PageLimit.ofAnswer(1)).items().stream()
                .filter(one -> one.path().key().equals(key)).findFirst();
    }

    private Page<Deleted> children(Deleted folder, Caller caller, String prefix, String after, PageLimit limit) {
        Page<Entry> page = database.inSnapshot(connection -> {
            requireViewer(connection, folder.path().space(), caller);
            int space = PathLookup.find(connection, folder.path().first(0), caller).space();
            return FolderWalk.children(connection, space, folder.entry(), prefix, after, limit);
        });
        return new Page<>(page.items().stream().map(child -> new Deleted(folder.item(), child.id(),
                folder.path().child(child.path()), child.version(), child.version().map(file -> file.object().size())
                        .orElseGet(() -> child.total().orElseThrow().bytes()))).toList(), page.hasMore());
    }

    private static void requireViewer(Connection connection, String space, Caller caller) throws SQLException {
        if (!Roles.has(connection, space, caller, GroupRole.VIEWER)) {
            throw FORBIDDEN.because("only the owner of a space or a member of its group can open its trash");
        }
    }

    /** An item that has vanished between the two statements stays in the page, so that the next page follows it. */
    private Page<Deleted> page(String space, Caller caller, long after, PageLimit limit, String columns) {
        Page<Trash.Item> page = trash.items(space, caller, after, limit);
        return page.items().isEmpty() ? Page.empty() : database.inSnapshot(connection -> {
            requireViewer(connection, space, caller);
            Map<Long, Deleted> items = new LinkedHashMap<>();
            page.items().forEach(item -> items.put(item.number(), new Deleted(item, Optional.empty(), 0)));
            Sql.each(connection, CONTENTS.formatted(FileRows.joinCurrent(columns)),
                    row -> items.put(row.getLong(1), read(row, items.get(row.getLong(1)).item())),
                    connection.createArrayOf("bigint", items.keySet().toArray()), space);
            return new Page<>(List.copyOf(items.values()), page.hasMore());
        });
    }

    private static Deleted read(ResultSet row, Trash.Item item) throws SQLException {
        if (item.path().isFolder()) {
            return new Deleted(item, Optional.empty(), FolderTotal.of(row).bytes());
        }
        FileVersion version = FileRows.version(row, item.path().name());
        return new Deleted(item, Optional.of(version), version.object().size());
    }
}
