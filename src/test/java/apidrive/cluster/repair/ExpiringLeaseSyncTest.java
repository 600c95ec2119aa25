package apidrive.cluster.repair;

import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.MemoryChunkStore;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExpiringLeaseSyncTest {
    private static final Lease MONTH = new Lease(Duration.ofDays(30));
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Chunk CHUNK = Chunk.of(new byte[] {1});
    private static final LeaseInfo RENEWED = new LeaseInfo(CHUNK.id(), 3, MONTH.lifetime());

    private final SmallNetwork network = new SmallNetwork();
    private final List<NodeId> replicas = network.ranking().subList(0, 3);
    private final MemoryChunkStore store = new MemoryChunkStore(10);
    private final ChunkService service = new ChunkService(store, store, new MemoryBlockList(), () -> NOON, MONTH,
            new ChunkService.Limits(1, 10, Duration.ofSeconds(5), 1, 1, 10, 1_000_000), new SimpleMeterRegistry());
    private final LocalReplicaStore replicaStore = new LocalReplicaStore(service, network, new MemoryHealQueue(), null,
            MONTH, () -> NOON);
    private final Map<NodeId, List<LeaseInfo>> sent = new HashMap<>();
    private final Set<NodeId> broken = new TreeSet<>();
    private final ExpiringLeaseSync sync = new ExpiringLeaseSync(network, this::replicaStore, service);

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void sends_a_late_renewal_to_every_replica_once() {
        storeCopy(Duration.ofDays(2));
        service.find(CHUNK.id()).orElseThrow();
        service.renewals().step(NOON);
        sync.send(NOON);

        assertThat(sent).containsOnlyKeys(replicas)
                .allSatisfy((node, leases) -> assertThat(leases).containsExactly(RENEWED));
        sync.send(NOON);
        assertThat(sent).as("once").allSatisfy((node, leases) -> assertThat(leases).hasSize(1));
    }

    @Test
    void sends_a_late_renewal_caused_by_a_remote_read() {
        storeCopy(Duration.ofDays(2));
        replicaStore.fetch(List.of(CHUNK.id()), true);
        sync.send(NOON);

        assertThat(sent).containsOnlyKeys(replicas)
                .allSatisfy((node, leases) -> assertThat(leases).containsExactly(RENEWED));
    }

    @Test
    void leaves_early_renewals_to_the_regular_sync() {
        storeCopy(Duration.ofDays(4));
        replicaStore.fetch(List.of(CHUNK.id()), true);
        sync.send(NOON);
        storeCopy(Duration.ofDays(4));
        service.find(CHUNK.id()).orElseThrow();
        service.renewals().step(NOON);
        sync.send(NOON);

        assertThat(sent).isEmpty();
    }

    @Test
    void retries_failed_replicas_and_skips_unreachable_ones() {
        storeCopy(Duration.ofDays(2));
        broken.add(replicas.get(0));
        network.unreachable.add(replicas.get(1));
        replicaStore.fetch(List.of(CHUNK.id()), true);
        sync.send(NOON);
        assertThat(sent).containsOnlyKeys(replicas.get(2));

        broken.clear();
        sync.send(NOON);
        assertThat(sent).containsOnlyKeys(replicas.get(0), replicas.get(2));
    }

    private void storeCopy(Duration left) {
        assertThat(service.store(peerCopy(CHUNK, 3, NOON.plus(left), Set.of())).join().refusal()).isEmpty();
    }

    private ReplicaStore replicaStore(NodeId node) {
        return (ReplicaStore) Proxy.newProxyInstance(ReplicaStore.class.getClassLoader(),
                new Class<?>[] {ReplicaStore.class}, (proxy, method, arguments) -> {
            if (broken.contains(node)) {
                throw Problem.PEER_FAILED.because("broken");
            }
            ((List<?>) arguments[0])
                    .forEach(one -> sent.computeIfAbsent(node, _ -> new ArrayList<>()).add((LeaseInfo) one));
            return null;
        });
    }
}
