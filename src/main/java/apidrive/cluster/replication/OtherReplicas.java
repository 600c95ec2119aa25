package apidrive.cluster.replication;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Iterables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other nodes that should have a chunk, for requests that go to all of them. Thread-safe. {@code copies} is the
 * default number of copies of a chunk.
 */
record OtherReplicas(ClusterView network, ReplicaStores peers, InstantSource clock, int copies) {
    private static final Logger LOG = LoggerFactory.getLogger(OtherReplicas.class);

    /**
     * Renews leases for {@code lifetime} from now. Returns, for each chunk found, the latest expiry time that any
     * replica reports.
     */
    Map<ChunkId, Instant> renew(Collection<ChunkId> ids, Duration lifetime) {
        Map<ChunkId, Instant> renewed = new HashMap<>();
        callReplicas(ids, (replicaStore, batch) -> {
            replicaStore.renew(batch.stream().map(id -> new LeaseInfo(id, 1, lifetime)).toList());
            replicaStore.leases(batch)
                    .forEach(leased -> renewed.merge(leased.id(), clock.instant().plus(leased.remaining()),
                    (one, other) -> one.isAfter(other) ? one : other));
        });
        return renewed;
    }

    /** Returns what each replica that answers knows about the leases of these chunks. */
    List<LeaseInfo> leases(Collection<ChunkId> ids) {
        List<LeaseInfo> found = new ArrayList<>();
        callReplicas(ids, (replicaStore, batch) -> found.addAll(replicaStore.leases(batch)));
        return found;
    }

    /** Adds the pin to the chunks on their other replicas. Returns the chunks that at least one replica confirmed. */
    Set<ChunkId> pin(Collection<ChunkId> ids, UUID pin) {
        Set<ChunkId> pinned = new HashSet<>();
        callReplicas(ids, (replicaStore, batch) -> pinned.addAll(
                replicaStore.pin(batch.stream().collect(Collectors.toMap(id -> id, _ -> Set.of(pin))))));
        return pinned;
    }

    /**
     * Calls {@code call} for each node with its chunks, at most {@link ReplicaStore#MAX_IDS} at a time. Ignores nodes
     * that do not answer.
     */
    private void callReplicas(Collection<ChunkId> ids, BiConsumer<ReplicaStore, List<ChunkId>> call) {
        Map<NodeId, List<ChunkId>> byReplica = new HashMap<>();
        ids.forEach(id -> replicasOf(id).forEach(replica ->
                byReplica.computeIfAbsent(replica, _ -> new ArrayList<>()).add(id)));
        byReplica.forEach((replica, some) -> Iterables.partition(some, ReplicaStore.MAX_IDS).forEach(batch -> {
            try {
                call.accept(peers.replicaStore(replica), batch);
            } catch (ProblemException e) {
                LOG.debug("server {} did not answer for its chunks: {}", replica, e.detail());
            }
        }));
    }

    private List<NodeId> replicasOf(ChunkId id) {
        return network.placement().replicas(id, copies).stream()
                .filter(replica -> !replica.equals(network.self()) && network.isReachable(replica)).toList();
    }
}
