package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A semaphore with a queue, in which each {@link Client} has a share: see {@link FairQueue}. A call that finds the
 * queue full, or waits too long, fails with BUSY. Thread-safe.
 */
public final class Bulkhead {
    /** Without a client. For clients also the least, unless the bulkhead is for transfers. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final Duration DATABASE_RETRY = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int MIN_OF_HEAP = 4;  // one address then gets three

    /** The permission for one call to run. */
    public final class Permit implements AutoCloseable {
        private final FairQueue.Ticket ticket;
        private final Optional<QueueState> transfer;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        private Permit(FairQueue.Ticket ticket, Optional<Client> client) {
            this.ticket = ticket;
            this.transfer = client.filter(any -> isForTransfers).map(Client::queueState);
            transfer.ifPresent(state -> state.addTransfers(1));
        }

        /** Releases the permit; does nothing the second time. */
        @Override
        public void close() {
            if (!isClosed.getAndSet(true)) {
                transfer.ifPresent(state -> state.addTransfers(-1));
                ticket.release();
            }
        }
    }

    private final FairQueue queue;
    private final boolean isForTransfers;
    private final String busyDetail;
    private final Duration retryAfter;

    /** Creates a bulkhead in which any number of requests may wait. After too long a wait, they get this text. */
    public Bulkhead(int maxRunning, String busyDetail) {
        this(maxRunning, FairQueue.UNLIMITED, busyDetail, RETRY);
    }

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
     * Creates a bulkhead for transfers, whose duration depends on their {@link Client}. Slow clients give way to
     * waiting ones.
     *
     * @param transfers what error messages call them, such as "uploads"
     */
    public Bulkhead(String transfers, int maxRunning) {
        this(FairQueue.withReserve(maxRunning), true,
                "this node serves at most " + maxRunning + " " + transfers + " at the same time", RETRY);
    }

    /** Creates a bulkhead with a permit for each {@code heapEach} bytes of the heap, and at least four. */
    public static Bulkhead ofHeap(long heapEach, String busyDetail) {
        return new Bulkhead((int) Math.max(MIN_OF_HEAP, Runtime.getRuntime().maxMemory() / heapEach), busyDetail);
    }

    /** Returns a permit, which the caller must close. Throws BUSY if the queue is full, or the wait is too long. */
    public Permit acquire() {
        Optional<Client> client = Client.current();
        FairQueue.Ticket ticket = queue.enter(client);
        if (!ticket.admitted().isDone()) {
            client.ifPresent(Client::endTurn);
        }
        boolean isAdmitted = await(ticket, client);
        client.ifPresent(waiter -> waiter.queueState().setAwaitsTransfer(false));
        if (!isAdmitted) {
            ticket.release();
            throw BUSY.because(busyDetail, retryAfter);
        }
        return new Permit(ticket, client);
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
        Duration maxWait = client.map(Client::maxWait).filter(wait -> isForTransfers || wait.compareTo(MAX_WAIT) > 0)
                .orElse(MAX_WAIT);
        long start = System.nanoTime();
        return ticket.awaitWhile(() -> {
            long waited = System.nanoTime() - start;
            if (isForTransfers && waited >= FairQueue.CHECK_INTERVAL.toNanos()) {
                client.ifPresent(waiter -> waiter.queueState().setAwaitsTransfer(true));
                queue.evictSlowClients();
            }
            return waited < maxWait.toNanos() && client.filter(Client::isGone).isEmpty();
        });
    }
}
