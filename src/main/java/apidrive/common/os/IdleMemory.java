package apidrive.common.os;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import com.sun.management.HotSpotDiagnosticMXBean;

/**
 * Returns free heap to the system when the process has become idle. At work, the heap keeps Java's usual reserve:
 * without it, the collector took a fifth of the processor time. Only for a JVM that runs nothing but API Drive.
 */
public final class IdleMemory implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration MAX_IDLE_WORK = INTERVAL.dividedBy(10);  // processor time
    /** Java adds its reserve again by itself, and a collection stops all requests for up to a second. */
    private static final int MIN_GROWTH_FACTOR = 2;
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String IDLE_FREE_PERCENT = "10";  // of the heap after the collection

    private Duration worked = Duration.ZERO;
    private long idleHeapBytes;

    /** Collects all garbage now, and shrinks the heap. */
    public static void release() {
        HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = java.getVMOption(MIN_FREE).getValue();
        String max = java.getVMOption(MAX_FREE).getValue();
        java.setVMOption(MIN_FREE, "0");  // first, because it must never exceed the other
        java.setVMOption(MAX_FREE, IDLE_FREE_PERCENT);
        System.gc();
        java.setVMOption(MAX_FREE, max);
        java.setVMOption(MIN_FREE, min);
    }

    @Override
    public String name() {
        return "idle-memory";
    }

    @Override
    public String description() {
        return "Returns free memory to the system when the server is idle.";
    }

    /** Releases memory if the process has been idle since the last step, and the heap has doubled since a release. */
    @Override
    public Duration step(Instant now) {
        Duration before = worked;
        worked = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        boolean isIdle = worked.minus(before).compareTo(MAX_IDLE_WORK) < 0;
        if (isIdle && Runtime.getRuntime().totalMemory() > MIN_GROWTH_FACTOR * idleHeapBytes) {
            release();
            idleHeapBytes = Runtime.getRuntime().totalMemory();
        }
        return INTERVAL;
    }
}
