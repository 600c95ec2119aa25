package apidrive.directory.files.trash;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;

/** Lists what a caller can restore from the trashes of its own space, its groups and its shares. Thread-safe. */
public final class RecentDeletions {
    private static final PageLimit PAGE = PageLimit.ofAnswer(200);
    private static final String SPACES = """
            SELECT name FROM directory.space
             WHERE ('account ' || account = ANY (?) OR name = 'public'
                    OR space IN (SELECT space FROM directory.share WHERE subject = ANY (?)))
               AND EXISTS (SELECT FROM directory.trash WHERE trash.space = space.space)""";
    /**
     * The ids of the newest groups. It reads the trash backwards, and takes a group at the last of its items that the
     * caller sees. OFFSET 0 makes PostgreSQL stop when it has enough.
     */
    private static final String NEWEST_GROUPS = """
            SELECT group_id
              FROM (SELECT * FROM directory.trash WHERE space = ? AND deleted_at < ?
                     ORDER BY deleted_at DESC OFFSET 0) AS item
             WHERE NOT EXISTS (SELECT FROM visible WHERE group_id = item.group_id
                                  AND (deleted_at, entry) > (item.deleted_at, item.entry) OFFSET 0)
               AND EXISTS (SELECT FROM visible WHERE entry = item.entry OFFSET 0)
             ORDER BY deleted_at DESC LIMIT ?""";
    /** Sums up each of those groups in the columns of {@link Trash#item}, followed by its size and its last path. */
    private static final String GROUPS = """
            WITH visible AS NOT MATERIALIZED (SELECT trash.*, version %s)
            SELECT min(entry), min(path COLLATE "C"), max(deleted_at), max(ends_at), bool_and(version IS NOT NULL),
                   bool_or(is_partial), bool_or(is_moved), group_id, %s, count(*), max(path COLLATE "C")
              FROM visible WHERE group_id = ANY (ARRAY(%s))
             GROUP BY group_id ORDER BY max(deleted_at) DESC"""
            .formatted(Trash.VISIBLE, Trash.deleter("min(deleted_by)", "max(deleted_at)"), NEWEST_GROUPS);

    /** Items that were deleted together. The summary has their first path, lowest number and latest times. */
    public record Deletion(Trash.Item summary, int count, String lastPath) {
    }

    private final Directory directory;
    private final Database database;

    public RecentDeletions(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the deletions before a time, the newest first. */
    public Page<Deletion> before(Instant time, Caller caller) {
        caller.limit().requireNone();
        return database.inSnapshot(connection -> {
            Object subjects = connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
            Page<Deletion> newest = Page.empty();
            for (String space : Sql.rows(connection, SPACES, row -> row.getString(1), subjects, subjects)) {
                newest = merge(newest, inSpace(connection, space, time, caller));
            }
            return newest;
        });
    }

    private Page<Deletion> inSpace(Connection connection, String space, Instant time, Caller caller)
            throws SQLException {
        Found top = PathLookup.find(connection, FilePath.parse(space, ""), caller);
        PageBuilder<Deletion> page = newPage();
        return !top.inherited().has(Right.READ) ? Page.empty() : page.read(connection, GROUPS,
                row -> new Deletion(Trash.item(space, row, caller), row.getInt(10), row.getString(11)), top.space(),
                directory.now(), top.inherited().has(Right.DELETE),
                VisibleHistory.start(connection, top, caller, Right.DELETE), caller.subjects(connection), top.space(),
                time, page.wanted());
    }

    private static Page<Deletion> merge(Page<Deletion> one, Page<Deletion> other) {
        PageBuilder<Deletion> merged = newPage();
        Stream.concat(one.items().stream(), other.items().stream())
                .sorted(Comparator.comparing(each -> each.summary().deletedAt(), Comparator.reverseOrder()))
                .forEachOrdered(merged::add);
        return new Page<>(merged.page().items(), merged.isComplete() || one.hasMore() || other.hasMore());
    }

    private static PageBuilder<Deletion> newPage() {
        return new PageBuilder<>(PAGE, one -> one.summary().path().pageBytes() + PageLimit.bytes(one.lastPath()));
    }
}
