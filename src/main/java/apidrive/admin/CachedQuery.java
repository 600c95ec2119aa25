package apidrive.admin;

import java.util.function.Supplier;

/**
 * A query whose duration grows with the database. Its result is used again for 100 times as long as the query took, so
 * the query runs at most 1 % of the time, however often pages ask. Thread-safe.
 */
final class CachedQuery<T> {
    private static final int TIMES = 100;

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
            validUntil = ended + TIMES * (ended - begun);
        }
        return result;
    }
}
