package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.rewind.Node.Move;
import apidrive.directory.files.rewind.Node.Place;
import apidrive.directory.files.rewind.Node.State;

/**
 * The part of a space that an undo concerns, in memory: the entries that the actor has changed, the work of others in
 * the folders that it has placed, and the folders above them. Its connection must read from one snapshot.
 *
 * <p>A change gives its time to its row of the log, and to the places and versions that it begins and ends. So the
 * times of the actor's rows tell which places and versions are the actor's. An entry goes back to the last place, and
 * the last version, that are not.
 */
final class Tree implements AutoCloseable {
    private static final int NODE_BYTES = 320;  // of the heap, besides the keys
    /** What the gate gives each heavy request. A node has one larger tree at a time. */
    private static final long SMALL_BYTES = 20 << 20;
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /**
     * The version to which a file of {@link #NODES} goes back: the newest that the actor has not written, and that no
     * other actor has withdrawn. A rewind brings an earlier version back, which stays its writer's, and withdraws
     * those after it. S3 withdraws a version by deleting it, and renumbers the one before it.
     */
    private static final String VERSION = """
            WITH written AS (
                SELECT version, stored_at, retired_at, written_at,
                       CASE WHEN written_at = ANY (rewound) AND written_at <> ALL (times)
                            THEN min(written_at) OVER (PARTITION BY content) END AS rewound_to
                  FROM directory.version, COALESCE(first_at, stored_at) AS written_at
                 WHERE space = here AND entry = touched.entry AND times <> '{}'),
            judged AS (
                SELECT *, COALESCE(rewound_to, written_at) AS origin,
                       min(rewound_to) OVER later < COALESCE(rewound_to, written_at)
                       OR min(written_at) OVER later < written_at AND retired_at <> ALL (times) AS is_withdrawn,
                       COALESCE(retired_at, CASE lag(version) OVER later WHEN version + 1
                                            THEN lag(written_at) OVER later END) AS ended_at
                  FROM written WINDOW later AS (ORDER BY version DESC))
            SELECT version, version <> present.version AND (ended_at = ANY (times)) IS NOT TRUE AS is_older
              FROM judged
             WHERE CASE WHEN is_chosen THEN written_at < times[1]
                        ELSE NOT ARRAY[origin, COALESCE(rewound_to, stored_at)] <@ times
                             AND is_withdrawn IS NOT TRUE END
             ORDER BY (is_chosen AND ended_at = times[1]) IS NOT TRUE, origin DESC, version DESC LIMIT 1""";
    /**
     * Follows a table {@code touched} that has entries, each with the sorted {@code times} of the actor's changes, and
     * with the times at which any rewind has written versions, as {@code rewound}. A folder that the actor has created
     * again, after another actor had deleted it for good, has no place to go {@code back} to.
     */
    private static final String NODES = """
            SELECT touched.entry, times[1] AS touched_at, is_chosen,
                   CASE WHEN present.parent IS NULL THEN 'gone' WHEN present.parent = bin THEN 'in_trash'
                        ELSE 'placed' END AS state,
                   last.parent AS last_parent, last.key AS last_key, NULLIF(last.until, 'infinity') AS deleted_at,
                   last.until = ANY (times) AS is_deleted_by_actor,
                   CASE WHEN back.until IS NULL OR is_created_again THEN times[1]
                        WHEN is_chosen OR back.until = ANY (times) THEN NULLIF(back.until, 'infinity')
                   END AS displaced_at,
                   CASE WHEN NOT is_created_again THEN NULLIF(back.parent, bin) END AS back_parent,
                   back.key AS back_key,
                   CASE WHEN back.parent = bin THEN back.since WHEN is_created_again THEN back.until
                   END AS absent_since,
                   CASE WHEN was.version <> present.version AND %s THEN was.version END AS version,
                   was.is_older,
                   was.version IS NULL AND right(last.key, 1) <> '/' AND EXISTS (
                       SELECT FROM directory.placement
                        WHERE space = here AND entry = touched.entry AND since < times[1] OFFSET 0) AS is_lost
              FROM given
             CROSS JOIN LATERAL (SELECT entry AS bin FROM directory.entry
                                  WHERE space = here AND parent IS NULL AND key = 'trash/') AS trash
             CROSS JOIN touched
             CROSS JOIN LATERAL (SELECT times <> '{}' AND (is_all_chosen OR touched.entry = ANY (chosen)))
                        AS choice (is_chosen)
             CROSS JOIN LATERAL (SELECT parent, key, until FROM directory.placement
                                  WHERE space = here AND entry = touched.entry AND parent <> bin
                                  ORDER BY since DESC LIMIT 1) AS last
              LEFT JOIN LATERAL (SELECT parent, version, created_at FROM directory.entry
                                  WHERE space = here AND entry = touched.entry LIMIT 1) AS present ON true
              LEFT JOIN LATERAL (SELECT parent, key, since, until FROM directory.placement
                                  WHERE space = here AND entry = touched.entry AND since <> ALL (times)
                                    AND (since < times[1] OR NOT is_chosen)
                                  ORDER BY since DESC LIMIT 1) AS back ON true
             CROSS JOIN LATERAL (SELECT (present.created_at = ANY (times) AND back.until <= present.created_at
                                         AND back.until <> ALL (times)) IS TRUE) AS gap (is_created_again)
              LEFT JOIN LATERAL (%s) AS was ON true"""
            .formatted(Comparison.differ("here", "touched.entry", "was.version, present.version"), VERSION);
    /**
     * Besides its own entry, a row stands for the folders that were created above it, for the file that was moved
     * onto it, for what came with a folder, and for the parts of a folder that was taken apart: one that left the
     * space, or that a restore merged into another.
     *
     * <p>An entry keeps its number and versions in another space, so the rows of all spaces count. If it returns from
     * there into the same folder, it also keeps its place, but what is below it may be new.
     */
    private static final String TOUCHED = """
            WITH RECURSIVE %s,
            logged AS MATERIALIZED (
                SELECT space, change.entry, at, action, is_folder, folders, old_path, old_folders,
                       detail = '%s' AS crosses_spaces
                  FROM directory.change, given WHERE at > moment AND %s AND %s),
            inside (entry, at, since, is_folder, crosses_spaces) AS (
                SELECT entry, at, at, true, crosses_spaces FROM logged, given
                 WHERE space = here AND is_folder AND action IN ('copy', 'restore', 'move')
                 UNION
                SELECT child.entry, at, child.since, right(key, 1) = '/', crosses_spaces FROM inside, given, LATERAL (
                       SELECT entry, key, since FROM directory.placement
                        WHERE space = here AND parent = inside.entry
                          AND (since = at OR crosses_spaces AND since < at AND until > at) OFFSET 0) AS child
                 WHERE is_folder),
            taken_apart AS (
                SELECT DISTINCT at FROM logged, given
                 WHERE space = here AND is_folder
                   AND (action = 'trash' AND crosses_spaces OR action = 'restore' AND NOT EXISTS (
                        SELECT FROM directory.placement
                         WHERE space = here AND entry = logged.entry AND since = at OFFSET 0))),
            changes AS MATERIALIZED (
                SELECT entry, array_agg(DISTINCT at ORDER BY at) AS times FROM (
                       SELECT entry, at FROM logged
                        UNION ALL
                       SELECT entry, at FROM inside WHERE since = at
                        UNION ALL
                       SELECT part.entry, at FROM taken_apart, given, LATERAL (
                              SELECT entry FROM directory.place
                               WHERE space = here AND since < until AND until = at OFFSET 0) AS part
                        UNION ALL
                       SELECT above, since FROM given, (
                              SELECT above, array_agg(at) AS times FROM logged, unnest(folders) AS above
                               WHERE action IN ('write', 'create', 'copy', 'move', 'restore')
                               GROUP BY above) AS used, LATERAL (
                              SELECT since FROM directory.placement
                               WHERE space = here AND entry = above AND since = ANY (times) OFFSET 0) AS created
                        UNION ALL
                       SELECT source.entry, at FROM logged, given, LATERAL (
                              SELECT entry FROM directory.place
                               WHERE space = here AND parent = old_folders[cardinality(old_folders)] AND until = at
                                 AND key = substring(old_path FROM '[^/]*$') OFFSET 0) AS source
                        WHERE action = 'move' AND NOT is_folder) AS changed
                 GROUP BY entry),
            touched AS (
                SELECT *, ARRAY(SELECT DISTINCT at FROM directory.change, given
                                 WHERE space = here AND at > moment AND rewind IS NOT NULL) AS rewound FROM changes)
            %s""".formatted(UndoScope.GIVEN, Event.OTHER_SPACE, Chart.IS_CHANGE, UndoScope.HAS_ROW, NODES);
    private static final String UNTOUCHED = """
            WITH %s,
            touched (entry, times, rewound) AS (SELECT unnest(?::bigint[]), '{}'::timestamptz[], '{}'::timestamptz[])
            %s""".formatted(UndoScope.GIVEN, NODES);
    /** A version that a rewind has brought back is not the work of the person who started it. */
    private static final String OF_OTHERS = """
            WITH %s
            SELECT change.entry, folders, at, action IN ('trash', 'delete') AS is_deletion
              FROM directory.change, given
             WHERE space = here AND at > moment AND change.entry IS NOT NULL AND %s AND NOT %s
               AND (rewind IS NULL OR action <> 'write')"""
            .formatted(UndoScope.GIVEN, Chart.IS_CHANGE, UndoScope.HAS_ROW);
    /** The rules take seconds for a large tree. A snapshot locks no row, so it keeps no writer waiting. */
    private static final String ALLOW_PAUSES = "SET LOCAL idle_in_transaction_session_timeout = '2min'";
    private static final String CHILDREN = "SELECT entry FROM directory.entry WHERE space = ? AND parent = ?";
    private static final String NAMED = """
            SELECT entry FROM unnest(?::text[]) AS wanted, LATERAL (
                   SELECT entry FROM directory.entry
                    WHERE space = ? AND parent = ? AND key = wanted COLLATE "C" LIMIT 1) AS found""";

