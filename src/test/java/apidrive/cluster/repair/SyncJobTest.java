package apidrive.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;

import apidrive.chunk.ChunkService;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.Put;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.health.Result;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Cases that the simulations rarely reach. */
class SyncJobTest {
    private static final Lease MONTH = new Lease(Duration.ofDays(30));
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    private final SmallNetwork network = new SmallNetwork();
    private final MemoryChunkStore store = new MemoryChunkStore(10);
    private final ChunkService service = new ChunkService(store, store, new MemoryBlockList(), () -> NOON, MONTH,
            new ChunkService.Limits(1, 10, Duration.ofSeconds(5), 1, 1, 10, 1_000_000), new SimpleMeterRegistry());
    private final Set<NodeId> listed = new TreeSet<>();
    private final Set<String> failingCalls = new TreeSet<>();
    private long idsOfFirstPeer;
    private long idsSent;

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void compares_all_leases_within_two_days_despite_daily_restarts() {
        service.store(Put.leased(Chunk.of(new byte[] {1}), 3, List.of())).join();
        run(NOON, Duration.ofDays(1).minusMinutes(1));
        run(NOON.plus(Duration.ofDays(1)), Duration.ofDays(1).minusMinutes(1));

        assertThat(listed).containsExactlyInAnyOrderElementsOf(network.ranking());
    }

    @Test
    void a_requested_round_does_not_replace_the_second_one() {
        SyncJob sync = new SyncJob(network, this::replicaStore, service, new MemoryHealQueue(), MONTH, new Random(1));
        runRound(sync, NOON);
        sync.requestRound();
        runRound(sync, NOON.plusSeconds(1));
        assertThat(sync.isCurrent()).isTrue();
        assertThat(sync.hasEndedSecondRound()).isFalse();

        runRound(sync, NOON.plus(SyncJob.SECOND_ROUND_DELAY));

        assertThat(sync.hasEndedSecondRound()).isTrue();
    }

    @Test
    void copies_are_unknown_until_the_second_round_has_ended() {
        SyncJob sync = new SyncJob(network, this::replicaStore, service, new MemoryHealQueue(), MONTH, new Random(1));
        runRound(sync, NOON);
        assertThat(sync.check().result()).isEqualTo(Result.UNKNOWN);

        runRound(sync, NOON.plus(SyncJob.SECOND_ROUND_DELAY));

        assertThat(sync.check().result()).isEqualTo(Result.OK);
    }

    @Test
    void copies_are_unknown_until_a_failed_comparison_is_repeated() {
        SyncJob sync = new SyncJob(network, this::replicaStore, service, new MemoryHealQueue(), MONTH, new Random(1));
        Instant second = NOON.plus(SyncJob.SECOND_ROUND_DELAY);
        failingCalls.addAll(List.of("summaries", "list"));
        runRound(sync, NOON);
        runRound(sync, second);
        assertThat(sync.check().result()).isEqualTo(Result.UNKNOWN);

        failingCalls.clear();
        runRound(sync, second.plus(SyncJob.RETRY_DELAY));

        assertThat(sync.check().result()).isEqualTo(Result.OK);
    }

    @Test
    void compares_all_ids_if_the_summaries_fail() {
        failingCalls.add("summaries");

        run(NOON, Duration.ofMinutes(5));

        assertThat(listed).containsExactlyInAnyOrderElementsOf(network.ranking());
    }

    @Test
    void compares_many_ids_in_several_steps_and_then_pauses() {
        failingCalls.add("summaries");
        idsOfFirstPeer = 50 * ReplicaStore.MAX_IDS;
        SyncJob sync = new SyncJob(network, this::replicaStore, service, new MemoryHealQueue(), MONTH, new Random(1));
        runRound(sync, NOON);
        assertThat(sync.isCurrent()).isFalse();
        runRound(sync, NOON);
        assertThat(sync.isCurrent()).isTrue();
        assertThat(idsSent).isEqualTo(idsOfFirstPeer);
        Instant second = NOON.plus(SyncJob.SECOND_ROUND_DELAY);
        runRound(sync, second);
        runRound(sync, second);
        listed.clear();

        runRound(sync, second.plus(Duration.ofMinutes(13)));
        assertThat(listed).isEmpty();
        runRound(sync, second.plus(Duration.ofMinutes(14)));
        assertThat(listed).isNotEmpty();
    }

    private void runRound(SyncJob sync, Instant now) {
        for (int step = 0; step <= network.size; step++) {
            sync.step(now);
        }
    }

    /** Runs a new job for some time. All summaries are equal, so only the lease comparison lists ids. */
    private void run(Instant from, Duration time) {
        SyncJob sync = new SyncJob(network, this::replicaStore, service, new MemoryHealQueue(), MONTH, new Random(1));
        for (Instant now = from; now.isBefore(from.plus(time)); now = now.plusSeconds(30)) {
            sync.step(now);
        }
    }

    private List<LeaseInfo> idsAfter(ChunkId after) {
        List<LeaseInfo> page = LongStream.rangeClosed(after.uuid().getLeastSignificantBits() + 1, idsOfFirstPeer)
                .limit(ReplicaStore.MAX_IDS).mapToObj(number -> LeaseInfo.of(
                        new InventoryEntry(new ChunkId(new UUID(0, number)), 3, NOON.plusSeconds(1)), NOON)).toList();
        idsSent += page.size();
        return page;
    }

    private ReplicaStore replicaStore(NodeId node) {
        return (ReplicaStore) Proxy.newProxyInstance(ReplicaStore.class.getClassLoader(),
                new Class<?>[] {ReplicaStore.class}, (proxy, method, arguments) -> {
            if (failingCalls.contains(method.getName())) {
                throw Problem.PEER_FAILED.because("no answer in time");
            }
            switch (method.getName()) {
                case "summaries":
                    return store.summaries(List.of(IdPrefix.ALL), (int) arguments[1], NOON);
                case "list":
                    listed.add(node);
                    return node.equals(network.ranking().get(0)) ? idsAfter((ChunkId) arguments[1]) : List.of();
                case "blocks":
                    return List.of();
                default:
                    return null;
            }
        });
    }
}
