package apidrive.api.files;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;

/**
 * The places for requests that wait for changes. They are held for long, so three addresses could keep all shared
 * ones. An address that gets none of these can have one place of a reserve. Thread-safe.
 */
final class WaitingPlaces {
    static final Duration RETRY = Duration.ofSeconds(5);
    private static final int RESERVE_DIVISOR = 2;

    private final List<FairQueue> queues;

    /** The reserve has half as many places as {@code shared}. */
    WaitingPlaces(int shared) {
        this.queues = List.of(new FairQueue(shared, 0), new FairQueue(shared / RESERVE_DIVISOR, 1, 0));
    }

    /** Returns a place at once, which the caller must release. Throws BUSY. */
    FairQueue.Ticket acquire(Optional<Client> client) {
        for (FairQueue queue : queues) {
            FairQueue.Ticket ticket = queue.enter(client);
            if (ticket.admitted().join()) {
                return ticket;
            }
        }
        throw BUSY.because("too many requests wait for changes; ask again later, or without the parameter wait",
                RETRY);
    }
}
