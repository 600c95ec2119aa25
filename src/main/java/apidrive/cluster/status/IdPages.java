package apidrive.cluster.status;

import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;

/** A set of chunks, divided into ranges of ids that one statement can read in a fraction of a second. */
enum IdPages {
    /** The chunks in the heal queue. */
    QUEUED("SELECT chunk AS id FROM apidrive.heal"),
    /** The chunks on this node that are damaged. */
    DAMAGED("SELECT id FROM apidrive.chunk WHERE damaged_at IS NOT NULL"),
    /** All chunks on this node. */
    STORED("SELECT id FROM apidrive.chunk");

    /** The number of rows in a page; the hints of one chunk stay together. */
    static final int ROWS = 2_000;
    private static final String LAST_ID = "SELECT id FROM (%s) AS chunks WHERE id > ? ORDER BY id OFFSET ? LIMIT 1";

    /** The ids above {@code after}, up to and including {@code last}. */
    record Page(UUID after, UUID last) {
        boolean isLast() {
            return last.equals(IdPrefix.ALL.last());
        }
    }

    private final String query;

    IdPages(String query) {
        this.query = query;
    }

    /** Returns a query for the column {@code id} of these chunks; an id may appear more than once. */
    String query() {
        return query;
    }

    /** Returns at least one page; together they cover all ids, ascending. Each is found when it is needed. */
    Iterable<Page> in(Database database) {
        return () -> Stream.iterate(after(IdPrefix.ALL.first(), database), Objects::nonNull,
                page -> page.isLast() ? null : after(page.last(), database)).iterator();
    }

    private Page after(UUID id, Database database) {
        return new Page(id, database.inTransactionByIndex(connection ->
                Sql.first(connection, LAST_ID.formatted(query), Sql::uuid, id, ROWS - 1)).orElse(IdPrefix.ALL.last()));
    }
}
