package apidrive.cluster.repair;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.LocalChunks;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes last-minute lease renewals to the other replicas. A retrieval renews only one copy's lease, so without this
 * the other copies could expire before {@link SyncJob} compares leases.
 */
record ExpiringLeaseSync(ClusterView network, ReplicaStores peers, LocalChunks local) {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiringLeaseSync.class);

    /**
     * Sends as many leases as fit into one call. Failed calls are retried next time. Unreachable nodes are skipped,
     * and get the leases from a later sync.
     */
    void send(Instant now) {
        List<ChunkId> ids = local.pollLateRenewals(ReplicaStore.MAX_IDS);
        if (ids.isEmpty()) {
            return;
        }
        Map<NodeId, List<LeaseInfo>> byReplica = new HashMap<>();
        for (InventoryEntry entry : local.inventory().find(ids, now)) {
            LeaseInfo lease = LeaseInfo.of(entry, now);
            network.placement().replicas(entry.id(), entry.copies()).stream()
                    .filter(replica -> !replica.equals(network.self()) && network.isReachable(replica))
                    .forEach(replica -> byReplica.computeIfAbsent(replica, _ -> new ArrayList<>()).add(lease));
        }
        byReplica.forEach((replica, leases) -> {
            try {
                peers.replicaStore(replica).renew(leases);
            } catch (ProblemException e) {
                LOG.debug("late leases not sent yet server={} cause={}", replica, e.detail());
                local.addLateRenewals(leases.stream().map(LeaseInfo::id).toList());
            }
        });
    }
}
