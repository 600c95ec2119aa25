package apidrive.directory.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Gives each client a share of the connections to the directory. So requests that are slow, or that wait for a lock,
 * leave connections to other clients. The directory's jobs together have one such share. Other work without a client,
 * such as that of peers, is short, and uses the pool directly. Thread-safe.
 *
 * <p>Unlike a bulkhead, this also serves a client that is gone, because its request must still clean up.
 */
public final class ConnectionShares {
    private static final Duration MIN_WAIT = Duration.ofMinutes(1);  // as long as a statement may take
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration JOB_WAIT = Duration.ofSeconds(5);  // other jobs need its thread

    /**
     * Runs work in a share of the pool that is in use. A request fails with BUSY after {@link Client#maxWait}, but not
     * within a minute, and if {@link Client#mustStop}; never in {@link Client#runWithoutTimeout}. A job fails after
     * five seconds, as it does if the pool is empty.
     *
     * @param isUp  if false, the wait ends: the work then waits for the directory, and requests must not do that one
     *              after another
     * @param isJob whether work without a client needs a share too
     * @param space one slow change can make all writers of a space wait, so together they leave a connection to others
     */
    record Limit(Supplier<ConnectionShares> shares, BooleanSupplier isUp, boolean isJob, Optional<String> space)
            implements Database.Limit {
        Limit(Supplier<ConnectionShares> shares, BooleanSupplier isUp, boolean isJob) {
            this(shares, isUp, isJob, Optional.empty());
        }

        @Override
        public <T> T run(Supplier<T> work) {
            return isJob || Client.current().isPresent() ? shares.get().run(space, isUp, work) : work.get();
        }

        @Override
        public Limit waitingFor(String lock) {
            return new Limit(shares, isUp, true, Optional.of(lock));
        }
    }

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

    private <T> T run(Optional<String> space, BooleanSupplier isUp, Supplier<T> work) {
        if (hasPlace.get()) {
            return work.get();
        }
        hasPlace.set(true);
        try {
            return space.isEmpty() ? runIn(queue, isUp, work)
                    : runIn(bySpace.get(space.get()), isUp, () -> runIn(queue, isUp, work));
        } finally {
            hasPlace.remove();
        }
    }

    private static <T> T runIn(FairQueue places, BooleanSupplier isUp, Supplier<T> work) {
        Optional<Client> client = Client.current();
        FairQueue.Ticket ticket = client.isPresent() ? places.enter(client) : places.enterAsJob();
        long start = System.nanoTime();
        try {
            ticket.awaitWhile(() -> isUp.getAsBoolean() && !mustGiveUp(client, start));
            if (mustGiveUp(client, start)) {
                throw client.isPresent() ? BUSY.because("too many requests are waiting for the database", RETRY)
                        : SqlFailure.noConnection(new SQLException("the directory has no connection free for jobs"));
            }
            if (!isUp.getAsBoolean()) {
                client.ifPresent(Client::endTurn);
            }
            return work.get();
        } finally {
            ticket.release();
        }
    }

    private static boolean mustGiveUp(Optional<Client> client, long startNanos) {
        long maxNanos = client.map(known -> Math.max(MIN_WAIT.toNanos(), known.maxWait().toNanos()))
                .orElse(JOB_WAIT.toNanos());
        return !Client.HAS_NO_TIMEOUT.get()
                && (client.filter(Client::mustStop).isPresent() || System.nanoTime() - startNanos > maxNanos);
    }
}
