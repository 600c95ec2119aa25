package apidrive.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.Put;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.batch.Throttle;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

/** Cases that the simulations rarely reach. */
class HealJobTest {
    private static final Lease MONTH = new Lease(Duration.ofDays(30));
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Chunk CHUNK = Chunk.of(new byte[] {1});

    private final SmallNetwork network = new SmallNetwork();
    private final NodeId target = network.ranking().get(0);
    private final MemoryHealQueue queue = new MemoryHealQueue();
    private final MemoryChunkStore store = new MemoryChunkStore(10, queue);
    private final List<LeaseInfo> renewed = new ArrayList<>();
    private LeaseInfo remoteLease = new LeaseInfo(CHUNK.id(), 3, Duration.ofDays(30));
    private final LocalChunks own = (LocalChunks) Proxy.newProxyInstance(LocalChunks.class.getClassLoader(),
            new Class<?>[] {LocalChunks.class},
            (proxy, method, arguments) -> store);
    private final HealJob heal = new HealJob(network, this::replicaStore, own, queue, MONTH,
            new Throttle(1e9, () -> 0));

    @Test
    void sends_a_longer_lease_to_an_existing_replica() {
        remoteLease = new LeaseInfo(CHUNK.id(), 3, Duration.ofDays(20));
        heal();

        assertThat(renewed).containsExactly(new LeaseInfo(CHUNK.id(), 3, Duration.ofDays(30)));
    }

    @Test
    void sends_a_higher_copy_count_to_an_existing_replica() {
        remoteLease = new LeaseInfo(CHUNK.id(), 2, Duration.ofDays(30));
        heal();

        assertThat(renewed).containsExactly(new LeaseInfo(CHUNK.id(), 3, Duration.ofDays(30)));
    }

    @Test
    void does_not_send_a_slightly_longer_lease() {
        remoteLease = new LeaseInfo(CHUNK.id(), 3, Duration.ofDays(30).minusSeconds(50));
        heal();

        assertThat(renewed).isEmpty();
    }

    private void heal() {
        store.put(List.of(Put.leased(CHUNK, 3, List.of())), MONTH.from(NOON));
        queue.add(List.of(new HealQueue.Hint(CHUNK.id(), target, Set.of())), NOON);
        heal.step(NOON);
        assertThat(queue.backlog(NOON).hints()).isZero();
    }

    private ReplicaStore replicaStore(NodeId node) {
        return (ReplicaStore) Proxy.newProxyInstance(ReplicaStore.class.getClassLoader(),
                new Class<?>[] {ReplicaStore.class}, (proxy, method, arguments) -> {
            if (method.getName().equals("leases")) {
                return List.of(remoteLease);
            }
            assertThat(method.getName()).isEqualTo("renew");
            ((List<?>) arguments[0]).forEach(one -> renewed.add((LeaseInfo) one));
            return null;
        });
    }
}
