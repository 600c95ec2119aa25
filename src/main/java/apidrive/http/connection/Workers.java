package apidrive.http.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.config.NodeConfig;
import apidrive.common.problem.ProblemException;
import apidrive.http.route.Route.Threads;

/**
 * Chooses the thread that runs a route. Administrators, peers, uploads and all other requests have separate limits,
 * so that none of these groups can lock out another. Requests over a limit wait without a thread. Thread-safe.
 */
final class Workers {
    /** Of usually 200. Chunk requests wait for peers, so two nodes without a free thread would wait for each other. */
    private static final int CONTAINER_THREADS_FOR_CHUNKS = 64;
    private static final int THREADS = 96;  // for each group, in addition to those for uploads and downloads
    private static final int MAX_WAITING = 2_000;
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A request that needs a thread for its route. */
    interface Task extends Client {
        /** Runs the route on this thread, unless the request was cancelled while it waited. */
        void runRoute(boolean isWorker);

        /** Completes, under the request's lock, if it stops waiting for a thread. */
        CompletableFuture<Void> routeSkipped();
    }

    private final Executor threads;
    private final Semaphore containerThreads = new Semaphore(CONTAINER_THREADS_FOR_CHUNKS);
    private final FairQueue admin = new FairQueue(THREADS, MAX_WAITING);
    private final FairQueue peers = new FairQueue(THREADS, MAX_WAITING);
    private final FairQueue uploads;
    private final FairQueue others;

    /** {@code threads} must start each task at once. */
    Workers(Executor threads, NodeConfig.Objects limits) {
        this.threads = threads;
        this.uploads = new FairQueue(THREADS + limits.uploads(), MAX_WAITING);
        this.others = new FairQueue(THREADS + limits.downloads() + Bulkhead.WAITING_TRANSFERS, MAX_WAITING);
    }

    static ProblemException busy() {
        return BUSY.because("too many requests are waiting", RETRY);
    }

    /** Runs the route now or later. */
    void run(Task exchange, Threads group, boolean isBodyPending) {
        if (isBodyPending) {
            enqueue(exchange, group == Threads.PEER ? peers : uploads);
        } else if (group == Threads.HEALTH || group == Threads.PEER) {
            exchange.runRoute(false);
        } else if (group == Threads.CHUNK && containerThreads.tryAcquire()) {
            try {
                exchange.runRoute(false);
            } finally {
                containerThreads.release();
            }
        } else {
            enqueue(exchange, group == Threads.ADMIN ? admin : others);
        }
    }

    void evictSlowClients() {
        List.of(admin, peers, uploads, others).forEach(FairQueue::evictSlowClients);
    }

    private void enqueue(Task exchange, FairQueue queue) {
        FairQueue.Ticket ticket = queue.enter(Optional.of(exchange));
        exchange.routeSkipped().thenRunAsync(ticket::release, threads);
        ticket.admitted().thenAccept(isAdmitted -> {
            if (isAdmitted) {
                threads.execute(() -> work(exchange, ticket));
            } else {
                exchange.cancel(busy());
            }
        });
    }

    private static void work(Task exchange, FairQueue.Ticket ticket) {
        Client.CURRENT.set(exchange);
        try {
            exchange.runRoute(true);
        } finally {
            Client.CURRENT.remove();
            ticket.release();
        }
    }
}
