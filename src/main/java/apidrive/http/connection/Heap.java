package apidrive.http.connection;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;

/** Tells whether the objects that are in use nearly fill the Java heap. Thread-safe. */
final class Heap {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory();
    /** What requests may need until they have been cancelled. Of a large heap, caches may take all the rest. */
    private static final long RESERVE_BYTES = Math.min(MAX_BYTES * 3 / 10, 384 << 20);
    private static final List<MemoryPoolMXBean> POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP).toList();

    private Heap() {
    }

    /**
     * Only a full collection tells garbage from objects in use. This runs one if a third of the reserve seems to be
     * taken, so it does not repeat until that much new garbage has grown old.
     */
    static boolean isNearlyFull() {
        if (freeBytes() > RESERVE_BYTES * 2 / 3) {
            return false;
        }
        System.gc();
        return freeBytes() < RESERVE_BYTES;
    }

    /**
     * Of the pools for young objects, which have no usage threshold, only what survived a collection counts. But the
     * serial and the parallel collector keep any objects there once the pool for old ones is full.
     */
    private static long freeBytes() {
        boolean isOldFull = POOLS.stream().filter(MemoryPoolMXBean::isUsageThresholdSupported)
                .map(MemoryPoolMXBean::getUsage).anyMatch(old -> old.getUsed() > old.getMax() * 9 / 10);
        return MAX_BYTES - POOLS.stream()
                .map(pool -> isOldFull || pool.isUsageThresholdSupported() ? pool.getUsage()
                        : pool.getCollectionUsage())
                .filter(Objects::nonNull).mapToLong(MemoryUsage::getUsed).sum();
    }
}
