package apidrive.common.os;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;

import com.sun.management.HotSpotDiagnosticMXBean;

/** Returns free memory to the system, because starting needs several times as much as running. */
public final class IdleMemory {
    private static final Duration IDLE_COLLECTION = Duration.ofMinutes(1);
    private static final int MIN_FREE_PERCENT = 10;  // of the heap after a collection
    private static final int MAX_FREE_PERCENT = 30;

    private IdleMemory() {
    }

    /** Releases free memory now, and later whenever the process is idle. */
    public static void release() throws IOException {
        HotSpotDiagnosticMXBean virtualMachine = ManagementFactory.newPlatformMXBeanProxy(
                ManagementFactory.getPlatformMBeanServer(), "com.sun.management:type=HotSpotDiagnostic",
                HotSpotDiagnosticMXBean.class);
        virtualMachine.setVMOption("G1PeriodicGCInterval", Long.toString(IDLE_COLLECTION.toMillis()));
        virtualMachine.setVMOption("MinHeapFreeRatio", Integer.toString(MIN_FREE_PERCENT));
        virtualMachine.setVMOption("MaxHeapFreeRatio", Integer.toString(MAX_FREE_PERCENT));
        System.gc();
    }
}
