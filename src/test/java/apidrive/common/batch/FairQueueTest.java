package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private final FairQueue queue = new FairQueue(4, 2);
    private final Set<String> cancelled = new HashSet<>();

    private record FixedClient(String address, Duration lag, Duration maxWait, Set<String> log) implements Client {
        @Override
        public boolean isGone() {
            return log.contains(address);
        }

        @Override
        public void cancel(ProblemException reason) {
            log.add(address);
        }
    }

    @Test
    void one_address_leaves_a_quarter_of_the_places_to_others() {
        Stream.of("a", "a", "a").forEach(address -> enter(address, 0));

        assertThat(enter("a", 0).admitted()).isNotDone();
        assertThat(enter("b", 0).admitted()).isCompletedWithValue(true);
    }

    @Test
    void a_new_address_goes_before_one_that_fills_the_queue() {
        FairQueue.Ticket first = enter("a", 0);
        Stream.of("a", "a", "b", "a").forEach(address -> enter(address, 0));
        FairQueue.Ticket last = enter("a", 0);
        FairQueue.Ticket other = enter("c", 0);

        first.release();

        assertThat(last.admitted()).isCompletedWithValue(false);
        assertThat(other.admitted()).isCompletedWithValue(true);
    }

    @Test
    void an_address_over_its_share_evicts_no_other_address() {
        enter("paused", 300);
        Stream.of("a", "a", "a", "a").forEach(address -> enter(address, 0));
        queue.evictSlowClients();
        assertThat(cancelled).isEmpty();

        enter("b", 0);
        queue.evictSlowClients();
        assertThat(cancelled).containsExactly("paused");
    }

    private FairQueue.Ticket enter(String address, int lagSeconds) {
        Duration lag = Duration.ofSeconds(lagSeconds);
        return queue.enter(Optional.of(new FixedClient(address, lag, Duration.ZERO, cancelled)));
    }
}
