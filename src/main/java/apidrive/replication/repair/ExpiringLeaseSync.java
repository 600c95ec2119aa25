package apidrive.replication.repair;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.LocalChunks;
import apidrive.problem.ProblemException;
import apidrive.replication.replica.ClusterView;
import apidrive.replication.replica.LeaseInfo;
import apidrive.replication.replica.ReplicaStore;
import apidrive.replication.replica.ReplicaStores;
import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends leases that were renewed on this node shortly before their end to the other nodes with copies. A retrieval
 * renews the lease of one copy. The other copies would expire before {@link SyncJob} compares the leases.
 */
final class ExpiringLeaseSync {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiringLeaseSync.class);

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks own;

    ExpiringLeaseSync(ClusterView network, ReplicaStores peers, LocalChunks own) {
        this.network = network;
        this.peers = peers;
        this.own = own;
    }

    /**
     * Sends as many leases as fit into one call. If a node fails, it gets them next time; if it does not answer at all,
     * it gets them from other nodes later.
     */
    void tell(Instant now) {
        List<ChunkId> ids = own.takeRenewedLate(ReplicaStore.MAX_IDS);
        if (ids.isEmpty()) {
            return;
        }
        Map<NodeId, List<LeaseInfo>> byHolder = new HashMap<>();
        for (InventoryEntry held : own.inventory().held(ids, now)) {
            LeaseInfo lease = LeaseInfo.of(held, now);
            network.placement().holders(held.id(), held.copies()).stream()
                    .filter(holder -> !holder.equals(network.self()) && network.isReachable(holder))
                    .forEach(holder -> byHolder.computeIfAbsent(holder, node -> new ArrayList<>()).add(lease));
        }
        byHolder.forEach((holder, leases) -> {
            try {
                peers.replicaStore(holder).renew(leases);
            } catch (ProblemException e) {
                LOG.debug("late leases not sent yet server={} cause={}", holder, e.detail());
                own.renewedLate(leases.stream().map(LeaseInfo::id).toList());
            }
        });
    }
}
