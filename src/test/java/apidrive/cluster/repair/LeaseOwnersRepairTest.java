package apidrive.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.Put;
import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.rpc.RemoteReplicaStore;
import apidrive.common.batch.Throttle;
import apidrive.common.owner.Owner;
import apidrive.common.owner.Strangers;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica has a chunk from an address. While it was away, an account stored the same chunk on another node. */
class LeaseOwnersRepairTest {
    private static final Lease MONTH = new Lease(Duration.ofDays(30));
    private static final Instant NOW = Instant.parse("2030-01-02T00:00:00Z");  // sync compares all ids in this round
    private static final Instant LATER = NOW.plusSeconds(30);  // summaries leave out new chunks
    private static final Chunk CHUNK = Chunk.of(new byte[] {1});
    private static final List<NodeId> RANKING = new SmallNetwork().ranking();

    private final Node replica = new Node(RANKING.get(0));
    private final Node other = new Node(RANKING.get(1));

    @BeforeEach
    void store() {
        replica.store(Owner.ofAddress("192.0.2.1/32", false));
        other.store(Owner.ofAccount(UUID.randomUUID()));
    }

    @AfterEach
    void close() {
        replica.close();
        other.close();
    }

    @Test
    void the_chunk_outlives_the_address_after_a_handoff() {
        new HandoffJob(other.network, _ -> replica.remote(), other.chunks, other.queue).step(LATER);

        assertThat(other.hasChunk()).isFalse();
        assertThat(replica.removeStrangers().hasChunk()).isTrue();
    }

    @Test
    void the_copy_outlives_the_address_after_a_hint() {
        other.queue.add(List.of(new HealQueue.Hint(CHUNK.id(), RANKING.get(0), Set.of())), NOW);

        new HealJob(other.network, _ -> replica.remote(), other.chunks, other.queue, MONTH,
                new Throttle(1e9, () -> 0)).step(LATER);

        assertThat(replica.removeStrangers().hasChunk()).isTrue();
    }

    @Test
    void the_copy_outlives_the_address_after_a_sync() {
        other.network.unreachable.addAll(RANKING.subList(1, RANKING.size()));

        new SyncJob(other.network, _ -> replica.remote(), other.chunks, other.queue, MONTH, new Random(1))
                .step(LATER);

        assertThat(replica.removeStrangers().hasChunk()).isTrue();
    }

    private static final class Node {
        private final TestDatabase tables = TestDatabase.withPartitions(NOW);
        private final Database database = new Database(tables.runner());
        private final MemoryHealQueue queue = new MemoryHealQueue();
        private final SmallNetwork network;
        private final ChunkService chunks;

        Node(NodeId id) {
            PostgresChunkStore store = new PostgresChunkStore(database, 10, MONTH);
            store.createPartitionsAhead(NOW);
            network = new SmallNetwork(id);
            chunks = new ChunkService(store, new PostgresInventory(database), new MemoryBlockList(), () -> NOW, MONTH,
                    new ChunkService.Limits(1, 10, Duration.ofMinutes(1), 1, 1, 10, 1_000_000),
                    new SimpleMeterRegistry());
        }

        void store(Owner owner) {
            chunks.store(Put.leased(CHUNK, 1, List.of()).withOwners(Set.of(owner.id()))).join();
        }

        boolean hasChunk() {
            return tables.number("SELECT count(*) FROM apidrive.chunk") == 1;
        }

        Node removeStrangers() {
            new LeaseOwnerTable(database, () -> NOW, chunks::evict).remove(Strangers.ALL, ChunkId.LOWEST);
            return this;
        }

        /** Encodes and decodes each call. */
        ReplicaStore remote() {
            ReplicaStore local = new LocalReplicaStore(chunks, network, queue, null, MONTH, () -> NOW);
            return new RemoteReplicaStore((route, body, maxBytes) -> join(route.answer(local, join(body))));
        }

        void close() {
            chunks.close();
            tables.close();
        }

        private static byte[] join(List<ByteBuffer> parts) {
            ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
            parts.forEach(all::put);
            return all.array();
        }
    }
}
