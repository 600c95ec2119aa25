package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.RATE_LIMITED;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Limits how many requests of one address, or of one user, run at the same time. Thread-safe. */
final class ConcurrencyLimit {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final int limit;
    private final Map<String, Integer> inFlight = new ConcurrentHashMap<>();

    /** A {@code limit} of 0 means unlimited. */
    ConcurrencyLimit(int limit) {
        this.limit = limit;
    }

    /**
     * Counts a running request; the caller must then call {@link #leave}. {@code client} is a user, or an address from
     * {@link apidrive.http.limit.ClientAddresses}. Throws RATE_LIMITED.
     */
    void enter(String client) {
        if (inFlight.merge(client, 1, Integer::sum) > limit && limit > 0) {
            leave(client);
            throw RATE_LIMITED.because("this client has " + limit + " requests running already", RETRY);
        }
    }

    void leave(String client) {
        inFlight.computeIfPresent(client, (key, count) -> count == 1 ? null : count - 1);
    }
}
