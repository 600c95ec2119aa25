package apidrive.http.connection;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.job.Threads;

/**
 * A request's place among the few of its client that may use the processors at a time. A route begins in a turn, and
 * gives it up before a long wait. A route that computes for long needs a further turn for each time slice. Those are
 * far fewer, because each keeps a processor busy. While its address {@linkplain ProcessorUsage#mustYield must yield},
 * a route needs a further turn to begin, and one that is running changes to a further turn soon. Thread-safe.
 */
final class Turn {
    /** Of processor time. Small requests never use that much. */
    private static final long SLICE_NANOS = Duration.ofMillis(50).toNanos();
    /** How long a route that is not computing keeps its first turn, and a further one. */
    private static final Duration FIRST_LENGTH = Duration.ofSeconds(2);
    private static final Duration FURTHER_LENGTH = Duration.ofMillis(200);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final AtomicReference<FairQueue.Ticket> ticket = new AtomicReference<>();
    private volatile Thread thread;
    private volatile long expiresAt;
    // Only the route's thread uses these.
    private TurnQueues queues;
    private long processorTimeAtBegin;
    private long chargedProcessorTime;
    private long checkedAt;

    /** Call this on the route's thread. */
    void begin(FairQueue.Ticket first, TurnQueues ofGroup) {
        queues = ofGroup;
        thread = Thread.currentThread();
        chargedProcessorTime = THREADS.getCurrentThreadCpuTime();
        hold(first, FIRST_LENGTH);
    }

    /** Does nothing between two turns. */
    void end() {
        Optional.ofNullable(ticket.getAndSet(null)).ifPresent(FairQueue.Ticket::release);
    }

    /** Ends a long turn whose route waits, perhaps for a request that needs a turn. */
    void endIfStalled() {
        if (ticket.get() != null && System.nanoTime() - expiresAt > 0 && !Threads.isComputing(thread)) {
            end();
        }
    }

    /** Whether this is the route's thread, and it needs a further turn to go on. Also charges each time slice. */
    boolean needsNext(Client client) {
        if (thread != Thread.currentThread()) {
            return false;
        }
        if (System.nanoTime() - checkedAt < SLICE_NANOS) {  // reading the processor time costs a system call
            return ticket.get() == null && queues.insteadOfFirst(client).isPresent();
        }
        checkedAt = System.nanoTime();
        charge();  // among many busy threads, a slice takes seconds
        return chargedProcessorTime - processorTimeAtBegin >= SLICE_NANOS
                || queues.insteadOfFirst(client).filter(queue -> !queue.hasAdmitted(ticket.get())).isPresent();
    }

    /** Counts the processor time since the last call, except for an authenticated peer. For the route's thread. */
    void charge() {
        long used = THREADS.getCurrentThreadCpuTime() - chargedProcessorTime;
        Client.current().ifPresent(client -> queues.usage().charge(client.address(), used));
        chargedProcessorTime += used;
    }

    /** Waits behind the client's other requests for a further turn, or until the client is gone. */
    void awaitNext(Client client) {
        await(client, queues.further());
    }

    /** Waits in the queue of new requests, if this is the route's thread and it has no turn. */
    void resume(Client client) {
        if (thread == Thread.currentThread() && ticket.get() == null) {
            await(client, queues.first());
            queues.insteadOfFirst(client).ifPresent(queue -> await(client, queue));
        }
    }

    /** The wait ends if the client is gone, because a thread of the container may then be waiting for the route. */
    private void await(Client client, FairQueue queue) {
        charge();
        end();
        FairQueue.Ticket next = queue.enter(Optional.of(client));
        if (next.awaitWhile(() -> !client.isGone())) {
            hold(next, FURTHER_LENGTH);
        } else {
            next.release();
        }
    }

    private void hold(FairQueue.Ticket admitted, Duration length) {
        checkedAt = System.nanoTime();
        expiresAt = checkedAt + length.toNanos();
        processorTimeAtBegin = chargedProcessorTime;
        ticket.set(admitted);
    }
}
