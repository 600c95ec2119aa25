package apidrive.app.jetty;

import apidrive.common.batch.FairQueue;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * The turns in which one connection reads its requests. A turn covers all work before the node's own queues: to
 * decrypt and parse a header, to find its route, and to buffer the start of its body. An address has only a few turns
 * at a time, so expensive headers delay their sender, whatever makes them expensive. Thread-safe.
 *
 * <p>Jetty reads two kinds of requests without a turn: one that arrives with the end of a TLS handshake, and one that
 * is pipelined behind a route on its own thread; see {@link #endOfTurn}.
 */
final class ParserTurns {
    /** For each address. A turn never waits for I/O, so these can use all processors. */
    private static final int PLACES = 2 * Runtime.getRuntime().availableProcessors();

    private final FairQueue queue;
    private final String address;
    /** The ticket of the latest turn, until a request has taken it. */
    private final AtomicReference<FairQueue.Ticket> unused = new AtomicReference<>();

    ParserTurns(FairQueue queue, String address) {
        this.queue = queue;
        this.address = address;
    }

    /** Returns a queue for all connections of a server. {@link ConnectionMemory} limits those that wait. */
    static FairQueue newQueue() {
        return FairQueue.perAddress(PLACES);
    }

    /** Runs {@code read} in a turn: now if one is free, and otherwise later on one of the {@code threads}. */
    void run(Runnable read, Executor threads) {
        FairQueue.Ticket ticket = queue.enter(address);
        unused.set(ticket);
        Runnable turn = () -> {
            try {
                read.run();
            } finally {
                ticket.release();
            }
        };
        if (ticket.admitted().isDone()) {
            turn.run();
        } else {
            ticket.admitted().thenRunAsync(turn, threads);
        }
    }

    /**
     * Returns the value of {@code SlowClientFilter.END_PARSING} for the request that was just parsed. If its route
     * ends on Jetty's thread, Jetty reads the next request without a turn. The route of that request must move to
     * another thread, or a client could pipeline requests for ever.
     */
    BooleanSupplier endOfTurn() {
        Optional<FairQueue.Ticket> ticket = Optional.ofNullable(unused.getAndSet(null));
        return () -> {
            ticket.ifPresent(FairQueue.Ticket::release);
            return ticket.isPresent();
        };
    }

    /** Leaves the queue, which would otherwise keep a closed connection in memory. */
    void close() {
        Optional.ofNullable(unused.get()).ifPresent(FairQueue.Ticket::release);
    }
}
