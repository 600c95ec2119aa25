package apidrive.http.connection;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import apidrive.common.batch.RateMeter;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Finds the addresses whose routes together take the processors from other clients, however short each route is. The
 * usage of an address is an exponential moving average, where 1 means all processors. Thread-safe.
 */
final class ProcessorUsage {
    /** It is low because PostgreSQL and other programs can leave the node only a part of the processors. */
    private static final double HEAVY_USAGE = 0.1;
    private static final Duration TIME_CONSTANT = Duration.ofSeconds(1);
    /** How long an address counts as active after one of its routes has begun. */
    private static final long ACTIVE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_ADDRESSES = 10_000;

    /** A route that began while its address was not heavy. {@code usage} is that of the address at that time. */
    private record Start(String address, double usage, long nanoTime) {
    }

    /** The last starts of two different addresses. */
    private record LastStarts(Start last, Start before) {
        Start otherThan(String address) {
            return last.address().equals(address) ? before : last;
        }
    }

    private final int processors;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isMachineBusy;
    /** In nanoseconds of processor time per second. */
    private final LoadingCache<String, RateMeter> byAddress = Caffeine.newBuilder().maximumSize(MAX_ADDRESSES)
            .executor(Runnable::run).build(address -> new RateMeter(TIME_CONSTANT));
    private final AtomicReference<LastStarts> starts;

    ProcessorUsage(int processors, LongSupplier nanoTime, BooleanSupplier isMachineBusy) {
        this.processors = processors;
        this.nanoTime = nanoTime;
        this.isMachineBusy = isMachineBusy;
        Start longAgo = new Start("", 0, nanoTime.getAsLong() - ACTIVE_NANOS);
        this.starts = new AtomicReference<>(new LastStarts(longAgo, longAgo));
    }

    static ProcessorUsage ofThisMachine() {
        return new ProcessorUsage(Runtime.getRuntime().availableProcessors(), System::nanoTime,
                new MachineLoad()::isBusy);
    }

    /** Notes that a route of this address begins. */
    void noteActive(String address) {
        if (!isHeavy(address)) {
            Start start = new Start(address, usage(address), nanoTime.getAsLong());
            starts.updateAndGet(known -> new LastStarts(start, known.otherThan(address)));
        }
    }

    void charge(String address, long processorNanos) {
        byAddress.get(address).add(processorNanos, this::now);
    }

    /** Whether this address should run few routes. On idle processors, that would only slow it down. */
    boolean mustYield(String address) {
        return isHeavy(address) && isMachineBusy.getAsBoolean();
    }

    /** Whether this address uses over a tenth of the processors, and twice as much as another that is active. */
    private boolean isHeavy(String address) {
        Start other = starts.get().otherThan(address);
        return nanoTime.getAsLong() - other.nanoTime() < ACTIVE_NANOS
                && usage(address) > Math.max(HEAVY_USAGE, 2 * other.usage());
    }

    private double usage(String address) {
        RateMeter meter = byAddress.getIfPresent(address);
        return meter == null ? 0 : meter.perSecond(now()) / 1e9 / processors;
    }

    /** Not the system's clock, which can jump. */
    private Instant now() {
        return Instant.EPOCH.plusNanos(nanoTime.getAsLong());
    }
}
