package apidrive.cluster.replication.replica;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * The heal queue, stored in the {@code heal} table, to which {@code apidrive.chunk} also writes hints. Rows are locked
 * first and then updated by ctid, because with a join PostgreSQL might scan the whole queue for each row.
 */
public final class PostgresHealQueue implements HealQueue {
    private static final String ADD = """
            INSERT INTO apidrive.heal (chunk, node, sources, created_at, due_at)
            SELECT chunk, node, sources::uuid[], ?, ? FROM unnest(?, ?, ?) AS hint (chunk, node, sources)
                ON CONFLICT (chunk, node) DO UPDATE
               SET sources = ARRAY(SELECT DISTINCT unnest(heal.sources || EXCLUDED.sources))
             WHERE NOT heal.sources @> EXCLUDED.sources""";
    /** Searches the index once for each number of sources, beginning with the lowest, until there are enough tasks. */
    private static final String SELECT_DUE = """
            SELECT due.place, due.due_at, due.chunk, due.node, due.sources, due.attempts + 1
              FROM generate_series(0, 8) AS number
             CROSS JOIN LATERAL (
                SELECT ctid AS place, due_at, chunk, node, sources, attempts FROM apidrive.heal
                 WHERE LEAST(cardinality(sources), 8) = number AND due_at <= ?
                 ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED) AS due
             LIMIT ?""";
    private static final String CLAIM =
            "UPDATE apidrive.heal SET due_at = ?, attempts = attempts + 1 WHERE ctid = ANY (?)";
    private static final String LOCK = """
            SELECT known.place
              FROM unnest(?, ?) AS hint (chunk, node)
             CROSS JOIN LATERAL (
                SELECT ctid AS place FROM apidrive.heal
                 WHERE heal.chunk = hint.chunk AND heal.node = hint.node FOR UPDATE) AS known""";
    private static final String DELETE = "DELETE FROM apidrive.heal WHERE ctid = ANY (?)";
    private static final String RETRY_LATER =
            "UPDATE apidrive.heal SET last_error = ?, due_at = ? WHERE ctid = ANY (?)";
    /** Names every number of sources, so that the index can be used. */
    private static final String EXPEDITE = """
            UPDATE apidrive.heal SET due_at = ?
             WHERE LEAST(cardinality(sources), 8) IN (0, 1, 2, 3, 4, 5, 6, 7, 8) AND due_at > ?""";
    /** Describes the first rows; then estimates all rows, and counts the first failing ones. */
    private static final String BACKLOG = """
            SELECT count(DISTINCT chunk), count(*), count(last_error), min(created_at), %s,
                   (SELECT count(*) FROM (SELECT FROM apidrive.heal WHERE last_error IS NOT NULL LIMIT ?) AS failing)
              FROM (SELECT chunk, last_error, created_at FROM apidrive.heal ORDER BY chunk LIMIT ?) AS head"""
            .formatted(Sql.estimatedRows("apidrive.heal"));

    /** A task, and the time since which it has been due. */
    private record Due(Task task, Instant since) {
        int sources() {
            return Math.min(task.hint().sources().size(), MAX_SOURCES);
        }
    }

    /** All statements lock rows in this order. */
    private static final Comparator<Hint> ORDER = Comparator.comparing(Hint::chunk).thenComparing(Hint::node);

    private final Database database;
    private final NodeId self;

    /** The queue of the node {@code self}, which is never stored as a source. */
    public PostgresHealQueue(Database database, NodeId self) {
        this.database = database;
        this.self = self;
    }

    @Override
    public void add(Collection<Hint> hints, Instant now) {
        List<Hint> distinct = distinct(hints);
        if (!distinct.isEmpty()) {
            Object[] sources = distinct.stream().map(hint ->
                    hint.sources().stream().map(NodeId::toString)
                    .collect(Collectors.joining(",", "{", "}"))).toArray();
            database.inTransaction(connection -> Sql.run(connection, ADD, now, now, chunks(connection, distinct),
                    nodes(connection, distinct), connection.createArrayOf("text", sources)));
        }
    }

