package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.http.route.Route.Threads;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.primitives.Ints;

/**
 * Chooses the thread that runs a route. Administrators, peers, chunks, uploads and all other requests have separate
 * limits, so that none of these groups can lock out another. Requests over a limit wait without a thread. Thread-safe.
 *
 * <p>A share of the threads does not protect the processors, because there are enough threads for slow transfers. So
 * a request also needs a {@link Turn}.
 *
 * <p>Only the {@code LoadShedder} limits the waiting requests, and generously. A refused client connects again at
 * once, which costs more than letting it wait.
 */
final class Workers {
    /** Of usually 200. Chunk requests wait for peers, so two nodes without a free thread would wait for each other. */
    private static final int CONTAINER_THREADS_FOR_CHUNKS = 64;
    private static final int THREADS = 96;  // for administrators, for peers and for chunks
    /** In addition to those for uploads. A route may wait with a parsed document of a few MB. */
    private static final Reserve WITH_BODY = new Reserve(16 << 20, 8, 96);
    /** In addition to those for downloads. A route may wait with a page of a list. */
    private static final Reserve WITHOUT_BODY = new Reserve(8 << 20, 32, 224);
    private static final int SMALL_BODY_BYTES = 4_096;  // counts as none
    private static final int RESTRICTED_THREADS = 12;  // for all restricted addresses together
    private static final Duration RESTRICTED_TIME = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A request that needs a thread for its route. */
    interface Task extends Client {
        /** Runs the route on this thread, unless the request was cancelled while it waited. */
        void runRoute(boolean isWorker);

        /** Completes, under the request's lock, if it stops waiting for a thread. */
        CompletableFuture<Void> routeSkipped();

        Turn turn();
    }

    /** Threads for clients. Any route may have to wait, so only their number limits the memory of waiting routes. */
    private record Reserve(long heapEach, int min, int max) {
        int threads(long heapBytes) {
            return Ints.constrainToRange((int) (heapBytes / heapEach), min, max);
        }
    }

    private final Executor threads;
    private final Semaphore containerThreads = new Semaphore(CONTAINER_THREADS_FOR_CHUNKS);
    private final FairQueue admin = new FairQueue(THREADS, FairQueue.UNLIMITED);
    private final FairQueue peers = new FairQueue(THREADS, FairQueue.UNLIMITED);
    private final FairQueue chunks = new FairQueue(THREADS, FairQueue.UNLIMITED);
    private final FairQueue uploads;
    private final FairQueue others;
    private final FairQueue restricted = new FairQueue(RESTRICTED_THREADS, FairQueue.UNLIMITED);
    private final Set<String> restrictedAddresses = Collections.newSetFromMap(Caffeine.newBuilder()
            .expireAfterWrite(RESTRICTED_TIME).executor(Runnable::run).<String, Boolean>build().asMap());
    private final Map<Threads, TurnQueues> turns;
    private final ProcessorUsage usage;

    /** {@code threads} must start each task at once. */
    Workers(Executor threads, NodeConfig.Objects limits, long heapBytes, ProcessorUsage usage) {
        this.threads = threads;
        this.usage = usage;
        this.turns = TurnQueues.byGroup(usage);
        this.uploads = new FairQueue(limits.uploads() + WITH_BODY.threads(heapBytes), FairQueue.UNLIMITED);
        this.others = new FairQueue(limits.downloads() + WITHOUT_BODY.threads(heapBytes), FairQueue.UNLIMITED);
    }

    static ProblemException busy() {
        return BUSY.because("too many requests are waiting", RETRY);
    }

    /** Runs the route now or later. {@code bodyBytes} have arrived, and more follow if {@code isBodyPending}. */
    void run(Task exchange, Threads group, long bodyBytes, boolean isBodyPending, boolean mayUseThisThread) {
        if (group == Threads.CLIENT && restrictedAddresses.contains(exchange.address())) {
            enqueue(exchange, group, restricted);
        } else if (isBodyPending || group == Threads.CLIENT && bodyBytes > SMALL_BODY_BYTES) {
            enqueue(exchange, group, group == Threads.PEER ? peers : uploads);
        } else if (!mayUseThisThread || !runOnThisThread(exchange, group)) {
            enqueue(exchange, group, switch (group) {
                case HEALTH, PEER -> peers;
                case CHUNK -> chunks;
                case ADMIN -> admin;
                case CLIENT -> others;
            });
        }
    }

    /** Gives the new requests of an address only a few threads, for a minute. */
    void restrict(String address) {
        restrictedAddresses.add(address);
    }

    void evictSlowClients() {
        List.of(uploads, others).forEach(FairQueue::evictIdleClients);
        List.of(admin, peers, chunks, uploads, others, restricted).forEach(FairQueue::evictSlowClients);
    }

    /** Runs the route on the container's thread, if its group allows that and it need not wait. */
    private boolean runOnThisThread(Task exchange, Threads group) {
        if (group != Threads.CHUNK) {
            return !group.servesClients() && runIfTurnIsFree(exchange, group);
        }
        if (!containerThreads.tryAcquire()) {
            return false;
        }
        try {
            return runIfTurnIsFree(exchange, group);
        } finally {
            containerThreads.release();
        }
    }

    private boolean runIfTurnIsFree(Task exchange, Threads group) {
        TurnQueues queues = turns.get(group);
        FairQueue.Ticket turn = queues.insteadOfFirst(exchange).orElse(queues.first()).enter(Optional.of(exchange));
        if (!turn.admitted().isDone()) {
            turn.release();
            return false;
        }
        work(exchange, group, false, turn);
        return true;
    }

    private void enqueue(Task exchange, Threads group, FairQueue queue) {
        enter(exchange, queue, place -> takeTurn(exchange, group, turn -> threads.execute(() -> {
            try {
                work(exchange, group, true, turn);
            } finally {
                place.release();
            }
        })));
    }

    private void takeTurn(Task exchange, Threads group, Consumer<FairQueue.Ticket> whenAdmitted) {
        TurnQueues queues = turns.get(group);
        enter(exchange, queues.first(), first -> queues.insteadOfFirst(exchange).ifPresentOrElse(
                queue -> enter(exchange, queue, further -> {
                    first.release();
                    whenAdmitted.accept(further);
                }),
                () -> whenAdmitted.accept(first)));
    }

    private void enter(Task exchange, FairQueue queue, Consumer<FairQueue.Ticket> whenAdmitted) {
        FairQueue.Ticket ticket = queue.enter(Optional.of(exchange));
        exchange.routeSkipped().thenRunAsync(ticket::release, threads);
        ticket.admitted().thenRun(() -> whenAdmitted.accept(ticket));
    }

    private void work(Task exchange, Threads group, boolean isWorker, FairQueue.Ticket turn) {
        if (group.servesClients()) {  // the others also arrive on an unused drive
            usage.noteActive(exchange.address());
        }
        exchange.turn().begin(turn, turns.get(group));
        Client.CURRENT.set(exchange);
        try {
            exchange.runRoute(isWorker);
        } finally {
            exchange.turn().charge();
            Client.CURRENT.remove();
            exchange.endTurn();
        }
    }
}
