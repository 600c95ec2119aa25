package apidrive.sql;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that the database cannot be used, once a minute at most, because every request and every job fails then. */
public final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);
    private static final long PAUSE = TimeUnit.MINUTES.toNanos(1);
    private static final AtomicLong LAST = new AtomicLong(System.nanoTime() - PAUSE);

    private Outage() {
    }

    /**
     * Logs an outage ({@link SqlFailure#isUnavailable}). Returns false for any other failure, which the caller must
     * log.
     */
    public static boolean logIfOutage(Throwable thrown) {
        boolean isAway = SqlFailure.isUnavailable(thrown);
        long last = LAST.get();
        long now = System.nanoTime();
        if (isAway && now - last >= PAUSE && LAST.compareAndSet(last, now)) {
            LOG.warn("The database cannot be used, and requests are answered 503: {}", thrown.getMessage());
        }
        return isAway;
    }
}
