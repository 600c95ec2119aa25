package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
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
    private final AtomicLong nanoTime = new AtomicLong();
    private final AtomicBoolean isMachineBusy = new AtomicBoolean(true);
    private final ProcessorUsage usage = new ProcessorUsage(2, nanoTime::get, isMachineBusy::get);
    private final Workers workers = newWorkers(started::add, 10_000);
    private final List<Request> flood = Stream.generate(() -> new Request("a")).limit(5_000).toList();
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
        Workers idle = newWorkers(started::add, 64);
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
    void a_heavy_address_has_few_turns_only_while_another_client_is_active() {
        usage.charge("a", Duration.ofSeconds(10).toNanos());
        workers.run(new Request("monitor"), Threads.HEALTH, 0, false, true);
        assertThat(runStarted()).isEqualTo(turns);

        workers.run(new Request("b"), Threads.CHUNK, 0, false, true);
        assertThat(runStarted()).isEqualTo(2 * Runtime.getRuntime().availableProcessors());

        nanoTime.addAndGet(Duration.ofSeconds(6).toNanos());
        usage.charge("a", Duration.ofSeconds(10).toNanos());
        for (int round = 0; round < 8 && started.size() < turns; round++) {
            runStarted();
        }
        assertThat(started).hasSizeGreaterThanOrEqualTo(turns);
    }

    @Test
    void a_flood_yields_to_a_client_that_began_before_it_unless_processors_are_idle() {
        usage.noteActive("b");
        usage.noteActive("a");
        usage.charge("a", Duration.ofSeconds(1).toNanos());
        assertThat(usage.mustYield("a")).isTrue();

        isMachineBusy.set(false);

        assertThat(usage.mustYield("a")).isFalse();
    }

    @Test
    void a_heavy_address_gains_no_turns_by_mixing_files_and_chunks() {
        usage.charge("a", Duration.ofSeconds(10).toNanos());
        usage.noteActive("b");
        int few = runStarted();

        workers.run(new Request("a"), Threads.CHUNK, 0, false, false);
        assertThat(started).hasSize(few);
        workers.run(new Request("a"), Threads.ADMIN, 0, false, false);
        workers.run(new Request("a"), Threads.PEER, 0, false, false);
        assertThat(started).hasSize(few + 2);
    }

    @Test
    void two_heavy_addresses_do_not_yield_to_each_other() {
        usage.charge("a", Duration.ofSeconds(3).toNanos());
        usage.charge("b", Duration.ofSeconds(2).toNanos());

        workers.run(new Request("b"), Threads.CHUNK, 0, false, true);

        assertThat(runStarted()).isEqualTo(turns);
    }

    @Test
    void a_route_counts_against_its_address_unless_it_serves_a_peer() {
        for (String address : List.of("peer", "stranger")) {
            usage.charge(address, 199_999_999);  // just under a tenth of two processors for a second
        }

        workers.run(new Request("peer", Client::exemptCurrent), Threads.PEER, 0, false, true);
        workers.run(new Request("stranger"), Threads.PEER, 0, false, true);
        usage.noteActive("b");

        assertThat(usage.mustYield("peer")).isFalse();
        assertThat(usage.mustYield("stranger")).isTrue();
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

    private Workers newWorkers(Executor threads, int downloads) {
        return new Workers(threads, new NodeConfig.Objects(1, 32, downloads, Duration.ZERO), HEAP_BYTES, usage);
    }

    /** Runs the routes that have started, and returns how many have started instead. */
    private int runStarted() {
        List<Runnable> running = List.copyOf(started);
        started.clear();
        running.forEach(Runnable::run);
        return started.size();
    }

    /** Each route gives up its turn, and stays on the stack while the next request arrives. */
    private int countWaitingRoutes(int bodyBytes) {
        Workers workers = newWorkers(Runnable::run, 64);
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
