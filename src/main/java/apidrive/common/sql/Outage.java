package apidrive.common.sql;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a database outage. Logs it at most once a minute, because every request and job fails while it lasts. */
public final class Outage {
    /** How long clients should wait before they repeat a request. */
    public static final Duration RETRY = Duration.ofSeconds(5);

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
        boolean isUnavailable = SqlFailure.isUnavailable(thrown);
        long last = LAST.get();
        long now = System.nanoTime();
        if (isUnavailable && now - last >= PAUSE && LAST.compareAndSet(last, now)) {
            LOG.warn("The database cannot be used, and requests are answered 503: {}", thrown.getMessage());
        }
        return isUnavailable;
    }

    /** Returns OUTCOME_UNKNOWN for a request that may have changed something. Clients see {@code detail}. */
    public static ProblemException unknownOutcome(String detail, Throwable cause) {
        return Problem.OUTCOME_UNKNOWN.because(detail + "; check the result later, or repeat the request", RETRY,
                cause);
    }
}
