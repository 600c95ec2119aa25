package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.batch.FixedClient;
import apidrive.common.job.Threads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TurnTest {
    private static final Duration UNTIL_CHECK = Duration.ofMillis(60);

    private final FixedClient client = new FixedClient("a", "");
    private final FairQueue first = new FairQueue(1, FairQueue.UNLIMITED);
    private final FairQueue further = new FairQueue(1, FairQueue.UNLIMITED);
    private final ProcessorUsage usage = new ProcessorUsage(2, () -> 0, () -> true);
    private final TurnQueues queues = new TurnQueues(first, further, usage);

    @Test
    void a_route_that_has_used_its_time_slice_waits_for_a_further_turn() {
        FairQueue.Ticket other = further.enter(Optional.of(client));
        CompletableFuture<Void> route = CompletableFuture.runAsync(this::computeOneSlice);

        await().until(() -> further.waiting() == 1 || route.isDone());

        assertThat(route).isNotDone();
        assertThat(first.running()).isZero();
        other.release();
        route.join();
        assertThat(further.running()).isOne();
    }

    @Test
    void a_route_that_must_yield_needs_a_further_turn_after_a_wait() {
        usage.charge("a", Duration.ofSeconds(1).toNanos());
        usage.noteActive("b");
        Turn turn = new Turn();
        turn.begin(first.enter(Optional.of(client)), queues);

        boolean needsOneBefore = turn.needsNext(client);
        turn.end();

        assertThat(turn.needsNext(client)).isTrue();
        assertThat(needsOneBefore).isFalse();
    }

    @Test
    void a_route_that_began_before_its_address_had_to_yield_moves_to_a_further_turn_once() {
        Turn turn = new Turn();
        turn.begin(first.enter(Optional.of(client)), queues);
        usage.charge("a", Duration.ofSeconds(1).toNanos());
        usage.noteActive("b");

        Threads.sleep(UNTIL_CHECK);
        boolean needsOne = turn.needsNext(client);
        turn.awaitNext(client);
        Threads.sleep(UNTIL_CHECK);

        assertThat(turn.needsNext(client)).isFalse();
        assertThat(needsOne).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_route_counts_against_its_address_while_it_runs_unless_it_serves_a_peer(boolean isPeer) {
        usage.charge("a", 199_999_999);  // just under a tenth of two processors for a second
        usage.noteActive("b");
        Turn turn = new Turn();
        turn.begin(first.enter(Optional.of(client)), queues);
        Threads.sleep(UNTIL_CHECK);

        Client.callAs(isPeer ? Optional.empty() : Optional.of(client), () -> turn.needsNext(client));

        assertThat(usage.mustYield("a")).isNotEqualTo(isPeer);
    }

    @Test
    void a_route_whose_body_arrives_late_waits_like_a_new_one() {
        CompletableFuture<FairQueue.Ticket> other = new CompletableFuture<>();

        CompletableFuture<Void> route = CompletableFuture.runAsync(() -> {
            Turn turn = new Turn();
            turn.begin(first.enter(Optional.of(client)), queues);
            turn.end();
            other.complete(first.enter(Optional.of(client)));
            turn.resume(client);
        });

        await().until(() -> first.waiting() == 1 || route.isDone());
        assertThat(route).isNotDone();
        other.join().release();
        route.join();
        assertThat(first.running()).isOne();
    }

    private void computeOneSlice() {
        Turn turn = new Turn();
        turn.begin(first.enter(Optional.of(client)), queues);
        for (int round = 0; round < 1_000_000_000; round++) {
            if (turn.needsNext(client)) {
                turn.awaitNext(client);
                return;
            }
        }
    }
}