    private final UndoScope scope;
    private final Connection connection;
    private final Semaphore largeTree;
    private final Map<Long, Node> nodes = new LinkedHashMap<>();
    private final Node top;
    private long bytes;
    private boolean isLarge;

    /** {@code largeTree} has one permit, which a large tree holds until it is closed. */
    Tree(UndoScope scope, Semaphore largeTree) {
        this.scope = scope;
        this.connection = scope.past().connection();
        this.largeTree = largeTree;
        this.top = new Node(scope.past().top().last(), State.PLACED, null);
        add(top);
    }

    /** Reads the tree. Throws MALFORMED if it is too large for the heap, and BUSY while another large one is open. */
    void read() throws SQLException {
        Sql.run(connection, ALLOW_PAUSES);
        Sql.eachInBatches(connection, TOUCHED, row -> add(node(row)), scope.parameters());
        readWorkOfOthers();
        for (List<Long> missing = missingFolders(); !missing.isEmpty(); missing = missingFolders()) {
            load(missing);
        }
    }

    Node top() {
        return top;
    }

    /** All nodes, in a new list. */
    List<Node> all() {
        return new ArrayList<>(nodes.values());
    }

    Node get(long entry) {
        return nodes.get(entry);
    }

    /** A node and the folders above it, from the bottom up, by {@link Node#last} or by {@link Node#goal}. */
    Stream<Node> upFrom(Node node, Function<Node, Place> place) {
        return Stream.iterate(node, Objects::nonNull,
                below -> place.apply(below) == null ? null : nodes.get(place.apply(below).parent()))
                .limit(2L * FilePath.MAX_NAMES);  // goals can form a circle
    }

