package apidrive.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.bench.contender.Contender;
import org.junit.jupiter.api.Test;

class OpenLoopIT {
    private static final Duration TIME = Duration.ofMillis(200);
    private static final int HANG_MILLIS = 100;

    @Test
    void a_stalled_request_adds_latency_to_queued_requests() throws Exception {
        AtomicBoolean hung = new AtomicBoolean();
        OneConnection server = new OneConnection(() -> {
            if (hung.compareAndSet(false, true)) {
                Thread.sleep(HANG_MILLIS);
            }
        });

        OpenLoop result = OpenLoop.run(server, Arrivals.within(TIME, 500));

        // A closed loop would see one slow answer in a hundred; here, half of the requests arrive during the stall.
        assertThat(result.millis(75)).isGreaterThan(HANG_MILLIS / 10.0);
        assertThat(result.millis(100)).isGreaterThan(HANG_MILLIS * 0.9);
    }

    @Test
    void sends_each_request_once_at_the_given_rate() throws Exception {
        AtomicInteger requests = new AtomicInteger();

        OpenLoop result = OpenLoop.run(new OneConnection(requests::incrementAndGet), Arrivals.within(TIME, 500));

        assertThat(requests).hasValue(100);
        assertThat(result.latencies().getTotalCount()).isEqualTo(100);
        assertThat(result.achieved()).isBetween(25.0, 510.0);
    }

    @Test
    void reports_a_lower_rate_for_an_overloaded_contender() throws Exception {
        OpenLoop result = OpenLoop.run(new OneConnection(() -> Thread.sleep(5)),
                Arrivals.within(Duration.ofMillis(50), 1_000));

        assertThat(result.achieved()).isLessThan(250);
    }

    private interface Answer {
        void give() throws Exception;
    }

    /** A contender with one client, whose exchange runs the given action. */
    private record OneConnection(Answer answer) implements Contender {
        @Override
        public String name() {
            return "one connection";
        }

        @Override
        public int clients() {
            return 1;
        }

        @Override
        public Worker worker(int number) {
            return () -> {
                answer.give();
                return 1;
            };
        }
    }
}
