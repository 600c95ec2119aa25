package apidrive.api.dtfc;

import static apidrive.problem.Problem.RATE_LIMITED;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Limits how many requests of one address, or of one user, run at the same time. Thread-safe. */
final class ConcurrencyLimit {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final int most;
    private final Map<String, Integer> underWay = new ConcurrentHashMap<>();

    /** {@code most} is the limit; 0 for none. */
    ConcurrencyLimit(int most) {
        this.most = most;
    }

    /**
     * Begins a request of an address, as {@link apidrive.access.ClientAddresses} returns it, or of a user. {@link
     * #leave} must follow. Throws RATE_LIMITED.
     */
    void enter(String client) {
        if (underWay.merge(client, 1, Integer::sum) > most && most > 0) {
            leave(client);
            throw RATE_LIMITED.because("this client has " + most + " requests running already", RETRY);
        }
    }

    void leave(String client) {
        underWay.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
    }
}
