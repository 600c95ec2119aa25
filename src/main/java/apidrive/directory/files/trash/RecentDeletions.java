package apidrive.directory.files.trash;

import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.trash.Trash.Deletion;

/** Lists what a caller can restore from the trashes of its own space, its groups and its shares. Thread-safe. */
public final class RecentDeletions {
    private static final PageLimit PAGE = PageLimit.ofAnswer(200);
    private static final String SPACES = """
            SELECT name FROM directory.space
             WHERE ('account ' || account = ANY (?) OR name = 'public'
                    OR space IN (SELECT space FROM directory.share WHERE subject = ANY (?)))
               AND EXISTS (SELECT FROM directory.trash WHERE trash.space = space.space)""";

    private final Trash trash;
    private final Database database;

    public RecentDeletions(Trash trash, Database database) {
        this.trash = trash;
        this.database = database;
    }

    /** Returns the deletions before a time, the newest first. */
    public Page<Deletion> before(Instant time, Caller caller) {
        caller.limit().requireNone();
        return database.inSnapshot(connection -> {
            Object subjects = connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
            Page<Deletion> newest = Page.empty();
            for (String space : Sql.rows(connection, SPACES, row -> row.getString(1), subjects, subjects)) {
                newest = merge(newest, trash.deletions(connection, space, time, caller, newPage()));
            }
            return newest;
        });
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
