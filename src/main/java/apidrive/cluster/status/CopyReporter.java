package apidrive.cluster.status;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.cluster.status.CopyReport.Weakness;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.placement.Placement;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * Makes this node's {@link CopyReport}, and asks peers for theirs. It reads the pins of all chunks only while the last
 * count found a chunk that lacks copies or has only one; otherwise those of the damaged and the queued chunks. A
 * report that takes too long ends early, and says that it is incomplete. Thread-safe.
 */
public final class CopyReporter {
    private static final String PATH = "/api/peer/copy-report";
    private static final Duration MAX_READING = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);  // a report may wait for another
    /** Hints are ignored for their first few seconds: right after a write, the last copy is still in flight. */
    private static final String PINS = """
            SELECT DISTINCT pin, %s, coalesce(nodes, '{}'), coalesce(sources, '{}'), copies, damaged_at IS NOT NULL
              FROM (SELECT DISTINCT id FROM (%s) AS chunks WHERE id > ? AND id <= ?) AS page
             CROSS JOIN LATERAL (
                SELECT pin, copies, damaged_at FROM apidrive.chunk JOIN apidrive.pin ON pin.chunk = chunk.id
                 WHERE chunk.id = page.id OFFSET 0) AS pinned
             CROSS JOIN LATERAL (
                SELECT array_agg(node) AS nodes, array_agg(source) FILTER (WHERE source IS NOT NULL) AS sources
                  FROM apidrive.heal LEFT JOIN LATERAL unnest(sources) AS source ON true
                 WHERE heal.chunk = page.id AND (node = ? OR created_at <= ?)) AS needed
             WHERE ? OR nodes IS NOT NULL OR damaged_at IS NOT NULL""";

    private final Database database;
    private final MemberClusterView network;
    private final ReplicationStatusCollector counts;
    private final SyncJob sync;
    private final PeerClient client;
    private final InstantSource runningTime;

    public CopyReporter(Database database, MemberClusterView network, ReplicationStatusCollector counts, SyncJob sync,
            PeerClient client, InstantSource runningTime) {
        this.database = database;
        this.network = network;
        this.counts = counts;
        this.sync = sync;
        this.client = client;
        this.runningTime = runningTime;
    }

    /** Returns the report of this node or of a peer. Throws what {@link PeerClient#call} throws. */
    public CopyReport of(NodeId node) {
        return node.equals(network.self()) ? own() : CopyReport.unpack(
                client.call(node, network.requireUrl(node), PATH, List.of(), TIMEOUT, CopyReport.MAX_BYTES));
    }

    /** Returns the route through which peers get this node's report. */
    public PeerRoute route() {
        return new PeerRoute.Of(PATH, 0, true, (sender, body) -> List.of(ByteBuffer.wrap(own().pack())));
    }

    /** One report at a time, so that peers cannot occupy the pool with scans. */
    private synchronized CopyReport own() {
        boolean isAlone = network.size() <= 1;
        boolean isRepairing = counts.lacking(runningTime.instant()).chunks() > 0;
        Map<NodeId, SyncJob.Comparison> comparisons = isRepairing ? sync.comparisons() : Map.of();
        long begin = System.nanoTime();
        Map<UUID, Weakness> pins = new HashMap<>();
        boolean isComplete = true;
        for (IdPages chunks : isAlone ? List.of(IdPages.DAMAGED) : suspects(isRepairing)) {
            for (IdPages.Page page : chunks.in(database)) {
                if (System.nanoTime() - begin > MAX_READING.toNanos()) {
                    return new CopyReport(pins, false, isAlone);
                }
                isComplete &= read(chunks, page, comparisons, pins);
            }
        }
        return new CopyReport(pins, isComplete, isAlone);
    }

    private List<IdPages> suspects(boolean isRepairing) {
        return isRepairing || counts.hasSoleCopies() ? List.of(IdPages.DAMAGED, IdPages.QUEUED, IdPages.STORED)
                : List.of(IdPages.DAMAGED, IdPages.QUEUED);
    }

    /** Adds the weak pins of one page to {@code pins}; returns false if there was no room for one. */
    private boolean read(IdPages chunks, IdPages.Page page, Map<NodeId, SyncJob.Comparison> comparisons,
            Map<UUID, Weakness> pins) {
        Placement placement = network.placement();
        String query = PINS.formatted(ChunkCounts.partition(placement.bits()), chunks.query());
        AtomicBoolean hasRoom = new AtomicBoolean(true);
        Sql.Visitor adder = row -> {
            if (!add(pins, Sql.uuid(row), weakness(row, placement, comparisons))) {
                hasRoom.set(false);
            }
        };
        return database.inTransactionByIndex(connection -> {
            // In batches, because a chunk can have any number of pins.
            Sql.eachInBatches(connection, query, adder, page.after(), page.last(), network.self().uuid(),
                    runningTime.instant().minus(LocalReplicaStore.SETTLE_TIME), chunks == IdPages.STORED);
            return hasRoom.get();
        });
    }

    /** Returns false if there is no room. Half of it is kept for pins that have at most one good copy. */
    private static boolean add(Map<UUID, Weakness> pins, UUID pin, Weakness weakness) {
        boolean isSerious = weakness.isDamaged() || weakness.known() <= 1;
        if (!isSerious && weakness.known() >= weakness.wanted()) {
            return true;
        }
        if (!pins.containsKey(pin) && pins.size() >= (isSerious ? CopyReport.MAX_PINS : CopyReport.MAX_PINS / 2)) {
            return false;
        }
        pins.merge(pin, weakness, Weakness::or);
        return true;
    }

    /** A new replica that is being filled leaves no hint here. While repair runs, its last comparison tells. */
    private Weakness weakness(ResultSet row, Placement placement, Map<NodeId, SyncJob.Comparison> comparisons)
            throws SQLException {
        IdPrefix partition = new IdPrefix(placement.bits(), row.getInt(2));
        int wanted = Math.min(row.getInt(5), Math.max(1, network.size()));
        boolean isDamaged = row.getBoolean(6);
        Set<NodeId> present = new HashSet<>(placement.ranking(partition).stream().limit(wanted)
                .filter(node -> !comparisons.containsKey(node)
                        || !comparisons.get(node).different().contains(partition)).toList());
        present.addAll(ChunkCounts.nodes(row.getArray(4)));
        present.removeAll(ChunkCounts.nodes(row.getArray(3)));
        present.removeIf(node -> node.equals(network.self()) || !network.isReachable(node));
        return new Weakness(present.size() + (isDamaged ? 0 : 1), wanted, isDamaged, !isDamaged && present.isEmpty());
    }
}
