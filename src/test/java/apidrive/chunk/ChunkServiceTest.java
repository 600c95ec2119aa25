package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static apidrive.chunk.ChunkStoreContract.puts;
import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The operations that peers use, and their effect on the cache that serves clients. */
class ChunkServiceTest {
    private static final ChunkId A = chunk("a").id();
    private static final Instant END = NOON.plus(MONTH.lifetime());

    private final MemoryHealQueue heals = new MemoryHealQueue();
    private final MemoryChunkStore memory = new MemoryChunkStore(1_000, heals);
    private final BlockingChunkStore store = new BlockingChunkStore(memory);
    private final MemoryBlockList blocks = new MemoryBlockList();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private Instant now = NOON;
    private final ChunkService service = new ChunkService(store, memory, blocks, () -> now, MONTH,
            new ChunkService.Limits(1, 64, Duration.ofSeconds(20), 2, 2, 64, 1_000_000), metrics);

    @AfterEach
    void close() {
        store.letAllThrough();
        service.close();
    }

    @Test
    void times_writes_of_clients_but_not_repair_copies() {
        service.store(clientPut("a")).join();
        service.store(peerCopy(chunk("b"), 3, END, Set.of())).join();

        assertThat(metrics.get("apidrive.store").timer().count()).isEqualTo(1);
    }

    @Test
    void counts_as_served_what_clients_store_and_read_but_not_what_repair_does() {
        service.store(peerCopy(chunk("a"), 3, END, Set.of())).join();
        service.copies(List.of(A));
        assertThat(service.served()).isZero();

        service.store(clientPut("b")).join();
        service.find(A);

        assertThat(service.served()).isEqualTo(2);
    }

    @Test
    void a_write_records_its_wanted_copies_and_hints() {
        NodeId node = new NodeId(new UUID(1, 1));
        service.store(Put.leased(chunk("b"), 5, List.of(node))).join();

        assertThat(service.find(chunk("b").id()).orElseThrow().copies()).isEqualTo(5);
        assertThat(heals.claim(END, 10, Duration.ZERO)).extracting(HealQueue.Task::hint)
                .containsExactly(new HealQueue.Hint(chunk("b").id(), node, Set.of()));
    }

    @Test
    void copies_share_a_transaction_and_get_separate_results() throws Exception {
        blocks.change(chunk("blocked").id(), true, NOON);
        store.hold();
        CompletableFuture<PutResult> user = service.store(clientPut("a user's"));
        store.awaitPut();
        List<CompletableFuture<PutResult>> kept = Stream.of(peerCopy(chunk("a"), 3, END.minusSeconds(9), Set.of()),
                peerCopy(chunk("blocked"), 3, END, Set.of()), peerCopy(chunk("over"), 3, NOON, Set.of()))
                .map(service::store).toList();
        store.letAllThrough();

        assertThat(user.get().leasedUntil()).isEqualTo(END);
        assertThat(kept.get(0).get()).isEqualTo(PutResult.stored(END.minusSeconds(9)));
        assertThat(kept.get(1).get().refusal()).contains(CHUNK_BLOCKED);
        assertThat(kept.get(2).get().refusal()).contains(CHUNK_NOT_FOUND);
        assertThat(store.puts()).containsExactly(1, 2);
    }

    @Test
    void refuses_only_the_copies_that_overflow_the_queue() throws Exception {
        store.hold();
        service.store(clientPut("a user's"));
        store.awaitPut();
        List<CompletableFuture<PutResult>> kept = IntStream.range(0, 66)
                .mapToObj(i -> service.store(peerCopy(chunk("copy " + i), 3, END, Set.of()))).toList();

        assertThat(kept.subList(64, 66)).allSatisfy(one -> assertThatThrownBy(one::join).cause()
                .isInstanceOfSatisfying(ProblemException.class, busy -> assertThat(busy.problem()).isEqualTo(BUSY)));
        store.letAllThrough();
        for (CompletableFuture<PutResult> one : kept.subList(0, 64)) {
            assertThat(one.get().refusal()).isEmpty();
        }
    }

