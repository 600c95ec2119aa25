package apidrive.app.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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
    private static final List<String> SERIAL = List.of("-XX:+UseSerialGC", "-Xms64m", "-XX:-ShrinkHeapInSteps");
    /** By default, G1 would answer the frequent collections of a small young generation with a larger heap. */
    private static final List<String> G1 = List.of("-XX:+UseG1GC", "-XX:GCTimeRatio=1", "-XX:MaxHeapFreeRatio=55");
    private static final Pattern HEAP_LIMIT = Pattern.compile("-Xmx|-XX:(MaxHeapSize|MaxRAMPercentage)=");
    /** A collector or its sizes; or an agent, whose port would stay open in a restart. */
    private static final Pattern TUNING = Pattern.compile("-Xm[ns]|-XX:([+-]Use\\w+GC|\\w*New\\w*=|\\w*Ratio="
            + "|Initial(Heap|RAM)|MinHeapSize)|-agent|-javaagent|-Xrun|-Dcom\\.sun\\.management");

    private MainMemory() {
    }

    /** Returns the options to add to those {@code given}; none if the operator has tuned Java, or after a restart. */
    static List<String> options(List<String> given, long maxHeapBytes, int processors) {
        if (has(given, TUNING)) {
            return List.of();
        }
        List<String> options = new ArrayList<>();
        long heapMib = maxHeapBytes >> 20;
        if (heapMib > MAX_HEAP_MIB && !has(given, HEAP_LIMIT)) {
            heapMib = MAX_HEAP_MIB;
            options.add("-Xmx" + heapMib + "m");
        }
        options.addAll(heapMib < MIN_G1_HEAP_MIB ? SERIAL : G1);
        long youngMib = Math.min(processors * YOUNG_MIB_PER_PROCESSOR, MAX_YOUNG_MIB);
        options.add("-XX:MaxNewSize=" + Math.min(youngMib, heapMib / YOUNG_DIVISOR) + "m");
        options.add("-XX:SurvivorRatio=3");  // so that the bytes of running transfers stay young
        options.add("-XX:TrimNativeHeapInterval=30000");  // ms; returns what malloc has freed
        return options;
    }

    private static boolean has(List<String> options, Pattern start) {
        return options.stream().anyMatch(option -> start.matcher(option).lookingAt());
    }
}