    @Override
    public List<Task> claim(Instant now, int limit, Duration claim) {
        return database.inTransactionByIndex(connection -> {
            List<String> ctids = new ArrayList<>();
            List<Due> claimed = new ArrayList<>();
            Sql.each(connection, SELECT_DUE, row -> {
                ctids.add(row.getString(1));
                claimed.add(new Due(new Task(hint(row), row.getInt(6)), Instants.instant(row, 2)));
            }, now, limit, limit);
            Sql.run(connection, CLAIM, now.plus(claim), tids(connection, ctids));
            return claimed.stream().sorted(Comparator.comparingInt(Due::sources).thenComparing(Due::since))
                    .map(Due::task).toList();
        });
    }

    @Override
    public void remove(Collection<Hint> hints) {
        database.inTransactionByIndex(connection -> {
            List<String> ctids = lock(connection, hints);
            return Sql.run(connection, DELETE, tids(connection, ctids));
        });
    }

    @Override
    public void retryLater(Collection<Hint> hints, String error, Instant dueAt) {
        database.inTransactionByIndex(connection -> {
            List<String> ctids = lock(connection, hints);
            return Sql.run(connection, RETRY_LATER, error.substring(0, Math.min(error.length(), MAX_ERROR)), dueAt,
                    tids(connection, ctids));
        });
    }

    @Override
    public void expedite(Instant latest) {
        database.inTransactionByIndex(connection -> Sql.run(connection, EXPEDITE, latest, latest));
    }

    @Override
    public Backlog backlog(Instant now) {
        return database.inTransactionByIndex(connection -> Sql.first(connection, BACKLOG, row -> {
            Duration waited = Instants.nullable(row, 4).map(createdAt -> Duration.between(createdAt, now))
                    .orElse(Duration.ZERO);
            double scale = row.getLong(2) < MAX_COUNTED ? 1 : Math.max(1, row.getDouble(5) / MAX_COUNTED);
            long failing = row.getLong(6) < MAX_COUNTED ? row.getLong(6)
                    : Math.max(MAX_COUNTED, Math.round(scale * row.getLong(3)));
            return new Backlog(Math.round(scale * row.getLong(1)), Math.round(scale * row.getLong(2)), failing,
                    waited.isNegative() ? Duration.ZERO : waited);
        }, MAX_COUNTED, MAX_COUNTED).orElseThrow());
    }

    /** Merges hints with the same chunk and node, and sorts them, which avoids deadlocks. */
    private List<Hint> distinct(Collection<Hint> hints) {
        record Key(ChunkId chunk, NodeId node) {
        }
        Map<Key, Set<NodeId>> sources = new HashMap<>();
        hints.forEach(hint -> sources.computeIfAbsent(new Key(hint.chunk(), hint.node()), _ -> new HashSet<>())
                .addAll(hint.sources()));
        sources.values().forEach(some -> some.remove(self));
        return sources.entrySet().stream()
                .map(one -> new Hint(one.getKey().chunk(), one.getKey().node(), one.getValue()))
                .sorted(ORDER).toList();
    }

    /** Locks the rows of {@code hints}, and returns their ctids. */
    private static List<String> lock(Connection connection, Collection<Hint> hints) throws SQLException {
        List<Hint> ordered = hints.stream().sorted(ORDER).toList();
        return Sql.rows(connection, LOCK, row -> row.getString(1), chunks(connection, ordered),
                nodes(connection, ordered));
    }

    private static Array tids(Connection connection, List<String> ctids) throws SQLException {
        return connection.createArrayOf("tid", ctids.toArray());
    }

    private static Array chunks(Connection connection, Collection<Hint> hints) throws SQLException {
        return connection.createArrayOf("uuid", hints.stream().map(hint -> hint.chunk().uuid()).toArray());
    }

    private static Array nodes(Connection connection, Collection<Hint> hints) throws SQLException {
        return connection.createArrayOf("uuid", hints.stream().map(hint -> hint.node().uuid()).toArray());
    }

    private static Hint hint(ResultSet row) throws SQLException {
        UUID[] sources = (UUID[]) row.getArray(5).getArray();
        return new Hint(new ChunkId(row.getObject(3, UUID.class)), new NodeId(row.getObject(4, UUID.class)),
                Arrays.stream(sources).map(NodeId::new).collect(Collectors.toUnmodifiableSet()));
    }
}
