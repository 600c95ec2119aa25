package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * Slows down an owner whose small requests write many bytes of rows, as copies of folders do. Quotas count only the
 * rows that stay, but rows that are rolled back, replaced or deleted take room on disk until PostgreSQL vacuums them.
 * Each owner has a token bucket, and addresses also {@linkplain RowWriter share one}. Jobs, which have no
 * client, are not limited. Thread-safe.
 */
public final class WriteBudget {
    private static final long FREE_BYTES = 4 << 10;  // of each write, so that ordinary ones cost nothing
    private static final long BURST_BYTES = 64 << 20;  // five copies of a folder with 10,000 files
    private static final long NANOS_PER_BYTE = 1_000;  // 1 MB a second
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);  // clients give up after 30 s
    private static final Duration FREE_LOCK_TIME = Duration.ofMillis(100);  // of each change
    private static final Duration MAX_LOCK_TIME = Duration.ofMinutes(1);  // a longer one is a jump of the clock
    private static final int LOCK_TIME_FACTOR = 4;
    private static final int REFUSAL_FACTOR = 16;
    private static final long MAX_REFUSAL_BYTES = 8 << 20;  // after one refusal, the owner can still delete files
    private static final long TIMEOUT_BYTES = 12 << 20;  // one copy of a folder with 10,000 files
    private static final int SHARED_FACTOR = 4;  // a shared bucket is as large as those of four addresses
    /** For one write, so that one address does not empty a shared bucket with a huge copy. */
    private static final long MAX_SHARED_NANOS = BURST_BYTES * NANOS_PER_BYTE / 2;
    private static final int MAX_OWNERS = 10_000;
    private static final int MAX_WAITERS = 16;  // each holds a thread and its parsed request

    /** The {@link System#nanoTime} at which each bucket is full again. */
    private final Cache<String, Long> fullAt =
            Caffeine.newBuilder().maximumSize(MAX_OWNERS).executor(Runnable::run).build();
    private final FairQueue waiters = new FairQueue(MAX_WAITERS, 0);

    /** Counts the bytes of one write, also if it is rolled back. */
    public void add(RowWriter writer, long bytes) {
        if (bytes > FREE_BYTES) {
            long nanos = (bytes - FREE_BYTES) * NANOS_PER_BYTE;
            take(writer.own(), nanos);
            writer.shared().ifPresent(bucket -> take(bucket, Math.min(nanos / SHARED_FACTOR, MAX_SHARED_NANOS)));
        }
    }

    private void take(String bucket, long nanos) {
        long now = System.nanoTime();
        fullAt.asMap().compute(bucket, (same, before) -> (before == null || before - now < 0 ? now : before) + nanos);
    }

    /** Counts the bytes of a write several times more, so that an owner at its limit leaves few dead rows. */
    public void addRefusal(RowWriter writer, long bytes) {
        add(writer, Math.min(REFUSAL_FACTOR * bytes, MAX_REFUSAL_BYTES));
    }

    /** Counts a change that has timed out. It is unknown how many rows its last statement has written. */
    public void addTimeout(RowWriter writer) {
        add(writer, TIMEOUT_BYTES);
    }

    /** Counts a time for which all other writers had to wait, so that an owner gets a quarter of the time at most. */
    public void addLockTime(RowWriter writer, Duration held) {
        Duration counted = Collections.min(List.of(held, MAX_LOCK_TIME)).minus(FREE_LOCK_TIME);
        add(writer.alone(), LOCK_TIME_FACTOR * counted.toNanos() / NANOS_PER_BYTE);
    }

    /** Waits until the owner may write again; call it outside a transaction. Throws BUSY. */
    public void await(RowWriter writer) {
        Duration wait = requireShortWait(writer);
        if (wait.isZero()) {
            return;
        }
        FairQueue.Ticket place = waiters.enter("");
        if (!place.admitted().join()) {
            throw busy(wait);
        }
        try {
            Threads.sleep(wait);
        } finally {
            place.release();
        }
    }

    /**
     * Returns how long the owner must wait, and throws BUSY if that is over 20 seconds. A transaction calls it again
     * when it begins, because many requests can pass {@link #await} together.
     */
    public Duration requireShortWait(RowWriter writer) {
        Optional<Duration> wait = Stream.concat(Stream.of(writer.own()), writer.shared().stream())
                .map(fullAt::getIfPresent).filter(Objects::nonNull)
                .map(full -> Duration.ofNanos(full - System.nanoTime() - BURST_BYTES * NANOS_PER_BYTE))
                .filter(time -> !time.isNegative()).max(Comparator.naturalOrder());
        if (wait.filter(time -> time.compareTo(MAX_WAIT) > 0).isPresent()) {
            throw busy(wait.get());
        }
        return wait.orElse(Duration.ZERO);
    }

    private static RuntimeException busy(Duration wait) {
        Duration retry = Duration.ofSeconds(wait.toSeconds() + 1);
        return BUSY.because("there were many large changes, such as copies of folders; try again in "
                + retry.toSeconds() + " s", retry);
    }
}
