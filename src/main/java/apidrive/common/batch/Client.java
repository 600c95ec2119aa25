package apidrive.common.batch;

import java.time.Duration;
import java.util.Optional;

import apidrive.common.problem.ProblemException;

/** The client of a request, as far as a limit on concurrent transfers must know it. Thread-safe. */
public interface Client {
    /** The client of the request that this thread serves; not set on threads that never wait for a client. */
    ThreadLocal<Client> CURRENT = new ThreadLocal<>();

    static Optional<Client> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    String address();

    /** How long the request may wait in a queue. */
    Duration maxWait();

    /** How far the client is behind the minimum data rate; zero exactly if the node is not waiting for it now. */
    Duration lag();

    /** Whether the transfer was cancelled, or the connection is known to be closed. */
    boolean isGone();

    /** Ends the transfer. The client gets {@code reason}, or loses its connection if the answer has begun. */
    void cancel(ProblemException reason);
}
