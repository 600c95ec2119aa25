package apidrive.common.os;

import java.lang.management.ManagementFactory;

import com.sun.management.OperatingSystemMXBean;

/** The memory of this machine or container. */
public final class MachineMemory {
    private static final long BESIDE_HEAP_MIB = 1 << 10;  // Java's threads and compiled code, and the parser processes

    private MachineMemory() {
    }

    /** Returns the MiB that are left beside the most that a node may need; negative on a small machine. */
    public static long spareMib() {
        long total = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return ((total - Runtime.getRuntime().maxMemory()) >> 20) - BESIDE_HEAP_MIB;
    }
}
