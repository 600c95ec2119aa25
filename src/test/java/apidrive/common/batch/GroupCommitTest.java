package apidrive.common.batch;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.common.problem.Problem.BUSY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import apidrive.chunk.BlockingChunkStore;
import apidrive.chunk.ChunkStore;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Concurrent writes share transactions, and each is acknowledged only after its commit. */
class GroupCommitTest {
    private static final Duration LONG_WAIT = Duration.ofMinutes(1);

    private final MemoryChunkStore memory = new MemoryChunkStore(10_000);
    private final BlockingChunkStore store = new BlockingChunkStore(memory);
    private final AtomicLong nanos = new AtomicLong();
    private GroupCommit<Put, PutResult> commits;

    @AfterEach
    void close() {
        store.letAllThrough();
        commits.close();
    }

    @Test
    void a_chunk_is_acknowledged_after_its_commit_and_not_before() throws Exception {
        start(1, 64, LONG_WAIT);
        store.hold();
        CompletableFuture<PutResult> stored = submit(chunk("one"));
        store.awaitPut();
        assertThat(stored).isNotDone();

        store.letThrough(1);
        assertThat(stored.get().leasedUntil()).isEqualTo(NOON.plus(MONTH.lifetime()));
        assertThat(get(memory, chunk("one").id(), NOON)).isPresent();
    }

    @Test
    void chunks_that_arrive_during_a_commit_share_the_next() throws Exception {
        start(1, 200, LONG_WAIT);
        store.hold();
        List<CompletableFuture<PutResult>> stored = new ArrayList<>();
        stored.add(submit(chunk("first")));
        store.awaitPut();
        IntStream.range(0, 100).forEach(number -> stored.add(submit(chunk("later " + number))));
        store.letAllThrough();
        awaitAll(stored);

        assertThat(store.puts()).containsExactly(1, ChunkStore.MAX_PUT, 100 - ChunkStore.MAX_PUT);
        assertThat(memory.slots().used()).isEqualTo(101);
    }

    @Test
    void starts_a_second_transaction_once_four_chunks_wait() throws Exception {
        start(3, 64, LONG_WAIT);
        store.hold();
        List<CompletableFuture<PutResult>> stored = new ArrayList<>(List.of(submit(chunk("first"))));
        store.awaitPut();
        IntStream.range(0, 4).forEach(number -> stored.add(submit(chunk("beside " + number))));
        store.awaitPut();
        IntStream.range(0, 15)
                .forEach(number -> stored.add(submit(chunk("too few for a third " + number))));
        assertThat(commits.waiting()).isEqualTo(15);

        store.letAllThrough();
        awaitAll(stored);
        assertThat(store.puts()).containsExactly(1, 4, 15);
    }

    @Test
    void waits_for_as_many_writers_as_were_recently_active() throws Exception {
        start(2, 64, LONG_WAIT, nanos::get);
        store.hold();
        List<CompletableFuture<PutResult>> stored = new ArrayList<>(List.of(submit(chunk("first"))));
        store.awaitPut();
        stored.addAll(commits.submit(List.of(put(chunk("second")), put(chunk("third")))));
        store.letThrough(1);
        stored.get(0).get();
        await().during(Duration.ofMillis(200)).until(() -> commits.waiting() == 2);

        stored.add(submit(chunk("fourth")));
        store.letAllThrough();
        awaitAll(stored);
        assertThat(store.puts()).containsExactly(1, 3);
    }

    @Test
    void waits_only_briefly_for_more_writers() throws Exception {
        start(2, 64, LONG_WAIT);
        store.hold();
        List<CompletableFuture<PutResult>> stored = new ArrayList<>(List.of(submit(chunk("first"))));
        store.awaitPut();
        stored.addAll(commits.submit(List.of(put(chunk("second")), put(chunk("third")))));
        store.letAllThrough();

        awaitAll(stored);
        assertThat(store.puts()).containsExactly(1, 2);
    }

    @Test
    void waits_longer_for_more_writers_after_slow_transactions() throws Exception {
        start(2, 64, LONG_WAIT, nanos::get);
        store.hold();
        List<CompletableFuture<PutResult>> stored = new ArrayList<>(List.of(submit(chunk("first"))));
        store.awaitPut();
        stored.addAll(commits.submit(List.of(put(chunk("second")), put(chunk("third")))));
        advanceMillis(100);
        store.letThrough(1);
        stored.get(0).get();
        advanceMillis(14);
        await().during(Duration.ofMillis(200)).until(() -> commits.waiting() == 2);

        advanceMillis(1);
        store.letAllThrough();
        awaitAll(stored);
        assertThat(store.puts()).containsExactly(1, 2);
    }

