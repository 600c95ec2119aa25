package apidrive.http.connection;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.base.Suppliers;
import com.google.common.collect.Range;
import com.sun.management.OperatingSystemMXBean;

/**
 * Finds the addresses whose routes together take the processors from other clients, however short each route is. The
 * usage of an address is an exponential moving average, where 1 means all processors. Thread-safe.
 */
final class ProcessorUsage {
    /** It is low because PostgreSQL and other programs can leave the node only a part of the processors. */
    private static final double HEAVY_USAGE = 0.1;
    private static final double BUSY_LOAD = 0.75;
    private static final Duration LOAD_INTERVAL = Duration.ofMillis(200);
    private static final double TIME_CONSTANT_NANOS = Duration.ofSeconds(1).toNanos();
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
    private final BooleanSupplier isMachineBusy;
    private final Cache<String, Usage> byAddress =
            Caffeine.newBuilder().maximumSize(MAX_ADDRESSES).executor(Runnable::run).build();
    /** The last two addresses that began a route while they were not heavy. */
    private volatile Usage lastActive;
    private volatile Usage activeBefore;

    ProcessorUsage(int processors, LongSupplier nanoTime, BooleanSupplier isMachineBusy) {
        this.processors = processors;
        this.nanoTime = nanoTime;
        this.isMachineBusy = isMachineBusy;
        this.lastActive = new Usage("", 0, nanoTime.getAsLong() - ACTIVE_NANOS);
        this.activeBefore = lastActive;
    }

    /** In a container, the load is that of the container. An unknown load counts as busy. */
    static ProcessorUsage ofThisMachine() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        Supplier<Double> load = Suppliers.memoizeWithExpiration(system::getCpuLoad, LOAD_INTERVAL);
        return new ProcessorUsage(system.getAvailableProcessors(), System::nanoTime,
                () -> !Range.closed(0.0, BUSY_LOAD).contains(load.get()));
    }

    /** Notes that a route of this address begins. */
    synchronized void noteActive(String address) {
        if (!isHeavy(address)) {
            long now = nanoTime.getAsLong();
            if (!lastActive.address().equals(address)) {
                activeBefore = lastActive;
            }
            lastActive = new Usage(address, usage(address, now), now);
        }
    }

    void charge(String address, long processorNanos) {
        Usage added = new Usage(address, processorNanos / TIME_CONSTANT_NANOS / processors, nanoTime.getAsLong());
        byAddress.asMap().merge(address, added, (before, more) ->
                new Usage(address, before.at(more.measuredAt()) + more.average(), more.measuredAt()));
    }

    /** Whether this address should run few routes. On idle processors, that would only slow it down. */
    boolean mustYield(String address) {
        return isHeavy(address) && isMachineBusy.getAsBoolean();
    }

    /** Whether this address uses over a tenth of the processors, and twice as much as another that is active. */
    private boolean isHeavy(String address) {
        Usage last = lastActive;
        Usage other = last.address().equals(address) ? activeBefore : last;
        long now = nanoTime.getAsLong();
        return now - other.measuredAt() < ACTIVE_NANOS
                && usage(address, now) > Math.max(HEAVY_USAGE, 2 * other.average());
    }

    private double usage(String address, long now) {
        Usage usage = byAddress.getIfPresent(address);
        return usage == null ? 0 : usage.at(now);
    }
}
