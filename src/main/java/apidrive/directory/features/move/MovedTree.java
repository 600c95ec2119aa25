package apidrive.directory.features.move;

import java.sql.SQLException;
import java.time.Instant;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.ChangeTarget;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * A file, or a folder with everything in it, and the numbers that its entries get in another space. The list can be
 * larger than the memory, so it is in the table {@code moved_entry}, and is deleted there before the commit.
 *
 * <p>An entry keeps its number. If the target has that number in its trash, because the entry has left from there, the
 * entry <i>returns</i>: the old row is used again. If the target has that number in any other way, it has a copy with
 * a past of its own, and the entry gets a new number.
 *
 * @param source the number of the space that the entries leave
 * @param folder the folder that gets the first entry
 * @param entry  the number of the first entry in the target
 */
record MovedTree(Change target, int source, Found folder, long entry, boolean hasReturning) {
    private static final String WITH_GIVEN =
            "WITH RECURSIVE given AS (SELECT ?::integer AS source, ?::integer AS target, ?::timestamptz AS now),\n";
    /** Begins a statement for {@link #values}. The table {@code moved} has a row for each entry. */
    static final String WITH_MOVED = WITH_GIVEN + """
            moved AS NOT MATERIALIZED (
                SELECT given.*, old, entry, parent, key, moved_at, since, is_returning, path
                  FROM given, LATERAL (SELECT * FROM directory.moved_entry WHERE space = target OFFSET 0) AS listed)
            """;
    /**
     * A file returns only if its versions go on where they ended in the target. Otherwise they would change which
     * version was current there at an earlier moment.
     */
    private static final String IS_RETURNING = """
            SELECT namesake.version IS NULL OR (
                   SELECT bool_or(version = namesake.version) AND bool_and(CASE WHEN version = namesake.version
                              THEN COALESCE(first_at, stored_at) = (
                                   SELECT COALESCE(first_at, stored_at) FROM directory.version
                                    WHERE space = target AND entry = child.old AND version = namesake.version)
                              ELSE COALESCE(first_at, stored_at) >= deleted_at END)
                     FROM directory.version WHERE space = source AND entry = child.old AND version >= namesake.version)
              FROM directory.trash
             WHERE space = target AND entry = (SELECT entries[2] FROM directory.locate(target, child.old))
               AND is_moved AND ends_at > now""";
    /** The walk begins with a row for the target's folder, whose only child is the first entry. */
    private static final String LIST = WITH_GIVEN + """
            below (old, entry, parent, key, moved_at, since, is_returning) AS (
                SELECT NULL::bigint, ?::bigint, NULL::bigint, '/' COLLATE "C", now(), ?::timestamptz, false
                 UNION ALL
                SELECT child.old, CASE WHEN COALESCE(back.is_returning, true) THEN child.old
                                       ELSE nextval('directory.entry_entry_seq') END,
                       below.entry, child.key, child.moved_at,
                       CASE WHEN since = 'epoch' OR below.old IS NULL THEN since
                            ELSE GREATEST(since, child.moved_at) END,
                       COALESCE(back.is_returning, false)
                  FROM below CROSS JOIN given CROSS JOIN LATERAL (
                       SELECT ?::bigint, ?::text COLLATE "C", now() WHERE below.old IS NULL
                        UNION ALL
                       (SELECT entry, key, moved_at FROM directory.entry
                         WHERE space = source AND parent = below.old ORDER BY key OFFSET 0))
                       AS child (old, key, moved_at)
                  LEFT JOIN LATERAL (SELECT COALESCE((%s), false) AS is_returning FROM directory.entry AS namesake
                                      WHERE space = target AND entry = child.old LIMIT 1) AS back ON true
                 WHERE right(below.key, 1) = '/'),
            listed AS (
                INSERT INTO directory.moved_entry (space, old, entry, parent, key, moved_at, since, is_returning)
                SELECT target, below.* FROM given, below WHERE old IS NOT NULL RETURNING old, entry, is_returning)
            SELECT min(entry) FILTER (WHERE old = ?), bool_or(is_returning) FROM listed""".formatted(IS_RETURNING);
    private static final String DELETE_LIST = "DELETE FROM directory.moved_entry WHERE space = ?";

    /**
     * Lists the tree of {@code top}, which gets {@code key} in {@code folder}.
     *
     * @param since the start of the {@linkplain apidrive.directory.files.lookup.VisibleHistory history} that the mover
     * has of it
     */
    static MovedTree list(Change target, ChangeTarget top, Instant since, Found folder, String key)
            throws SQLException {
        return Sql.first(target.connection(), LIST,
                row -> new MovedTree(target, top.space(), folder, row.getLong(1), row.getBoolean(2)), top.space(),
                folder.space(), target.now(), folder.last(), since, top.entry(), key, top.entry()).orElseThrow();
    }

    /** The values for a statement that begins with {@link #WITH_MOVED}, and has {@code more} parameters. */
    Object[] values(Object... more) {
        return Stream.concat(Stream.of(source, folder.space(), target.now()), Stream.of(more)).toArray();
    }

    void deleteList() throws SQLException {
        Sql.run(target.connection(), DELETE_LIST, folder.space());
    }
}
