package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import com.google.common.collect.Comparators;

/**
 * Brings the rows of {@code total} up to date for some entries, and for all folders above them.
 *
 * <p>Each row says in which folder it was counted. So the entries are subtracted from these folders, and then added to
 * the folders that they are in now. That is right for any moves, and however the changes are divided into batches.
 *
 * <p>The date of a folder comes from the times of the entries, and not from that of the fold. So a new share or lock,
 * which changes the tags, leaves the dates alone.
 */
final class Totals {
    /** One statement, so that the present folders form a tree. A date from a wrong clock ends at the next change. */
    private static final String LOAD = """
            WITH RECURSIVE loaded (space, entry) AS (
                SELECT ?::integer, unnest(?::bigint[])
                 UNION
                SELECT space, parent FROM loaded, LATERAL (
                       SELECT parent FROM directory.entry WHERE space = loaded.space AND entry = loaded.entry
                        UNION ALL
                       SELECT parent FROM directory.total WHERE space = loaded.space AND entry = loaded.entry
                       OFFSET 0) AS above
                 WHERE parent IS NOT NULL)
            SELECT entry, counted.*, present.*, now()
              FROM loaded
              LEFT JOIN LATERAL (SELECT parent, bytes, files, entries,
                                        CASE WHEN changed_at > now() THEN now() ELSE changed_at END AS changed_at
                                   FROM directory.total
                                  WHERE space = loaded.space AND entry = loaded.entry LIMIT 1) AS counted ON true
              LEFT JOIN LATERAL (
                   SELECT true, parent, version IS NOT NULL, (key <> '')::integer,
                          (SELECT (SELECT size FROM directory.content
                                    WHERE space = version.space AND content = version.content)
                             FROM directory.version
                            WHERE space = file.space AND entry = file.entry AND version = file.version),
                          GREATEST(stored_at, placed_at) AS touched_at
                     FROM directory.entry AS file WHERE space = loaded.space AND entry = loaded.entry
                    LIMIT 1) AS present ON true
             LIMIT ?""";
    private static final String SAVE = """
            INSERT INTO directory.total (space, tag, entry, parent, bytes, files, entries, changed_at)
            SELECT ?, ? # entry, entry, NULLIF(parent, 0), bytes, files, entries, changed_at
              FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::timestamptz[])
                   AS given (entry, parent, bytes, files, entries, changed_at)
                ON CONFLICT (entry, space) DO UPDATE
               SET (tag, parent, bytes, files, entries, changed_at) =
                   (excluded.tag, excluded.parent, excluded.bytes, excluded.files, excluded.entries,
                    excluded.changed_at)""";
    private static final String DELETE = "DELETE FROM directory.total WHERE space = ? AND entry = ANY (?)";

    private record Sum(long bytes, long files, long entries) {
        /** Adds or subtracts an entry with all that it contains. */
        Sum plus(int sign, Sum child) {
            return new Sum(bytes + sign * child.bytes, files + sign * child.files,
                    entries + sign * (child.entries + 1));
        }
    }

    /**
     * A parent is 0 if there is none.
     *
     * @param file      what a file counts now; empty for a folder, and for an entry that was deleted
     * @param touchedAt when the entry was last written, moved or deleted
     */
    private record Node(long entry, long countedParent, Sum counted, boolean exists, long parent, Optional<Sum> file,
            Optional<Instant> changedAt, Instant touchedAt) {
    }

    private final Map<Long, Node> nodes = new HashMap<>();
    private final Map<Long, Sum> sums = new HashMap<>();
    private final Map<Long, Instant> dates = new HashMap<>();

    private Totals(List<Node> loaded) {
        for (Node node : loaded) {
            nodes.put(node.entry(), node);
            sums.put(node.entry(), node.file().orElse(node.counted()));
            node.changedAt().ifPresent(date -> dates.put(node.entry(), date));
        }
        for (Node node : loaded) {
            sums.computeIfPresent(node.countedParent(), (folder, sum) -> sum.plus(-1, node.counted()));
            if (node.countedParent() != node.parent()) {
                advanceDate(node.countedParent(), node.touchedAt());
            }
        }
        loaded.stream().collect(Collectors.groupingBy(this::depth, TreeMap::new, Collectors.toList())).descendingMap()
                .values().forEach(level -> level.forEach(this::addToParent));
    }

    private void addToParent(Node node) {
        sums.computeIfPresent(node.parent(), (folder, sum) -> sum.plus(1, sums.get(node.entry())));
        advanceDate(node.parent(), node.touchedAt());
        advanceDate(node.parent(), dates.getOrDefault(node.entry(), node.touchedAt()));
    }

    private void advanceDate(long folder, Instant time) {
        dates.merge(folder, time, Comparators::max);
    }

    /**
     * Counts these entries anew, and changes their tags. The transaction must have the lock of {@link Fold}. Changes
     * nothing, and returns empty, if they and the folders above them are more than {@code most}.
     */
    static Optional<Totals> update(Connection connection, int space, List<Long> entries, int most)
            throws SQLException {
        List<Node> loaded = entries.isEmpty() ? List.of() : Sql.rows(connection, LOAD, Totals::node, space,
                connection.createArrayOf("bigint", entries.toArray()), most + 1L);
        if (loaded.size() > most) {
            return Optional.empty();
        }
        Totals totals = new Totals(loaded);
        totals.save(connection, space);
        return Optional.of(totals);
    }

    /** Returns the files of a folder before or after the update, whichever are more: it may have been deleted. */
    long mostFiles(long folder) {
        return nodes.containsKey(folder) ? Math.max(nodes.get(folder).counted().files(), sums.get(folder).files()) : 0;
    }

    /** The row of a deleted folder stays while other rows name it, because the folder can be created again. */
    private void save(Connection connection, int space) throws SQLException {
        Map<Boolean, List<Node>> byStaying = nodes.values().stream()
                .collect(Collectors.partitioningBy(node -> node.exists() || sums.get(node.entry()).entries() > 0));
        List<Node> staying = byStaying.get(true);
        if (!staying.isEmpty()) {
            Sql.run(connection, SAVE, space, ThreadLocalRandom.current().nextLong(),
                    Sql.array(connection, "bigint", staying, Node::entry),
                    Sql.array(connection, "bigint", staying, Node::parent),
                    Sql.array(connection, "bigint", staying, node -> sums.get(node.entry()).bytes()),
                    Sql.array(connection, "bigint", staying, node -> sums.get(node.entry()).files()),
                    Sql.array(connection, "bigint", staying, node -> sums.get(node.entry()).entries()),
                    Sql.array(connection, "text", staying, node -> Objects.toString(dates.get(node.entry()), null)));
        }
        if (!byStaying.get(false).isEmpty()) {
            Sql.run(connection, DELETE, space, Sql.array(connection, "bigint", byStaying.get(false), Node::entry));
        }
    }

    private int depth(Node node) {
        int depth = 0;
        for (Node above = nodes.get(node.parent()); above != null; above = nodes.get(above.parent())) {
            depth++;
        }
        return depth;
    }

    private static Node node(ResultSet row) throws SQLException {
        return new Node(row.getLong(1), row.getLong(2), new Sum(row.getLong(3), row.getLong(4), row.getLong(5)),
                row.getBoolean(7), row.getLong(8),
                row.getBoolean(9) ? Optional.of(new Sum(row.getLong(11), row.getLong(10), 0)) : Optional.empty(),
                Instants.nullable(row, "changed_at"),
                Instants.nullable(row, "touched_at").orElse(Instants.instant(row, "now")));
    }
}
