package apidrive.app.launch;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;

/**
 * Chooses the options that make the memory of {@code serve} follow its work. By default, Java may take a quarter of
 * the machine, and fills most of that with garbage. The largest heap is only a limit, from which the gate computes its
 * places; what stays resident is the live objects and the young generation. Like {@link Main}, uses only the JDK.
 */
final class MainMemory {
    private static final long MAX_HEAP_MIB = 2 << 10;  // the gate then has places for an office of 200 people
    private static final long YOUNG_MIB_PER_PROCESSOR = 48;
    private static final long MAX_YOUNG_MIB = 256;
    private static final int YOUNG_DIVISOR = 3;  // of the heap
    /** The serial collector needs less processor time than G1, but fills its heap before it collects old objects. */
    private static final long MIN_G1_HEAP_MIB = 512;
    /** This heap never shrinks below its first size. */
    private static final List<String> SERIAL = List.of("-XX:+UseSerialGC", "-Xms32m", "-XX:-ShrinkHeapInSteps");
    /**
     * By default, G1 would answer the frequent collections of a small young generation with a larger heap. And in a
     * heap that fits its objects, it would mark the old ones all the time: a third of the work of a download.
     */
    private static final List<String> G1 = List.of("-XX:+UseG1GC", "-XX:GCTimeRatio=1", "-XX:MaxHeapFreeRatio=55",
            "-XX:-G1UseAdaptiveIHOP", "-XX:InitiatingHeapOccupancyPercent=70");
    private static final List<String> HEAP_LIMITS = List.of("MaxHeapSize", "MaxRAMPercentage");
    private static final List<String> TUNING = List.of("UseSerialGC", "UseParallelGC", "UseG1GC", "UseZGC",
            "UseShenandoahGC", "InitialHeapSize", "InitialRAMPercentage", "MinHeapSize", "NewSize", "MaxNewSize",
            "NewRatio", "SurvivorRatio", "GCTimeRatio", "MinHeapFreeRatio", "MaxHeapFreeRatio",
            "InitiatingHeapOccupancyPercent");
    /** The port of an agent would stay open in a restart. */
    private static final Pattern AGENT = Pattern.compile("-agent|-javaagent|-Xrun|-Dcom\\.sun\\.management");

    private MainMemory() {
    }

    /** Returns the options for a restart of this JVM; none if it has an agent. */
    static List<String> options() {
        Runtime java = Runtime.getRuntime();
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> AGENT.matcher(option).lookingAt())
                ? List.of() : options(MainMemory::isSet, java.maxMemory(), java.availableProcessors());
    }

    /**
     * Returns the options to add; none if the operator has tuned the collector, or after a restart.
     *
     * @param isSet whether the flag of the JVM with this name was set in any way
     */
    static List<String> options(Predicate<String> isSet, long maxHeapBytes, int processors) {
        if (TUNING.stream().anyMatch(isSet)) {
            return List.of();
        }
        List<String> options = new ArrayList<>();
        long heapMib = maxHeapBytes >> 20;
        if (heapMib > MAX_HEAP_MIB && HEAP_LIMITS.stream().noneMatch(isSet)) {
            heapMib = MAX_HEAP_MIB;
            options.add("-Xmx" + heapMib + "m");
        }
        options.addAll(heapMib < MIN_G1_HEAP_MIB ? SERIAL : G1);
        long youngMib = Math.min(processors * YOUNG_MIB_PER_PROCESSOR, MAX_YOUNG_MIB);
        options.add("-XX:MaxNewSize=" + Math.min(youngMib, heapMib / YOUNG_DIVISOR) + "m");
        options.add("-XX:SurvivorRatio=3");  // so that the bytes of running transfers stay young
        options.add("-XX:TrimNativeHeapInterval=30000");  // ms; returns what malloc has freed
        return List.copyOf(options);
    }

    private static boolean isSet(String flag) {
        try {
            VMOption.Origin origin =
                    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption(flag).getOrigin();
            return origin != VMOption.Origin.DEFAULT && origin != VMOption.Origin.ERGONOMIC;
        } catch (IllegalArgumentException _) {
            return false;  // this JVM has no such collector
        }
    }
}
