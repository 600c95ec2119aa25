package apidrive.directory.connection;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.job.Threads;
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
    private static final Duration SLOW = Duration.ofMillis(100);  // ten times what a change takes

    /**
     * Runs work in a share of the pool that is in use. A request fails with BUSY after {@link Client#maxWait}, but not
     * within a minute, and if {@link Client#mustStop}; never in {@link Client#runWithoutTimeout}. A job fails after
     * five seconds, as it does if the pool is empty.
     *
     * @param isUp     if false, the wait ends: the work then waits for the directory, and requests must not do that
     *                 one after another
     * @param isJob    whether work without a client needs a share too, as it always does if it has locks
     * @param locks    the spaces that the work locks
     * @param isWriter one slow change can make all writers of a space wait, so they leave a connection to others
     */
    record Limit(Supplier<ConnectionShares> shares, BooleanSupplier isUp, boolean isJob, List<String> locks,
            boolean isWriter) implements Database.Limit {
        Limit(Supplier<ConnectionShares> shares, BooleanSupplier isUp, boolean isJob) {
            this(shares, isUp, isJob, List.of(), false);
        }

        @Override
        public <T> T run(Supplier<T> work) {
            return isJob || Client.current().isPresent() ? shares.get().run(locks, isWriter, isUp, work) : work.get();
        }

        @Override
        public Limit withLocks(List<String> spaces, boolean hasPriority) {
            return new Limit(shares, isUp, true, spaces, !hasPriority);
        }
    }

    /** Work that has a connection, and holds its locks or waits for them. */
    private record Locker(List<String> locks, long sinceNanos) {
        boolean delays(List<String> wanted) {
            return System.nanoTime() - sinceNanos > SLOW.toNanos() && !Collections.disjoint(locks, wanted);
        }
    }

    private final int connections;
    private final FairQueue queue;
    private final Map<Thread, Locker> lockers = new ConcurrentHashMap<>();
    private final LoadingCache<String, FairQueue> bySpace;  // a ticket keeps its queue alive
    /** Work that needs a second connection must not wait behind itself. */
    private final ThreadLocal<Boolean> hasPlace = ThreadLocal.withInitial(() -> false);

    /** {@code connections} is the number that all requests together may use. */
    public ConnectionShares(int connections) {
        this.connections = connections;
        this.queue = new FairQueue(connections, FairQueue.UNLIMITED);
        this.bySpace = Caffeine.newBuilder().weakValues().executor(Runnable::run)
                .build(space -> new FairQueue(Math.max(2, connections - 1), FairQueue.UNLIMITED));
    }

    private <T> T run(List<String> locks, boolean isWriter, BooleanSupplier isUp, Supplier<T> work) {
        if (hasPlace.get()) {
            return work.get();
        }
        long start = System.nanoTime();
        Deque<FairQueue.Ticket> tickets = new ArrayDeque<>(2);
        hasPlace.set(true);
        try {
            if (isWriter) {
                tickets.push(await(bySpace.get(locks.get(0)), isUp, start));
            }
            tickets.push(await(queue, isUp, start));
            while (isWriter && wouldBlockLastPlace(locks) && isUp.getAsBoolean()) {
                stepBack(tickets.pop());
                tickets.push(await(queue, isUp, start));
            }
            if (!locks.isEmpty()) {
                lockers.put(Thread.currentThread(), new Locker(locks, System.nanoTime()));
            }
            return work.get();
        } finally {
            lockers.remove(Thread.currentThread());
            tickets.forEach(FairQueue.Ticket::release);
            hasPlace.remove();
        }
    }

    private boolean wouldBlockLastPlace(List<String> locks) {
        return queue.running() >= connections && lockers.values().stream().anyMatch(other -> other.delays(locks));
    }

    /** Waits outside the queue, where it would hold up the other requests of its address. */
    private static void stepBack(FairQueue.Ticket ticket) {
        ticket.release();
        if (!Threads.sleep(SLOW)) {
            throw BUSY.because("the node is stopping", RETRY);
        }
    }

    private static FairQueue.Ticket await(FairQueue places, BooleanSupplier isUp, long startNanos) {
        Optional<Client> client = Client.current();
        FairQueue.Ticket ticket = client.isPresent() ? places.enter(client) : places.enterAsJob();
        ticket.awaitWhile(() -> isUp.getAsBoolean() && !mustGiveUp(client, startNanos));
        if (mustGiveUp(client, startNanos)) {
            ticket.release();
            throw client.isPresent() ? BUSY.because("too many requests are waiting for the database", RETRY)
                    : SqlFailure.noConnection(new SQLException("the directory has no connection free for jobs"));
        }
        if (!isUp.getAsBoolean()) {
            client.ifPresent(Client::endTurn);
        }
        return ticket;
    }

    private static boolean mustGiveUp(Optional<Client> client, long startNanos) {
        long maxNanos = client.map(known -> Math.max(MIN_WAIT.toNanos(), known.maxWait().toNanos()))
                .orElse(JOB_WAIT.toNanos());
        return !Client.HAS_NO_TIMEOUT.get()
                && (client.filter(Client::mustStop).isPresent() || System.nanoTime() - startNanos > maxNanos);
    }
}
