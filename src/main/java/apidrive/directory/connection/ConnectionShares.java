package apidrive.directory.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.sql.Database;
import apidrive.common.sql.Database.Workload;
import apidrive.common.sql.SqlFailure;

/**
 * Gives each client a share of the connections to the directory. So slow requests leave connections to other clients.
 * The directory's jobs together have one such share. Other work without a client, such as that of peers, is short,
 * and needs none. All work is also subject to the {@link ConnectionReserve}. Thread-safe.
 *
 * <p>Unlike a bulkhead, this also serves a client that is gone, because its request must still clean up.
 */
public final class ConnectionShares {
    private static final Duration MIN_WAIT = Duration.ofMinutes(1);  // as long as a statement may take
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration SHORT_WAIT = Duration.ofSeconds(5);  // others need the thread

    /**
     * Runs work in a share of the pool that is in use. A request fails with BUSY after {@link Client#maxWait}, but not
     * within a minute, and if {@link Client#mustStop}, unless {@link Client#WAIT} forbids it. A job fails after
     * five seconds, as it does if the pool is empty, and so does a cancelled request.
     *
     * @param isUp     if false, the wait ends: the work then waits for the directory, and requests must not do that
     *                 one after another
     * @param workload unless it is USUAL, work without a client needs the share of the jobs
     */
    record Limit(Supplier<ConnectionShares> shares, BooleanSupplier isUp, Workload workload)
            implements Database.Limit {
        @Override
        public <T> T run(Supplier<T> work) {
            return shares.get().run(this, false, lockTimeout -> work.get());
        }

        @Override
        public <T> T runRepeatable(Function<Optional<Duration>, T> work) {
            return shares.get().run(this, true, work);
        }

        @Override
        public Limit forWorkload(Workload other) {
            return new Limit(shares, isUp, other);
        }
    }

    private final FairQueue queue;
    /** Half of the connections. The victims of one account have many addresses, so their shares do not limit it. */
    private final FairQueue slowedByOthers;
    private final ConnectionReserve reserve;

    /** Work that needs a second connection must not wait behind itself. */
    private final ThreadLocal<Boolean> hasPlace = ThreadLocal.withInitial(() -> false);

    /** {@code connections} is the number that all requests together may use. */
    public ConnectionShares(int connections) {
        this.queue = new FairQueue(connections, FairQueue.UNLIMITED);
        this.slowedByOthers = new FairQueue(Math.max(1, connections / 2), FairQueue.UNLIMITED);
        this.reserve = new ConnectionReserve(connections);
    }

    private <T> T run(Limit limit, boolean isRepeatable, Function<Optional<Duration>, T> work) {
        if (hasPlace.get()) {
            return work.apply(Optional.empty());
        }
        long start = System.nanoTime();
        boolean isClientsChange = isRepeatable && limit.workload() == Workload.LONG && Client.current().isPresent();
        hasPlace.set(true);
        try (ConnectionReserve.Permit permit = reserve.newPermit(isClientsChange)) {
            for (boolean isFirst = true; ; isFirst = false) {
                try {
                    return inShare(limit, start, () -> permit.attempt(work));
                } catch (SqlFailure e) {
                    start = isFirst ? System.nanoTime() : start;  // long work must still get its second attempt
                    if (!isRepeatable || !permit.wasMissingFor(e) || mustGiveUp(Client.current(), start)) {
                        throw e;
                    }
                    permit.awaitNextAttempt(e);
                }
            }
        } finally {
            hasPlace.remove();
        }
    }

    private <T> T inShare(Limit limit, long startNanos, Supplier<T> work) {
        Optional<Client> client = Client.current();
        if (client.isEmpty()) {
            return limit.workload() == Workload.USUAL ? work.get()
                    : inTurn(queue.enterInGroup("jobs"), limit, startNanos, work);
        }
        if (limit.workload() != Workload.SLOWED_BY_OTHERS) {
            return inTurn(queue.enter(client), limit, startNanos, work);
        }
        // Not in the client's own share: if that is used up, it would keep its first place while it waits.
        return inTurn(slowedByOthers.enter(client), limit, startNanos,
                () -> inTurn(queue.enterInGroup("slowed by others"), limit, startNanos, work));
    }

    private static <T> T inTurn(FairQueue.Ticket ticket, Limit limit, long startNanos, Supplier<T> work) {
        try {
            await(ticket, limit.isUp(), startNanos);
            return work.get();
        } finally {
            ticket.release();
        }
    }

    private static void await(FairQueue.Ticket ticket, BooleanSupplier isUp, long startNanos) {
        Optional<Client> client = Client.current();
        ticket.awaitWhile(() -> isUp.getAsBoolean() && !mustGiveUp(client, startNanos));
        if (mustGiveUp(client, startNanos)) {
            throw client.isPresent() ? BUSY.because("too many requests are waiting for the database", RETRY)
                    : SqlFailure.noConnection(new SQLException("the directory has no connection free for jobs"));
        }
        if (!isUp.getAsBoolean()) {
            client.ifPresent(Client::endTurn);
        }
    }

    private static boolean mustGiveUp(Optional<Client> client, long startNanos) {
        long maxNanos = client.filter(known -> !known.isCancelled())
                .map(known -> Math.max(MIN_WAIT.toNanos(), known.maxWait().toNanos())).orElse(SHORT_WAIT.toNanos());
        boolean isOverdue = System.nanoTime() - startNanos > maxNanos;
        return switch (Client.WAIT.get()) {
            case LIMITED -> isOverdue || client.filter(Client::mustStop).isPresent();
            case UNLIMITED -> false;
        };
    }
}
