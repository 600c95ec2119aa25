package apidrive.api.admin;

import java.util.function.Supplier;

/**
 * Caches the result of a query that gets slower as the database grows. The result is reused for 100 times the query's
 * duration, so the query runs at most 1 % of the time. Thread-safe.
 */
final class CachedQuery<T> {
    private static final int REUSE_FACTOR = 100;

    private final Supplier<T> query;
    private T result;
    private long validUntil;  // System.nanoTime

    CachedQuery(Supplier<T> query) {
        this.query = query;
    }

    synchronized T result() {
        long begun = System.nanoTime();
        if (result == null || begun - validUntil >= 0) {
            result = query.get();
            long ended = System.nanoTime();
            validUntil = ended + REUSE_FACTOR * (ended - begun);
        }
        return result;
    }
}
