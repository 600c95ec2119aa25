package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.puts;
import static apidrive.common.problem.Problem.BUSY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedReadsTest {
    private static final int ALL = 1_000;
    private final MemoryChunkStore memory = new MemoryChunkStore(ALL);
    private final BlockingChunkStore store = new BlockingChunkStore(memory);
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final SharedReads reads = new SharedReads(ids -> store.get(ids, NOON), 1, 40, Duration.ofHours(1));

    @BeforeEach
    void fill() {
        IntStream.range(0, 50).forEach(i -> memory.put(puts(chunk("" + i)), MONTH.from(NOON)));
    }

    @AfterEach
    void close() {
        store.letReadThrough(ALL);
        clients.shutdown();
    }

    @Test
    void a_single_read_gets_its_own_query() {
        assertThat(reads.get(Set.of(id(7)))).containsOnlyKeys(id(7));
        assertThat(reads.get(Set.of(chunk("unknown").id()))).isEmpty();
        assertThat(store.gets()).containsExactly(1, 1);
    }

    @Test
    void reads_that_arrive_during_a_query_are_batched() throws Exception {
        List<Future<Map<ChunkId, GetResult>>> waiting = queueReads(20);
        store.letReadThrough(ALL);

        for (int i = 0; i < waiting.size(); i++) {
            assertThat(waiting.get(i).get().get(id(i)).orThrow(id(i)).chunk().data())
                    .isEqualTo(chunk("" + i).data());
        }
        assertThat(store.gets()).containsExactly(1, ChunkStore.MAX_GET, 20 - ChunkStore.MAX_GET);
        assertThat(reads.waiting()).isZero();
    }

    @Test
    void reads_a_chunk_once_for_all_waiting_clients() throws Exception {
        List<Future<?>> waiting = new ArrayList<>();
        store.holdReads();
        waiting.add(clients.submit(() -> reads.get(Set.of(id(0)))));
        store.awaitRead();
        IntStream.range(0, 10).forEach(_ -> waiting.add(clients.submit(() -> reads.get(Set.of(id(1))))));
        await().until(() -> reads.waiting() == 10);
        store.letReadThrough(ALL);
        for (Future<?> one : waiting) {
            one.get();
        }

        assertThat(store.gets()).containsExactly(1, 1);
    }

    @Test
    void a_failed_query_fails_only_its_own_batch() throws Exception {
        List<Future<Map<ChunkId, GetResult>>> waiting = queueReads(ChunkStore.MAX_GET + 1);
        store.letReadThrough(1);
        store.awaitRead();
        store.breakReads(true);
        store.letReadThrough(1);
        store.awaitRead();
        store.breakReads(false);
        store.letReadThrough(ALL);

        assertThat(waiting.get(ChunkStore.MAX_GET).get()).containsKey(id(ChunkStore.MAX_GET));
        for (int i = 0; i < ChunkStore.MAX_GET; i++) {
            Future<?> failed = waiting.get(i);
            assertThatThrownBy(() -> failed.get()).isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("reads are broken");
        }
        assertThat(reads.get(Set.of(id(3)))).containsKey(id(3));
    }

    @Test
    void a_full_queue_refuses_the_next_read_at_once() throws Exception {
        queueReads(40);

        assertThatThrownBy(() -> reads.get(Set.of(id(1)))).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(BUSY));
        assertThat(reads.waiting()).isEqualTo(40);
    }

    @Test
    void an_interrupted_client_does_not_block_others() throws Exception {
        store.holdReads();
        clients.submit(() -> reads.get(Set.of(id(0))));
        store.awaitRead();
        Future<?> interrupted = clients.submit(() -> reads.get(Set.of(id(1))));
        await().until(() -> reads.waiting() == 1);
        interrupted.cancel(true);
        await().until(() -> reads.waiting() == 0);
        store.letReadThrough(ALL);

        assertThat(reads.get(Set.of(id(2)))).containsKey(id(2));
    }

    /** Blocks one read, and queues {@code count} reads of one chunk each behind it, in order. */
    private List<Future<Map<ChunkId, GetResult>>> queueReads(int count) {
        store.holdReads();
        clients.submit(() -> reads.get(Set.of(id(49))));
        store.awaitRead();
        List<Future<Map<ChunkId, GetResult>>> waiting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ChunkId id = id(i);
            waiting.add(clients.submit(() -> reads.get(Set.of(id))));
            int queued = i + 1;
            await().until(() -> reads.waiting() == queued);
        }
        return waiting;
    }

    private static ChunkId id(int number) {
        return chunk("" + number).id();
    }
}
