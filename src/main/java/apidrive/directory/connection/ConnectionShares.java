package apidrive.directory.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Gives each client a share of the connections to the directory. So requests that are slow, or that wait for a lock,
 * leave connections to other clients. Jobs and peers have no client, and use the pool directly, except in
 * {@link #changeSpace}. Thread-safe.
 *
 * <p>Unlike a bulkhead, this also serves a client that is gone, because its request must still clean up.
 */
public final class ConnectionShares {
    private static final Duration MIN_WAIT = Duration.ofMinutes(1);  // as long as a statement may take
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final ThreadLocal<String> CHANGED_SPACE = new ThreadLocal<>();

    private final FairQueue queue;
    private final LoadingCache<String, FairQueue> bySpace;  // a ticket keeps its queue alive
    /** Work that needs a second connection must not wait behind itself. */
    private final ThreadLocal<Boolean> hasPlace = ThreadLocal.withInitial(() -> false);

    /** {@code connections} is the number that all requests together may use. */
    public ConnectionShares(int connections) {
        this.queue = new FairQueue(connections, FairQueue.UNLIMITED);
        this.bySpace = Caffeine.newBuilder().weakValues().executor(Runnable::run)
                .build(space -> new FairQueue(Math.max(2, connections - 1), FairQueue.UNLIMITED));
    }

    /**
     * Runs a transaction that may wait long for the lock of a space. One slow change can make all writers of the space
     * wait, so together they leave a connection to others, and jobs have only a share too.
     */
    public static <T> T changeSpace(String space, Supplier<T> transaction) {
        CHANGED_SPACE.set(space);
        try {
            return transaction.get();
        } finally {
            CHANGED_SPACE.remove();
        }
    }

    /**
     * Runs work that uses a connection. Throws BUSY after {@link Client#maxWait}, but not within a minute, and if
     * {@link Client#mustStop}; never in {@link Client#runWithoutTimeout}. Stops waiting when {@code isUp} is false:
     * the work then waits for the directory, and requests must not do that one after another.
     */
    <T> T run(BooleanSupplier isUp, Supplier<T> work) {
        String space = CHANGED_SPACE.get();
        if (Client.current().isEmpty() && space == null || hasPlace.get()) {
            return work.get();
        }
        hasPlace.set(true);
        try {
            return space == null ? runIn(queue, isUp, work)
                    : runIn(bySpace.get(space), isUp, () -> runIn(queue, isUp, work));
        } finally {
            hasPlace.remove();
        }
    }

    private static <T> T runIn(FairQueue places, BooleanSupplier isUp, Supplier<T> work) {
        Optional<Client> client = Client.current();
        FairQueue.Ticket ticket = client.isPresent() ? places.enter(client) : places.enterAsJob();
        try {
            await(ticket, isUp, client.filter(any -> !Client.HAS_NO_TIMEOUT.get()));
            if (!isUp.getAsBoolean()) {
                client.ifPresent(Client::endTurn);
            }
            return work.get();
        } finally {
            ticket.release();
        }
    }

    private static boolean mustGiveUp(Client client, long waitedNanos) {
        return client.mustStop() || waitedNanos > Math.max(MIN_WAIT.toNanos(), client.maxWait().toNanos());
    }

    /** Without a client, the wait has no limit. */
    private static void await(FairQueue.Ticket ticket, BooleanSupplier isUp, Optional<Client> client) {
        long start = System.nanoTime();
        BooleanSupplier mustGiveUp = () -> client.isPresent() && mustGiveUp(client.get(), System.nanoTime() - start);
        ticket.awaitWhile(() -> isUp.getAsBoolean() && !mustGiveUp.getAsBoolean());
        if (mustGiveUp.getAsBoolean()) {
            throw BUSY.because("too many requests are waiting for the database", RETRY);
        }
    }
}
