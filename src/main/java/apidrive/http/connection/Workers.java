package apidrive.http.connection;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.config.NodeConfig;
import apidrive.http.RequestPath;

/**
 * Chooses the thread that runs a route. Administrators, peers, uploads and all other requests have separate limits,
 * so that none of these groups can lock out another. Requests over a limit wait without a thread. Thread-safe.
 */
final class Workers {
    /** These routes and those for chunks build their answer in memory, so they can stay on the container's thread. */
    private static final Pattern INTERNAL = Pattern.compile("/health/\\w+|/api/peer/[\\w/-]+");
    private static final Pattern CHUNKS = Pattern.compile("/api/drive/(store|retrieve|chunk(/[\\w-]+)?)");
    /** Of usually 200. Chunk requests wait for peers, so two nodes without a free thread would wait for each other. */
    private static final int CONTAINER_THREADS_FOR_CHUNKS = 64;
    private static final Set<String> ADMIN =
            Set.of("/api/admin", "/metrics", "/admin", "/shared", "/style.css", "/lib/chart.js");
    private static final String PEER = "/api/peer/";
    private static final int THREADS = 96;  // for each group, in addition to those for uploads and downloads
    private static final int MAX_WAITING = 2_000;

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

    /** Runs the route now or later. {@code path} is not decoded, so no other route can pose as one of those above. */
    void run(Exchange exchange, String path, boolean isBodyPending) {
        if (isBodyPending) {
            enqueue(exchange, path.startsWith(PEER) ? peers : uploads);
        } else if (INTERNAL.matcher(path).matches()) {
            exchange.runRoute(false);
        } else if (CHUNKS.matcher(path).matches() && containerThreads.tryAcquire()) {
            try {
                exchange.runRoute(false);
            } finally {
                containerThreads.release();
            }
        } else {
            enqueue(exchange, RequestPath.isIn(path, ADMIN) && !path.contains("..") ? admin : others);
        }
    }

    void evictSlowClients() {
        List.of(admin, peers, uploads, others).forEach(FairQueue::evictSlowClients);
    }

    private void enqueue(Exchange exchange, FairQueue queue) {
        FairQueue.Ticket ticket = queue.enter(Optional.of(exchange));
        exchange.routeSkipped().thenRunAsync(ticket::release, threads);
        ticket.admitted().thenAccept(isAdmitted -> {
            if (isAdmitted) {
                threads.execute(() -> work(exchange, ticket));
            } else {
                exchange.cancel(Exchange.busy());
            }
        });
    }

    private static void work(Exchange exchange, FairQueue.Ticket ticket) {
        Client.CURRENT.set(exchange);
        try {
            exchange.runRoute(true);
        } finally {
            Client.CURRENT.remove();
            ticket.release();
        }
    }
}
