package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.common.batch.Client;
import apidrive.common.batch.QueueState;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.http.route.Route.Threads;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One address has sent more requests than it has turns. No thread runs unless a test runs it. */
class WorkersTest {
    private static final long HEAP_BYTES = 512 << 20;

    private final List<Runnable> started = new ArrayList<>();
    private final Workers workers =
            new Workers(started::add, new NodeConfig.Objects(1, 32, 10_000, Duration.ZERO), HEAP_BYTES);
    private final List<Request> flood = Stream.generate(() -> new Request("a")).limit(1_000).toList();
    private int turns;

    private record Request(String address, Runnable route, String credential, Duration maxWait, Duration lag,
            boolean isGone, CompletableFuture<Void> routeSkipped, Turn turn, QueueState queueState)
            implements Workers.Task {
        Request(String address) {
            this(address, () -> { });
        }

        Request(String address, Runnable route) {
            this(address, route, "", Duration.ZERO, Duration.ZERO, false, new CompletableFuture<>(), new Turn(),
                    new QueueState());
        }

        @Override
        public void runRoute(boolean isWorker) {
            route.run();
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void notePermit() {
            // its memory is not counted
        }

        @Override
        public void endTurn() {
            turn.end();
        }

        @Override
        public void cancel(ProblemException reason) {
            throw reason;
        }
    }

    @BeforeEach
    void sendFlood() {
        flood.forEach(request -> workers.run(request, Threads.CLIENT, 0, false, true));
        turns = started.size();
    }

    @Test
    void requests_over_the_turns_wait_without_a_thread() {
        assertThat(turns).isBetween(16, Math.max(16, 3 * Runtime.getRuntime().availableProcessors()));
    }

    @Test
    void another_address_and_the_admin_page_start_at_once() {
        workers.run(new Request("b"), Threads.CLIENT, 0, false, true);
        workers.run(new Request("a"), Threads.ADMIN, 0, false, true);

        assertThat(started).hasSize(turns + 2);
    }

    @Test
    void a_restricted_address_gets_eight_threads() {
        Workers idle = new Workers(started::add, new NodeConfig.Objects(1, 32, 64, Duration.ZERO), HEAP_BYTES);
        idle.restrict("a");

        flood.forEach(request -> idle.run(request, Threads.CLIENT, 0, false, true));

        assertThat(started).hasSize(turns + 8);
    }

    @Test
    void the_next_request_starts_when_a_route_ends() {
        started.get(0).run();

        assertThat(started).hasSize(turns + 1);
    }

    @Test
    void a_flood_of_health_checks_gets_only_its_turns_of_the_container() {
        AtomicInteger running = new AtomicInteger();
        Runnable[] next = new Runnable[1];
        next[0] = () -> {  // each route stays in its turn while the next request arrives
            running.incrementAndGet();
            workers.run(new Request("a", next[0]), Threads.HEALTH, 0, false, true);
        };

        workers.run(new Request("a", next[0]), Threads.HEALTH, 0, false, true);

        assertThat(running).hasValue(turns);
    }

    @Test
    void an_authenticated_peer_needs_no_turn() {
        AtomicInteger running = new AtomicInteger();
        Runnable[] next = new Runnable[1];
        next[0] = () -> {
            Client.exemptCurrent();
            if (running.incrementAndGet() <= turns) {
                workers.run(new Request("a", next[0]), Threads.PEER, 0, false, true);
            }
        };

        workers.run(new Request("a", next[0]), Threads.PEER, 0, false, true);

        assertThat(running).hasValue(turns + 1);
    }

    @Test
    void the_heap_limits_the_routes_that_wait() {
        assertThat(countWaitingRoutes(0)).isEqualTo(85);  // two thirds of 64 for downloads and 64 more
        assertThat(countWaitingRoutes(65_536)).isEqualTo(42);  // of 32 for uploads and 32 more
    }

    /** Each route gives up its turn, and stays on the stack while the next request arrives. */
    private static int countWaitingRoutes(int bodyBytes) {
        Workers workers = new Workers(Runnable::run, new NodeConfig.Objects(1, 32, 64, Duration.ZERO), HEAP_BYTES);
        AtomicInteger waiting = new AtomicInteger();
        AtomicBoolean isFull = new AtomicBoolean();
        Runnable[] route = new Runnable[1];
        route[0] = () -> {
            if (!isFull.get()) {
                waiting.incrementAndGet();
                Client.current().orElseThrow().endTurn();
                workers.run(new Request("a", route[0]), Threads.CLIENT, bodyBytes, false, true);
                isFull.set(true);
            }
        };
        workers.run(new Request("a", route[0]), Threads.CLIENT, bodyBytes, false, true);
        return waiting.get();
    }
}
