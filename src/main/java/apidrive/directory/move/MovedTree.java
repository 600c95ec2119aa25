package apidrive.directory.move;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.Change;
import apidrive.directory.PathLookup.Found;

/**
 * A file, or a folder with everything in it, and the numbers that its entries get in another space.
 *
 * <p>An entry keeps its number. If the target has that number in its trash, because the entry has left from there and
 * is coming back, the old row is used again. If the target has that number in any other way, it is a copy with a past
 * of its own, and the entry gets a new number.
 *
 * @param key   the key of the first entry in {@code folder}
 * @param nodes each folder comes before its contents
 */
record MovedTree(Change target, int source, Found folder, String key, List<Node> nodes) {
    /** Of entries, and also of versions. Both spaces wait for the move, which has the time limit of a request. */
    static final int MAX_ROWS = 25_000;

    /** Begins a statement for {@link #values}. The table {@code moved} has a row for each entry. */
    static final String WITH_MOVED = """
            WITH RECURSIVE moved AS (
                SELECT source, target, now, old, entry, parent, since, is_returning, step = 1 AS is_first,
                       CASE WHEN step = 1 THEN first_key ELSE original.key END AS key,
                       version, stored_at, moved_at, attributes, is_explicit, versioning, is_from_s3
                  FROM (SELECT ?::integer, ?::integer, ?::timestamptz, ?::text COLLATE "C")
                       AS given (source, target, now, first_key),
                       unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::timestamptz[], ?::boolean[]) WITH ORDINALITY
                       AS node (old, entry, parent, since, is_returning, step),
                       LATERAL (SELECT key, version, stored_at, moved_at, attributes, is_explicit, versioning,
                                       is_from_s3
                                  FROM directory.entry WHERE space = source AND entry = old LIMIT 1) AS original)
            """;
    /**
     * A file returns only if its versions go on where they ended in the target. Otherwise they would change which
     * version was current there at an earlier moment.
     */
    private static final String READ = """
            WITH RECURSIVE given AS (SELECT ?::integer AS source, ?::integer AS target, ?::timestamptz AS now),
            below (entry, parent, since, depth) AS (
                SELECT ?::bigint, 0::bigint, ?::timestamptz, 0
                 UNION ALL
                SELECT child.entry, below.entry,
                       CASE WHEN since = 'epoch' THEN since ELSE GREATEST(since, moved_at) END, depth + 1
                  FROM below, LATERAL (SELECT entry, moved_at FROM directory.entry
                                        WHERE space = (SELECT source FROM given) AND parent = below.entry
                                        ORDER BY key OFFSET 0) AS child)
            SELECT node.entry, node.parent, since, is_returning,
                   CASE WHEN namesake.entry IS NULL OR is_returning THEN node.entry
                        ELSE nextval('directory.entry_entry_seq') END
              FROM given CROSS JOIN (SELECT * FROM below LIMIT %d) AS node
              LEFT JOIN LATERAL (SELECT entry, version FROM directory.entry
                                  WHERE space = target AND entry = node.entry LIMIT 1) AS namesake ON true
              LEFT JOIN LATERAL (
                   WITH RECURSIVE up (entry) AS (
                       SELECT namesake.entry
                        UNION ALL
                       SELECT (SELECT parent FROM directory.entry WHERE space = target AND entry = up.entry)
                         FROM up WHERE entry IS NOT NULL)
                   SELECT namesake.version IS NULL OR (
                          SELECT bool_or(version = namesake.version) AND bool_and(CASE WHEN version = namesake.version
                                     THEN COALESCE(first_at, stored_at) = (
                                          SELECT COALESCE(first_at, stored_at) FROM directory.version
                                           WHERE space = target AND entry = node.entry AND version = namesake.version)
                                     ELSE COALESCE(first_at, stored_at) >= deleted_at END)
                            FROM directory.version
                           WHERE space = source AND entry = node.entry AND version >= namesake.version) AS is_returning
                     FROM up, LATERAL (SELECT deleted_at FROM directory.trash
                                        WHERE space = target AND entry = up.entry AND is_moved AND ends_at > now
                                        LIMIT 1) AS item
                    WHERE up.entry IS NOT NULL) AS back ON true
             ORDER BY depth""".formatted(MAX_ROWS + 1);

    /**
     * One file or folder.
     *
     * @param old         its number in the source
     * @param oldParent   the number of its folder in the source; 0 for the first
     * @param since       the start of the {@linkplain apidrive.directory.VisibleHistory history} that the mover has
     * @param isReturning whether its row in the trash of the target is used again
     * @param entry       its number in the target
     */
    record Node(long old, long oldParent, Instant since, boolean isReturning, long entry) {
    }

    /** Reads the tree of {@code top}, whose history the mover has from {@code since} on. Throws TOO_LARGE. */
    static MovedTree read(Change target, Change.Target top, Instant since, Found folder, String key)
            throws SQLException {
        List<Node> nodes = Sql.rows(target.connection(), READ, row -> new Node(row.getLong(1), row.getLong(2),
                Instants.instant(row, 3), row.getBoolean(4), row.getLong(5)), top.space(), folder.space(),
                target.now(), top.entry(), since);
        requireSize(nodes.size());
        return new MovedTree(target, top.space(), folder, key, nodes);
    }

    static void requireSize(int rows) {
        if (rows > MAX_ROWS) {
            throw TOO_LARGE.because("a move to another space takes at most " + MAX_ROWS + " files and folders, and as "
                    + "many versions; move the folder in parts, or copy the files");
        }
    }

    /** The number of the file or folder in the target. */
    long entry() {
        return nodes.get(0).entry();
    }

    /** The numbers in the target, by those in the source. */
    Map<Long, Long> numbers() {
        Map<Long, Long> numbers = new HashMap<>();
        nodes.forEach(node -> numbers.put(node.old(), node.entry()));
        return numbers;
    }

    /** The values for a statement that begins with {@link #WITH_MOVED}, and has {@code more} parameters. */
    Object[] values(Object... more) throws SQLException {
        Connection connection = target.connection();
        Map<Long, Long> numbers = numbers();
        return Stream.concat(Stream.of(source, folder.space(), target.now(), key,
                Sql.array(connection, "bigint", nodes, Node::old), Sql.array(connection, "bigint", nodes, Node::entry),
                Sql.array(connection, "bigint", nodes, node -> numbers.getOrDefault(node.oldParent(), folder.last())),
                Sql.array(connection, "text", nodes, node -> node.since().toString()),
                Sql.array(connection, "boolean", nodes, Node::isReturning)), Stream.of(more)).toArray();
    }
}