    @Test
    void reads_by_peers_neither_renew_nor_fill_the_cache() {
        memory.put(puts(chunk("a"), chunk("b")), MONTH.from(NOON));
        now = NOON.plus(Duration.ofDays(10));
        for (int i = 0; i < 2; i++) {
            assertThat(service.copies(List.of(A, chunk("never").id()))).containsOnlyKeys(A);
        }

        assertThat(store.gets()).as("ids read again each time").containsExactly(2, 2);
        service.renewals().step(now);
        assertThat(service.find(A).orElseThrow().leasedUntil()).isEqualTo(now.plus(MONTH.lifetime()));
        assertThat(service.copies(List.of(A)).get(A).stored().leasedUntil()).as("peers see renewals by clients")
                .isEqualTo(now.plus(MONTH.lifetime()));
        assertThat(memory.find(List.of(A), now).get(0).leasedUntil()).isEqualTo(END);
    }

    @Test
    void merged_leases_are_capped_and_update_the_cache() {
        memory.put(puts(chunk("a"), chunk("b")), MONTH.from(NOON));
        service.retrieve(List.of(A, chunk("b").id()));
        now = NOON.plus(Duration.ofHours(10));
        service.merge(List.of(new InventoryEntry(A, 7, END.plusSeconds(60)),
                new InventoryEntry(chunk("b").id(), 1, END.plus(Duration.ofDays(900)))));

        assertThat(service.find(A).orElseThrow()).extracting(StoredChunk::copies, StoredChunk::leasedUntil)
                .containsExactly(7, END.plusSeconds(60));
        assertThat(service.find(chunk("b").id()).orElseThrow())
                .extracting(StoredChunk::copies, StoredChunk::leasedUntil)
                .containsExactly(3, now.plus(MONTH.lifetime()));
        assertThat(memory.find(List.of(A, chunk("b").id()), now)).extracting(InventoryEntry::leasedUntil)
                .containsExactly(END.plusSeconds(60), now.plus(MONTH.lifetime()));
    }

    @Test
    void merging_does_not_revive_an_expired_cached_chunk() {
        memory.put(puts(chunk("a")), MONTH.from(NOON));
        service.copies(List.of(A));
        service.find(A);
        now = END;
        service.merge(List.of(new InventoryEntry(A, 3, END.plusSeconds(60))));

        assertThat(service.find(A)).isEmpty();
    }

    @Test
    void neither_stores_nor_serves_a_chunk_while_blocked() {
        service.store(clientPut("a")).join();
        service.find(A).orElseThrow();
        blocks.change(A, true, NOON);

        assertThat(service.store(List.of(clientPut("a"), clientPut("b"))).stream().map(CompletableFuture::join)
                .map(PutResult::refusal))
                .containsExactly(Optional.of(CHUNK_BLOCKED), Optional.empty());
        assertThat(service.retrieve(List.of(A)).get(A).refusal()).contains(CHUNK_BLOCKED);
        assertThat(service.copies(List.of(A)).get(A).refusal()).contains(CHUNK_BLOCKED);
        assertThatThrownBy(() -> service.info(A)).isInstanceOfSatisfying(ProblemException.class,
                refused -> assertThat(refused.problem()).isEqualTo(CHUNK_BLOCKED));
        blocks.change(A, false, NOON);
        assertThat(service.find(A)).isPresent();
    }

    @Test
    void a_released_chunk_can_no_longer_be_read() {
        service.store(clientPut("a")).join();
        service.find(A).orElseThrow();

        assertThat(service.release(memory.find(List.of(A), NOON))).isEqualTo(1);
        assertThat(service.find(A)).isEmpty();
    }

    private static Put clientPut(String text) {
        return Put.leased(chunk(text), 3, List.of());
    }
}