    /** Whether a node is outside the trash now. */
    boolean isLive(Node node) {
        return upFrom(node, above -> above.last).allMatch(above -> above.state == State.PLACED);
    }

    /** Whether a node must be moved to the trash. What is in a folder that goes there goes with it. */
    boolean needsRemoval(Node node) {
        return node.move == Move.REMOVE && node.state == State.PLACED && get(node.last.parent()).isSettled;
    }

    /** Returns all that is in a folder now. */
    List<Node> children(Node folder) throws SQLException {
        return load(Sql.rows(connection, CHILDREN, row -> row.getLong(1), scope.past().space(), folder.entry));
    }

    /** Returns the entries that have these keys in a folder now. */
    List<Node> named(Node folder, Collection<String> keys) throws SQLException {
        return keys.isEmpty() || folder.state == State.GONE ? List.of()
                : load(Sql.rows(connection, NAMED, row -> row.getLong(1),
                        Sql.array(connection, "text", keys, key -> key), scope.past().space(), folder.entry));
    }

    void add(Node node) {
        reserve(NODE_BYTES + (node.last == null ? 0 : 2L * (node.last.key().length() + node.goal.key().length())));
        nodes.put(node.entry, node);
    }

    @Override
    public void close() {
        if (isLarge) {
            largeTree.release();
        }
    }

