package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.common.batch.Client;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.http.route.Route.Threads;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One address has sent more requests than it has turns. No thread runs unless a test runs it. */
class WorkersTest {
    private final List<Runnable> started = new ArrayList<>();
    private final Workers workers = new Workers(started::add, new NodeConfig.Objects(1, 1, 32, 10_000, Duration.ZERO));
    private final List<Request> flood = Stream.generate(() -> new Request("a")).limit(1_000).toList();
    private int turns;

    private record Request(String address, Runnable route, String credential, Duration maxWait, Duration lag,
            boolean isGone, CompletableFuture<Void> routeSkipped, CompletableFuture<Void> turnEnded)
            implements Workers.Task {
        Request(String address) {
            this(address, () -> { });
        }

        Request(String address, Runnable route) {
            this(address, route, "", Duration.ZERO, Duration.ZERO, false, new CompletableFuture<>(),
                    new CompletableFuture<>());
        }

        @Override
        public void runRoute(boolean isWorker) {
            route.run();
        }

        @Override
        public void notePermit() {
            // its memory is not counted
        }

        @Override
        public void endTurn() {
            turnEnded.complete(null);
        }

        @Override
        public void cancel(ProblemException reason) {
            throw reason;
        }
    }

    @BeforeEach
    void sendFlood() {
        flood.forEach(request -> workers.run(request, Threads.CLIENT, false));
        turns = started.size();
    }

    @Test
    void requests_over_the_turns_wait_without_a_thread() {
        assertThat(turns).isBetween(16, Math.max(16, 3 * Runtime.getRuntime().availableProcessors()));
    }

    @Test
    void another_address_and_the_admin_page_start_at_once() {
        workers.run(new Request("b"), Threads.CLIENT, false);
        workers.run(new Request("a"), Threads.ADMIN, false);

        assertThat(started).hasSize(turns + 2);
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
            workers.run(new Request("a", next[0]), Threads.HEALTH, false);
        };

        workers.run(new Request("a", next[0]), Threads.HEALTH, false);

        assertThat(running).hasValue(turns);
    }

    @Test
    void an_authenticated_peer_needs_no_turn() {
        AtomicInteger running = new AtomicInteger();
        Runnable[] next = new Runnable[1];
        next[0] = () -> {
            Client.exemptCurrent();
            if (running.incrementAndGet() <= turns) {
                workers.run(new Request("a", next[0]), Threads.PEER, false);
            }
        };

        workers.run(new Request("a", next[0]), Threads.PEER, false);

        assertThat(running).hasValue(turns + 1);
    }
}
