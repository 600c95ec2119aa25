package apidrive.cluster.status;

import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;

import apidrive.chunk.Slots;
import apidrive.common.wire.Chunk;

/** The total and free storage for files, in bytes. */
public record Capacity(long total, long free) {
    /** Estimates the room on these nodes, if each chunk gets {@code copies}, and a write needs {@code ack} of them. */
    public static Capacity of(Collection<Slots> nodes, int copies, int ack) {
        List<Slots> storing = nodes.stream().filter(node -> node.total() > 0).toList();
        int made = Math.min(copies, storing.size());
        int required = Math.min(ack, made);
        return storing.isEmpty() ? new Capacity(0, 0) : new Capacity(
                bytes(storing.stream().mapToDouble(Slots::total), made, required),
                bytes(storing.stream().mapToDouble(Slots::free), made, required));
    }

    /**
     * A node holds at most one copy of a chunk. So however large the largest {@code required - 1} nodes are, writes
     * stop when the other nodes are full.
     */
    private static long bytes(DoubleStream slots, int copies, int required) {
        double[] ascending = slots.sorted().toArray();
        int largest = required - 1;
        DoubleSummaryStatistics others = Arrays.stream(ascending, 0, ascending.length - largest).summaryStatistics();
        double untilOthersAreFull = Math.max(others.getMax(), others.getSum() / (copies - largest));
        return (long) (Math.min(Arrays.stream(ascending).sum() / copies, untilOthersAreFull) * Chunk.MAX_BYTES);
    }
}
