package apidrive.repair;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import apidrive.chunk.Held;
import apidrive.chunk.OwnChunks;
import apidrive.problem.ProblemException;
import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;

/**
 * Sends leases that were renewed on this node shortly before their end to the other nodes with copies. A retrieval
 * renews the lease of one copy. The other copies would expire before {@link Sync} compares the leases.
 */
final class LateLeases {
    private static final Logger LOG = LoggerFactory.getLogger(LateLeases.class);

    private final Network network;
    private final Peers peers;
    private final OwnChunks own;

    LateLeases(Network network, Peers peers, OwnChunks own) {
        this.network = network;
        this.peers = peers;
        this.own = own;
    }

    /**
     * Sends as many leases as fit into one call. If a node fails, it gets them next time; if it does not answer at all,
     * it gets them from other nodes later.
     */
    void tell(Instant now) {
        List<ChunkId> ids = own.takeRenewedLate(Shelf.MAX_IDS);
        if (ids.isEmpty()) {
            return;
        }
        Map<NodeId, List<Leased>> byHolder = new HashMap<>();
        for (Held held : own.inventory().held(ids, now)) {
            Leased lease = Leased.of(held, now);
            network.placement().holders(held.id(), held.copies()).stream()
                    .filter(holder -> !holder.equals(network.self()) && network.isReachable(holder))
                    .forEach(holder -> byHolder.computeIfAbsent(holder, node -> new ArrayList<>()).add(lease));
        }
        byHolder.forEach((holder, leases) -> {
            try {
                peers.shelf(holder).renew(leases);
            } catch (ProblemException e) {
                LOG.debug("late leases not sent yet server={} cause={}", holder, e.detail());
                own.renewedLate(leases.stream().map(Leased::id).toList());
            }
        });
    }
}