    private void reserve(long more) {
        bytes += more;
        if (bytes > SMALL_BYTES && !isLarge) {
            isLarge = largeTree.tryAcquire();
            if (!isLarge) {
                throw BUSY.because("this server is preparing another large undo; try again in a minute");
            }
        }
        if (bytes > Math.max(SMALL_BYTES, MAX_BYTES)) {
            throw MALFORMED.because("these are more files than this server has memory to undo at once; choose a "
                    + "later time, undo one folder after the other, or ask an administrator to give it more memory");
        }
    }

    private void readWorkOfOthers() throws SQLException {
        Map<Long, Instant> used = new HashMap<>();
        Sql.eachInBatches(connection, OF_OTHERS, row -> {
            Node node = nodes.get(row.getLong("entry"));
            Instant at = time(row, "at");
            if (node != null && node != top) {
                node.isKept |= at.isAfter(node.touchedAt);
            }
            if (!row.getBoolean("is_deletion") && (node != null || Sql.list(row, "folders", Long.class).stream()
                    .map(nodes::get).anyMatch(folder -> folder != null && folder.move != Move.NONE))) {
                reserve(used.containsKey(row.getLong("entry")) ? 0 : NODE_BYTES / 4);
                used.merge(row.getLong("entry"), at, (one, other) -> one.isAfter(other) ? one : other);
            }
        }, scope.parameters());
        load(used.keySet()).forEach(node -> node.usedAt = used.get(node.entry));
    }

    private List<Long> missingFolders() {
        return nodes.values().stream().flatMap(node -> Stream.of(node.last, node.goal)).filter(Objects::nonNull)
                .map(Place::parent).filter(parent -> !nodes.containsKey(parent)).distinct().toList();
    }

    /** An entry whose places the history has forgotten counts as deleted long ago. */
    private List<Node> load(Collection<Long> entries) throws SQLException {
        List<Long> missing = entries.stream().filter(entry -> !nodes.containsKey(entry)).toList();
        if (!missing.isEmpty()) {
            Sql.eachInBatches(connection, UNTOUCHED, row -> add(node(row)),
                    scope.parameters(Sql.array(connection, "bigint", missing, entry -> entry)));
        }
        missing.stream().filter(entry -> !nodes.containsKey(entry)).forEach(entry -> {
            add(new Node(entry, State.GONE, null));
            nodes.get(entry).deletedAt = Instant.MIN;
        });
        return entries.stream().map(nodes::get).toList();
    }

    private static Node node(ResultSet row) throws SQLException {
        Node node = new Node(row.getLong("entry"), State.valueOf(UpperCase.of(row.getString("state"))),
                new Place(row.getLong("last_parent"), row.getString("last_key")));
        node.deletedAt = time(row, "deleted_at");
        node.isDeletedByActor = row.getBoolean("is_deleted_by_actor");
        node.touchedAt = time(row, "touched_at");
        node.displacedAt = time(row, "displaced_at");
        node.absentSince = Instants.nullable(row, "absent_since").orElse(Instant.MIN);
        node.version = row.getInt("version");
        node.isLost = row.getBoolean("is_lost");
        node.isOlder = row.getBoolean("is_older");
        node.isChosen = row.getBoolean("is_chosen");
        if (node.displacedAt != null && row.getObject("back_parent") == null) {
            node.remove();
        } else if (node.displacedAt != null) {
            node.returnTo(new Place(row.getLong("back_parent"), row.getString("back_key")));
        }
        return node;
    }

    private static Instant time(ResultSet row, String column) throws SQLException {
        return Instants.nullable(row, column).orElse(null);
    }
}