    @Test
    void a_single_writer_never_waits_for_others() throws Exception {
        start(2, 64, LONG_WAIT, nanos::get);
        for (int number = 0; number < 3; number++) {
            awaitAll(List.of(submit(chunk("alone " + number))));
        }

        assertThat(store.puts()).containsExactly(1, 1, 1);
    }

    @Test
    void chunks_submitted_together_share_a_transaction_when_idle() throws Exception {
        start(2, 64, LONG_WAIT);
        awaitAll(commits.submit(IntStream.range(0, 10).mapToObj(number -> put(chunk("together " + number))).toList()));

        assertThat(store.puts()).containsExactly(10);
    }

    @Test
    void refuses_only_the_chunks_that_overflow_the_queue() throws Exception {
        start(1, 2, LONG_WAIT);
        store.hold();
        submit(chunk("being written"));
        store.awaitPut();
        List<CompletableFuture<PutResult>> together = commits.submit(
                List.of(put(chunk("waits 1")), put(chunk("waits 2")), put(chunk("one too many"))));
        store.letAllThrough();

        awaitAll(together.subList(0, 2));
        assertThatThrownBy(together.get(2)::join).cause().isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(BUSY));
    }

    @Test
    void a_full_queue_refuses_the_next_chunk_at_once() {
        start(1, 2, LONG_WAIT);
        store.hold();
        submit(chunk("being written"));
        store.awaitPut();
        submit(chunk("waits 1"));
        submit(chunk("waits 2"));

        assertThat(commits.waiting()).isEqualTo(2);
        assertThat(commits.capacity()).isEqualTo(2);
        assertBusy(submit(chunk("one too many")));
    }

    @Test
    void refuses_a_chunk_that_waited_too_long() {
        start(1, 64, Duration.ofNanos(1));
        CompletableFuture<PutResult> late = submit(chunk("late"));

        assertThatThrownBy(() -> late.get()).cause()
                .isInstanceOfSatisfying(ProblemException.class, failure -> {
                    assertThat(failure.problem()).isEqualTo(BUSY);
                    assertThat(failure.retryAfter()).isPresent();
                });
        assertThat(store.puts()).isEmpty();
    }

    @Test
    void a_refusal_affects_only_its_own_chunk() throws Exception {
        start(1, 64, LONG_WAIT);
        memory.overwrite(chunk("taken").id(),
                new StoredChunk(chunk("other bytes"), 3, NOON.plus(MONTH.lifetime()), false));
        store.hold();
        submit(chunk("first"));
        store.awaitPut();
        CompletableFuture<PutResult> before = submit(chunk("before"));
        CompletableFuture<PutResult> taken = submit(chunk("taken"));
        CompletableFuture<PutResult> after = submit(chunk("after"));
        store.letAllThrough();

        assertThat(before.get().refusal()).isEmpty();
        assertThat(taken.get().refusal()).isPresent();
        assertThat(after.get().refusal()).isEmpty();
    }

    @Test
    void closing_stores_waiting_chunks_and_refuses_new_ones() {
        start(2, 200, LONG_WAIT);
        List<CompletableFuture<PutResult>> stored = IntStream.range(0, 150)
                .mapToObj(number -> submit(chunk("waits " + number))).toList();
        commits.close();

        assertThat(stored).allMatch(CompletableFuture::isDone);
        assertThat(memory.slots().used()).isEqualTo(150);
        assertBusy(submit(chunk("after the end")));
    }

    private CompletableFuture<PutResult> submit(Chunk chunk) {
        return commits.submit(List.of(put(chunk))).get(0);
    }

    private static void assertBusy(CompletableFuture<PutResult> refused) {
        assertThat(refused).isCompletedExceptionally();
        assertThatThrownBy(refused::join).cause().isInstanceOfSatisfying(ProblemException.class, failure -> {
            assertThat(failure.problem()).isEqualTo(BUSY);
            assertThat(failure.retryAfter()).isPresent();
        });
    }

    private static Put put(Chunk chunk) {
        return Put.leased(chunk, 3, List.of());
    }

    private void advanceMillis(int millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    private void start(int writers, int capacity, Duration maxWait) {
        start(writers, capacity, maxWait, System::nanoTime);
    }

    private void start(int writers, int capacity, Duration maxWait, LongSupplier clock) {
        commits = new GroupCommit<>("store", puts -> store.put(puts, MONTH.from(NOON)),
                new GroupCommit.Limits(ChunkStore.MAX_PUT, 4, writers), capacity, maxWait, clock);
    }

    private static void awaitAll(List<CompletableFuture<PutResult>> stored) throws Exception {
        CompletableFuture.allOf(stored.toArray(CompletableFuture[]::new)).get();
    }
}
