package apidrive.app;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.status.Capacity;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;

/** Estimates the room for files: the slots of the reachable nodes, divided by the number of copies. */
record NetworkCapacity(Membership membership, ChunkService chunks, int copies) implements Supplier<Capacity> {
    @Override
    public Capacity get() {
        List<Slots> nodes = Stream.concat(Stream.of(chunks.slots()),
                membership.table().page(NodeId.LOWEST, MemberTable.MAX_PAGE).stream()
                        .filter(member -> member.reachable() && !member.id().equals(membership.id()))
                        .map(member -> new Slots(member.profile().slots(),
                                member.loadReport().orElse(LoadReport.NONE).slotsUsed())))
                .filter(slots -> slots.total() > 0).toList();
        double bytesPerSlot = (double) Chunk.MAX_BYTES / Math.max(1, Math.min(copies, nodes.size()));
        return new Capacity((long) (nodes.stream().mapToDouble(Slots::total).sum() * bytesPerSlot),
                (long) (nodes.stream().mapToDouble(Slots::free).sum() * bytesPerSlot));
    }
}
