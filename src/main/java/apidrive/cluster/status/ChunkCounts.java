package apidrive.cluster.status;

import java.sql.Array;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.common.placement.Placement;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/** Counts local chunks and chunks in the heal queue, grouped by partition and replication state. */
public final class ChunkCounts {
    /**
     * Each CTE is referenced only once, because PostgreSQL would otherwise materialize it in a temporary file. The
     * arrays may contain duplicates, because sorting them costs more than it saves. Hints for peers are ignored for
     * their first few seconds: right after a write, the last copy is still in flight.
     */
    private static final String KNOWN = """
            WITH needed AS (
                SELECT chunk AS id, array_agg(node) AS nodes,
                       coalesce(array_agg(source) FILTER (WHERE source IS NOT NULL), '{}') AS sources
                  FROM apidrive.heal LEFT JOIN LATERAL unnest(sources) AS source ON true
                 WHERE node = ? OR created_at <= ?
                 GROUP BY chunk),
            kept AS (
                SELECT id, copies, is_pinned, leased_until FROM apidrive.chunk WHERE damaged_at IS NULL)
            SELECT %s AS part, coalesce(nodes, '{}'), coalesce(sources, '{}'), copies, count(*)
              FROM needed FULL JOIN kept USING (id)
             WHERE nodes IS NOT NULL OR is_pinned OR leased_until > ?
             GROUP BY 1, 2, 3, 4""";
    private static final int PAGE = 1_000;  // fetch size: there may be as many groups as chunks
    private static final Duration MAX_SCAN = Duration.ofMinutes(30);  // the usual minute covers 20 million chunks
    /** The leading 20 bits of an id, to be shifted right to the number of its partition. */
    private static final String PARTITION =
            "((get_byte(uuid_send(id), 0) << 12) | (get_byte(uuid_send(id), 1) << 4) | "
                    + "(get_byte(uuid_send(id), 2) >> 4)) >> ";

    /**
     * Chunks with the same partition and replication state. Such chunks may be spread over several groups.
     *
     * @param nodes   nodes that lack a copy
     * @param sources other nodes known to have one
     * @param copies  copies that the network should have; empty if this node has no undamaged copy
     * @param chunks  number of chunks
     */
    public record Group(IdPrefix partition, Set<NodeId> nodes, Set<NodeId> sources, Optional<Integer> copies,
            long chunks) {
    }

    private final Database database;
    private final NodeId self;

    /** {@code self} is the node of this database. */
    public ChunkCounts(Database database, NodeId self) {
        this.database = database;
        this.self = self;
    }

    /**
     * Passes every group to a listener, and returns that listener. The leading {@code bits} of an id select its
     * partition. Each retry of the transaction uses a new listener. Scans the heal queue and the chunk table once.
     */
    public <T extends Consumer<Group>> T scan(int bits, Instant now, Supplier<T> listener) {
        return database.inTransaction(transaction -> TimeLimit.extend(transaction, MAX_SCAN, connection -> {
            T consumer = listener.get();
            try (PreparedStatement statement =
                    connection.prepareStatement(KNOWN.formatted(partition(bits)))) {
                statement.setFetchSize(PAGE);
                Sql.bind(statement, self.uuid(), now.minus(LocalReplicaStore.SETTLE_TIME), now);
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        consumer.accept(new Group(new IdPrefix(bits, rows.getInt(1)), nodes(rows.getArray(2)),
                                nodes(rows.getArray(3)),
                                Optional.ofNullable(rows.getObject(4, Integer.class)), rows.getLong(5)));
                    }
                }
            }
            return consumer;
        }));
    }

    /** Returns the SQL expression for the number of the partition that the column {@code id} is in. */
    static String partition(int bits) {
        return PARTITION + (Placement.MAX_BITS - bits);
    }

    static Set<NodeId> nodes(Array ids) throws SQLException {
        return Arrays.stream((UUID[]) ids.getArray()).map(NodeId::new).collect(Collectors.toUnmodifiableSet());
    }
}
