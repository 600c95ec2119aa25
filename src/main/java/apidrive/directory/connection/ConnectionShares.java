package apidrive.directory.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;

/**
 * Gives each client a share of the connections to the directory. So requests that are slow, or that wait for a lock,
 * leave connections to other clients. Jobs and peers have no client, and use the pool directly. Thread-safe.
 *
 * <p>Unlike a bulkhead, this also serves a client that is gone, because its request must still clean up.
 */
public final class ConnectionShares {
    private static final Duration MIN_WAIT = Duration.ofMinutes(1);  // as long as a statement may take
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final FairQueue queue;
    /** Work that needs a second connection must not wait behind itself. */
    private final ThreadLocal<Boolean> hasPlace = ThreadLocal.withInitial(() -> false);

    /** {@code connections} is the number that all requests together may use. */
    public ConnectionShares(int connections) {
        this.queue = new FairQueue(connections, FairQueue.UNLIMITED);
    }

    /**
     * Runs work that uses a connection. Throws BUSY after {@link Client#maxWait}, but not within a minute, and if
     * {@link Client#mustStop}; never in {@link Client#runWithoutTimeout}. Stops waiting when {@code isUp} is false:
     * the work then waits for the directory, and requests must not do that one after another.
     */
    <T> T run(BooleanSupplier isUp, Supplier<T> work) {
        Optional<Client> client = Client.current();
        if (client.isEmpty() || hasPlace.get()) {
            return work.get();
        }
        FairQueue.Ticket ticket = queue.enter(client);
        try {
            await(ticket, isUp, client.get());
            if (!isUp.getAsBoolean()) {
                client.get().endTurn();
            }
            hasPlace.set(true);
            return work.get();
        } finally {
            hasPlace.remove();
            ticket.release();
        }
    }

    private static void await(FairQueue.Ticket ticket, BooleanSupplier isUp, Client client) {
        long maxNanos = Math.max(MIN_WAIT.toNanos(), client.maxWait().toNanos());
        long start = System.nanoTime();
        try {
            do {
                if ((client.mustStop() || System.nanoTime() - start > maxNanos) && !Client.HAS_NO_TIMEOUT.get()) {
                    throw BUSY.because("too many requests are waiting for the database", RETRY);
                }
            } while (isUp.getAsBoolean() && !ticket.awaitBriefly());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the node is stopping", RETRY, e);
        }
    }
}
