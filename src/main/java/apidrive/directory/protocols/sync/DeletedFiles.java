package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.FORBIDDEN;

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
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.log.FolderTotal;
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
     * An item of the trash.
     *
     * @param version the last version of a file; empty for a folder
     * @param bytes   the size of that version, or of all files in the folder
     */
    public record Deleted(Trash.Item item, Optional<FileVersion> version, long bytes) {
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

    /** An item that has vanished between the two statements stays in the page, so that the next page follows it. */
    private Page<Deleted> page(String space, Caller caller, long after, PageLimit limit, String columns) {
        Page<Trash.Item> page = trash.items(space, caller, after, limit);
        return page.items().isEmpty() ? Page.empty() : database.inSnapshot(connection -> {
            if (!Roles.has(connection, space, caller, GroupRole.VIEWER)) {
                throw FORBIDDEN.because("only the owner of a space or a member of its group can open its trash");
            }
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
