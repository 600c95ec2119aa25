package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A semaphore with a bounded queue: some calls run, some wait, and all others fail with BUSY at once. Thread-safe. */
public final class Bulkhead {
    /** The length of the queue of a bulkhead for transfers. Each waiting transfer occupies a thread. */
    public static final int WAITING_TRANSFERS = 128;

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final Duration DATABASE_RETRY = Duration.ofSeconds(1);
    private static final Duration TRANSFER_RETRY = Duration.ofSeconds(5);

    /** The permission for one call to run. */
    public final class Permit implements AutoCloseable {
        private final FairQueue.Ticket ticket;

        private Permit(FairQueue.Ticket ticket) {
            this.ticket = ticket;
        }

        /** Releases the permit; does nothing the second time. */
        @Override
        public void close() {
            ticket.release();
        }
    }

    private final FairQueue queue;
    private final boolean isForTransfers;
    private final String busyDetail;
    private final Duration retryAfter;

    /** Creates a bulkhead that refuses calls with this text and Retry-After. */
    public Bulkhead(int maxRunning, int maxWaiting, String busyDetail, Duration retryAfter) {
        this(new FairQueue(maxRunning, maxWaiting), false, busyDetail, retryAfter);
    }

    private Bulkhead(FairQueue queue, boolean isForTransfers, String busyDetail, Duration retryAfter) {
        this.queue = queue;
        this.isForTransfers = isForTransfers;
        this.busyDetail = busyDetail;
        this.retryAfter = retryAfter;
    }

    /** Creates a bulkhead for short calls to the database. */
    public Bulkhead(int maxRunning, int maxWaiting) {
        this(maxRunning, maxWaiting, "too many retrievals are waiting for the database", DATABASE_RETRY);
    }

    /**
     * Creates a bulkhead for transfers, whose duration depends on their {@link Client}. Each address has a share, and
     * slow clients give way to waiting ones: see {@link FairQueue}.
     *
     * @param transfers what error messages call them, such as "uploads"
     */
    public Bulkhead(String transfers, int maxRunning) {
        this(new FairQueue(maxRunning, WAITING_TRANSFERS), true,
                "this node serves at most " + maxRunning + " " + transfers + " at the same time", TRANSFER_RETRY);
    }

    /** Returns a permit, which the caller must close. Throws BUSY if the queue is full, or the wait is too long. */
    public Permit acquire() {
        Optional<Client> client = isForTransfers ? Client.current() : Optional.empty();
        FairQueue.Ticket ticket = queue.enter(client);
        if (!await(ticket, client)) {
            ticket.release();
            throw BUSY.because(busyDetail, retryAfter);
        }
        return new Permit(ticket);
    }

    /** Runs {@code work} with a permit. Throws like {@link #acquire}. */
    public <T> T run(Supplier<T> work) {
        Permit permit = acquire();
        try (permit) {
            return work.get();
        }
    }

    /** Returns how many permits are in use. */
    public int running() {
        return queue.running();
    }

    /** Returns how many calls are waiting. */
    public int waiting() {
        return queue.waiting();
    }

    private boolean await(FairQueue.Ticket ticket, Optional<Client> client) {
        Duration maxWait = client.map(Client::maxWait).orElse(MAX_WAIT);
        long start = System.nanoTime();
        while (System.nanoTime() - start < maxWait.toNanos() && client.filter(Client::isGone).isEmpty()) {
            try {
                return ticket.admitted().get(FairQueue.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException e) {
                queue.evictSlowClients();
            } catch (InterruptedException e) {
                ticket.release();
                Thread.currentThread().interrupt();
                throw BUSY.because("the node is stopping", retryAfter, e);
            }
        }
        return ticket.admitted().getNow(false);
    }
}
