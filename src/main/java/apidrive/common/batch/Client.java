package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;

/** The client of a request, as far as a {@link FairQueue} must know it. Thread-safe. */
public interface Client {
    /** The client of the request that this thread serves; not set for jobs and authenticated peers. */
    ThreadLocal<Client> CURRENT = new ThreadLocal<>();
    ThreadLocal<Wait> WAIT = ThreadLocal.withInitial(() -> Wait.LIMITED);

    /** How long a thread waits for a connection to the directory. */
    enum Wait { LIMITED, UNLIMITED }

    static Optional<Client> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Returns the {@link #address} of this thread's client; empty text for jobs and peers. */
    static String currentAddress() {
        return current().map(Client::address).orElse("");
    }

    /** Returns {@code work} for a thread of a pool, where it counts against the client of this thread. */
    static <T> Supplier<T> forCurrent(Supplier<T> work) {
        Optional<Client> client = current();
        return () -> callAs(client, work);
    }

    /**
     * Runs work outside the shares of this thread's client. It is for work under a lock of the whole node, which a
     * client could otherwise hold for minutes by using up its own share of the connections.
     */
    static <T> T callOutsideShares(Supplier<T> work) {
        return callAs(Optional.empty(), work);
    }

    /** Runs work that counts against this client, on any thread. */
    static <T> T callAs(Optional<Client> client, Supplier<T> work) {
        Client before = CURRENT.get();
        CURRENT.set(client.orElse(null));
        try {
            return work.get();
        } finally {
            CURRENT.set(before);
        }
    }

    /**
     * Throws BUSY if the node has cancelled this thread's request, except in {@link #runWithoutTimeout}. Call it in
     * long work that neither reads from the client nor writes to it.
     */
    static void requireNotCancelled() {
        if (current().filter(Client::isCancelled).isPresent() && WAIT.get() != Wait.UNLIMITED) {
            throw BUSY.because("the request was cancelled while others were waiting", Duration.ofSeconds(5));
        }
    }

    /**
     * Lets this thread's request {@linkplain #shareProcessors wait for its turn}, and throws BUSY if its client is
     * gone. Call it in long loops that may end halfway, and never while cleaning up or holding locks.
     */
    static void yieldOrStop() {
        current().ifPresent(Client::shareProcessors);
        if (current().filter(Client::isGone).isPresent()) {
            throw BUSY.because("the request was cancelled");
        }
    }

    /** Frees the rest of this thread's request from the shares of a client. A peer acts for many clients. */
    static void exemptCurrent() {
        current().ifPresent(Client::endTurn);
        CURRENT.remove();
    }

    /**
     * Runs a step that must not fail with BUSY, such as counting or freeing stored bytes. It waits for a connection
     * without a time limit, but within its client's share: the client could make it wait for a lock.
     */
    static void runWithoutTimeout(Runnable step) {
        callWith(Wait.UNLIMITED, () -> {
            step.run();
            return null;
        });
    }

    /** Runs a step that waits for its connections in this way. */
    static <T> T callWith(Wait wait, Supplier<T> step) {
        Wait before = WAIT.get();
        WAIT.set(wait);
        try {
            return step.get();
        } finally {
            WAIT.set(before);
        }
    }

    /**
     * Names the principal of this thread's request, after it was authenticated. Clients must not be able to create
     * principals: all credentials of an account are one, and all its links another. Does nothing outside a request.
     */
    static void setPrincipal(String name) {
        current().ifPresent(client -> client.queueState().setPrincipal(name));
    }

    /** Makes an owner the principal, unless it is a stranger. */
    static void setPrincipal(Owner owner) {
        if (!owner.isStranger()) {
            setPrincipal(owner.id());
        }
    }

    /** The address; for IPv6 its /56 network. */
    String address();

    /**
     * Tells apart the clients at one address; empty text if the request has no credential. It is not verified, so a
     * client that invents credentials gets more of its own address's share, and never more than that.
     */
    String credential();

    /**
     * Lets the client's next request start, if this one was among the few that the node runs for it at a time. Call
     * this before a wait that may be long. Does nothing if the turn has ended already.
     */
    void endTurn();

    /** Makes a request wait behind the client's others if they compute much. Call it in long loops, without locks. */
    default void shareProcessors() {
    }

    /** Notes that the request holds a permit until it ends, which limits the memory of such requests. */
    void notePermit();

    QueueState queueState();

    /** How long the request may wait in a queue. */
    Duration maxWait();

    /** How far the client is behind the minimum data rate; zero exactly if the node is not waiting for it now. */
    Duration lag();

    /** Whether {@link #cancel} was called. */
    boolean isCancelled();

    /** Whether the transfer was cancelled, or the connection is known to be closed. */
    boolean isGone();

    /** Whether the node needs the memory of this request now. Only true for requests that read. */
    default boolean mustStop() {
        return false;
    }

    /** Ends the transfer. The client gets {@code reason}, or loses its connection if the answer has begun. */
    void cancel(ProblemException reason);
}
