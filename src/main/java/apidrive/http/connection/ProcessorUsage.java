package apidrive.http.connection;

import java.time.Duration;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * Finds the addresses whose routes together take the processors from other clients, however short each route is. The
 * usage of an address is an exponential moving average, where 1 means all processors. Thread-safe.
 */
final class ProcessorUsage {
    /** It is low because PostgreSQL and other programs can leave the node only a part of the processors. */
    private static final double HEAVY_USAGE = 0.1;
    private static final double TIME_CONSTANT_NANOS = Duration.ofSeconds(3).toNanos();
    /** How long an address counts as active after one of its routes has begun. */
    private static final long ACTIVE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_ADDRESSES = 10_000;

    private record Usage(String address, double average, long measuredAt) {
        double at(long now) {
            return average * Math.exp((measuredAt - now) / TIME_CONSTANT_NANOS);
        }
    }

    private final int processors;
    private final LongSupplier nanoTime;
    private final Cache<String, Usage> byAddress =
            Caffeine.newBuilder().maximumSize(MAX_ADDRESSES).executor(Runnable::run).build();
    /** The last address that began a route without having to yield. */
    private volatile Usage lastActive;

    ProcessorUsage(int processors, LongSupplier nanoTime) {
        this.processors = processors;
        this.nanoTime = nanoTime;
        this.lastActive = new Usage("", 0, nanoTime.getAsLong() - ACTIVE_NANOS);
    }

    /** Notes that a route of this address begins. */
    synchronized void noteActive(String address) {
        if (!mustYield(address)) {
            long now = nanoTime.getAsLong();
            lastActive = new Usage(address, usage(address, now), now);
        }
    }

    void charge(String address, long processorNanos) {
        Usage added = new Usage(address, processorNanos / TIME_CONSTANT_NANOS / processors, nanoTime.getAsLong());
        byAddress.asMap().merge(address, added, (before, more) ->
                new Usage(address, before.at(more.measuredAt()) + more.average(), more.measuredAt()));
    }

    /** Whether this address uses over a tenth of the processors, and twice as much as another that is active. */
    boolean mustYield(String address) {
        Usage other = lastActive;
        long now = nanoTime.getAsLong();
        return now - other.measuredAt() < ACTIVE_NANOS && !other.address().equals(address)
                && usage(address, now) > Math.max(HEAVY_USAGE, 2 * other.average());
    }

    private double usage(String address, long now) {
        Usage usage = byAddress.getIfPresent(address);
        return usage == null ? 0 : usage.at(now);
    }
}
