package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import apidrive.common.job.Threads;
import org.junit.jupiter.api.Test;

class CombinerTest {
    private final List<List<String>> batches = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> slowCommit = new CompletableFuture<>();

    @Test
    void the_writes_that_wait_share_the_next_transactions_up_to_their_size() throws InterruptedException {
        Combiner<String> combiner = new Combiner<>(10, Duration.ofHours(1), 1);
        List<Thread> writers = List.of(start(combiner, "slow", 1), start(combiner, "a", 4), start(combiner, "b", 6),
                start(combiner, "c", 1));

        slowCommit.complete(null);

        for (Thread writer : writers) {
            writer.join();
        }
        assertThat(batches).containsExactly(List.of("slow"), List.of("a", "b"), List.of("c"));
    }

    @Test
    void small_writes_do_not_overtake_a_large_one_when_the_line_is_full() throws InterruptedException {
        Combiner<String> combiner = new Combiner<>(3, Duration.ofHours(1), 1);
        List<Thread> writers = List.of(start(combiner, "slow", 1), start(combiner, "large", 3),
                start(combiner, "a", 1), start(combiner, "b", 1));

        slowCommit.complete(null);

        for (Thread writer : writers) {
            writer.join();
        }
        assertThat(batches).containsExactly(List.of("slow"), List.of("large"), List.of("a", "b"));
    }

    @Test
    void a_blocked_transaction_delays_no_other_key() {
        Combiner<String> combiner = new Combiner<>(10, Duration.ofHours(1), 1);
        start(combiner, "slow", 1);

        combiner.run("another key", "a", 1, batch -> batches.add(batch.get()));

        assertThat(batches).containsExactly(List.of("slow"), List.of("a"));
        slowCommit.complete(null);
    }

    @Test
    void a_write_does_not_wait_while_processors_are_free() {
        Combiner<String> combiner = new Combiner<>(10, Duration.ofHours(1), 2);
        start(combiner, "slow", 1);

        combiner.run("key", "a", 1, batch -> batches.add(batch.get()));

        assertThat(batches).containsExactly(List.of("slow"), List.of("a"));
        slowCommit.complete(null);
    }

    @Test
    void a_write_stops_waiting_for_a_blocked_transaction() {
        Combiner<String> combiner = new Combiner<>(10, Duration.ofMillis(1), 1);
        start(combiner, "slow", 1);

        combiner.run("key", "a", 1, batch -> batches.add(batch.get()));

        assertThat(batches).containsExactly(List.of("slow"), List.of("a"));
        slowCommit.complete(null);
    }

    @Test
    void a_transaction_that_fails_gives_way_to_the_next() {
        Combiner<String> combiner = new Combiner<>(10, Duration.ofHours(1), 1);

        assertThatThrownBy(() -> combiner.run("key", "a", 1, _ -> {
            throw new IllegalStateException("no connection");
        })).hasMessage("no connection");
        combiner.run("key", "b", 1, batch -> batches.add(batch.get()));

        assertThat(batches).containsExactly(List.of("b"));
    }

    /** Returns when the write waits for its turn, or for {@link #slowCommit}. */
    private Thread start(Combiner<String> combiner, String write, int size) {
        Thread writer = Threads.start("writer", () -> combiner.run("key", write, size, batch -> {
            batches.add(batch.get());
            slowCommit.join();
        }));
        await().until(() -> !batches.isEmpty()
                && writer.getState() == (write.equals("slow") ? Thread.State.WAITING : Thread.State.TIMED_WAITING));
        return writer;
    }
}
