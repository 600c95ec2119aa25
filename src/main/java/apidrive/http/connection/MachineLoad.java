package apidrive.http.connection;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import com.google.common.collect.Range;
import com.sun.management.OperatingSystemMXBean;

/** The load of the processors; in a container, that of the container. Thread-safe. */
final class MachineLoad {
    private static final Range<Double> NOT_BUSY = Range.closed(0.0, 0.75);
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();

    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final AtomicLong dueAt = new AtomicLong(System.nanoTime());
    private volatile boolean isBusy;

    /** An unknown load counts as busy. While one thread reads the load, the others get the last result. */
    boolean isBusy() {
        long due = dueAt.get();
        long now = System.nanoTime();
        if (now - due >= 0 && dueAt.compareAndSet(due, now + INTERVAL_NANOS)) {
            isBusy = !NOT_BUSY.contains(system.getCpuLoad());
        }
        return isBusy;
    }
}
