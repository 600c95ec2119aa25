package apidrive.cluster.transport;

import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import apidrive.common.batch.FairQueue;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Lets calls wait for the connections to a peer. Each route has a share of them, so slow transfers cannot hold up
 * heartbeats. The queue of Apache's pool is no use here: a call cannot leave it. Thread-safe.
 */
final class PeerQueues {
    private final LoadingCache<URI, FairQueue> byPeer;  // a ticket keeps its queue alive
    private final Executor starter;

    /** {@code starter} starts the calls that had to wait. */
    PeerQueues(int connections, Executor starter) {
        this.byPeer = Caffeine.newBuilder().weakValues().executor(Runnable::run)
                .build(_ -> new FairQueue(connections, FairQueue.UNLIMITED));
        this.starter = starter;
    }

    /**
     * Starts a call when a connection is free for it, unless {@code answer} has completed by then. Never blocks.
     *
     * @param start returns a future that completes when the call no longer uses or awaits a connection
     */
    void enqueue(URI peer, String route, CompletableFuture<?> answer, Supplier<CompletableFuture<?>> start) {
        FairQueue.Ticket ticket = byPeer.get(peer).enter(route);
        CompletableFuture<Object> waited = CompletableFuture.anyOf(ticket.admitted(), answer);
        waited.thenComposeAsync(_ -> start.get(), waited.isDone() ? Runnable::run : starter)
                .whenComplete((_, failure) -> {
                    ticket.release();
                    if (failure != null && !answer.isDone()) {
                        answer.completeExceptionally(new PeerFailure(PeerFailure.Kind.UNREACHABLE,
                                "the call to " + peer + " could not start", failure));
                    }
                });
    }
}
