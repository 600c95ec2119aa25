package apidrive.api.admin;

import java.util.function.Supplier;

/**
 * Caches the result of a query that gets slower as the database grows. The result is reused for 100 times the
 * shorter of the last two durations, so the query runs about 1 % of the time. Thread-safe.
 */
public final class CachedQuery<T> {
    private static final int REUSE_FACTOR = 100;

    private final Supplier<T> query;
    private T result;
    private long lastNanos;
    private long validUntil;  // System.nanoTime

    public CachedQuery(Supplier<T> query) {
        this.query = query;
    }

    public synchronized T result() {
        long begun = System.nanoTime();
        if (result == null || begun - validUntil >= 0) {
            result = query.get();
            long ended = System.nanoTime();
            validUntil = ended + REUSE_FACTOR * Math.min(ended - begun, lastNanos);  // one stall must not freeze it
            lastNanos = ended - begun;
        }
        return result;
    }
}
