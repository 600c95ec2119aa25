package apidrive.cluster.status;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import apidrive.chunk.Inventory;
import apidrive.chunk.Summary;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.common.placement.Placement;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * Counts local chunks and chunks in the heal queue, grouped by partition and replication state. It reads the heal
 * queue in pages, and takes the number of all other chunks from their summaries.
 */
public final class ChunkCounts {
    /**
     * The arrays may contain duplicates, because sorting them costs more than it saves. Hints for peers are ignored
     * for their first few seconds: right after a write, the last copy is still in flight.
     */
    private static final String QUEUED = """
            SELECT %s AS part, nodes, sources,
                   (SELECT copies FROM apidrive.chunk WHERE chunk.id = needed.id AND damaged_at IS NULL), count(*)
              FROM (SELECT chunk AS id, array_agg(node) AS nodes,
                           coalesce(array_agg(source) FILTER (WHERE source IS NOT NULL), '{}') AS sources
                      FROM apidrive.heal LEFT JOIN LATERAL unnest(sources) AS source ON true
                     WHERE chunk > ? AND chunk <= ? AND (node = ? OR created_at <= ?)
                     GROUP BY chunk) AS needed
             GROUP BY 1, 2, 3, 4""";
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

    /** The local chunks of one partition that should have the same number of copies. */
    private record Kind(IdPrefix partition, int copies) {
    }

    private final Database database;
    private final Inventory inventory;
    private final NodeId self;

    /** {@code self} is the node of this database. */
    public ChunkCounts(Database database, Inventory inventory, NodeId self) {
        this.database = database;
        this.inventory = inventory;
        this.self = self;
    }

    /**
     * Passes every group to a listener. The leading {@code bits} of an id select its partition. A chunk that is stored
     * or deleted meanwhile may be left out, or be counted although it is gone.
     */
    public void scan(int bits, Instant now, Consumer<Group> listener) {
        Map<Kind, Long> unqueued = new HashMap<>();
        for (Summary summary : inventory.summaries(List.of(IdPrefix.ALL), bits, now)) {
            unqueued.put(new Kind(summary.prefix(), summary.copies()), summary.count());
        }
        for (IdPages.Page page : IdPages.QUEUED.in(database)) {
            for (Group group : queued(page, bits, now)) {
                group.copies().ifPresent(copies ->
                        unqueued.merge(new Kind(group.partition(), copies), -group.chunks(), Long::sum));
                listener.accept(group);
            }
        }
        unqueued.forEach((kind, chunks) -> {
            if (chunks > 0) {
                listener.accept(new Group(kind.partition(), Set.of(), Set.of(), Optional.of(kind.copies()), chunks));
            }
        });
    }

    /** Whether the heal queue has more than one page, so that {@link #scan} may take long. */
    boolean hasLongQueue() {
        return !IdPages.QUEUED.in(database).iterator().next().isLast();
    }

    private List<Group> queued(IdPages.Page page, int bits, Instant now) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, QUEUED.formatted(partition(bits)),
                row -> group(row, bits), page.after(), page.last(), self.uuid(),
                now.minus(LocalReplicaStore.SETTLE_TIME)));
    }

    private static Group group(ResultSet row, int bits) throws SQLException {
        return new Group(new IdPrefix(bits, row.getInt(1)), nodes(row.getArray(2)), nodes(row.getArray(3)),
                Optional.ofNullable(row.getObject(4, Integer.class)), row.getLong(5));
    }

    /** Returns the SQL expression for the number of the partition that the column {@code id} is in. */
    static String partition(int bits) {
        return PARTITION + (Placement.MAX_BITS - bits);
    }

    static Set<NodeId> nodes(Array ids) throws SQLException {
        return Arrays.stream((UUID[]) ids.getArray()).map(NodeId::new).collect(Collectors.toUnmodifiableSet());
    }
}
