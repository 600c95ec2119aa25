package apidrive.app;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.status.Capacity;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;

/** Estimates the room for files: the slots of the reachable nodes, divided by the number of copies. */
record NetworkCapacity(Membership membership, ChunkService chunks, int copies) implements Supplier<Capacity> {
    @Override
    public Capacity get() {
        Map<NodeId, Slots> slots = slotsByNode(membership);
        slots.put(membership.id(), chunks.slots());  // more recent than the last report
        List<Slots> nodes = slots.values().stream().filter(node -> node.total() > 0).toList();
        double bytesPerSlot = (double) Chunk.MAX_BYTES / Math.max(1, Math.min(copies, nodes.size()));
        return new Capacity((long) (nodes.stream().mapToDouble(Slots::total).sum() * bytesPerSlot),
                (long) (nodes.stream().mapToDouble(Slots::free).sum() * bytesPerSlot));
    }

    /** Returns the capacity; empty while a node is unreachable, because that one may have the free slots. */
    Optional<Capacity> ifComplete() {
        boolean isComplete = members(membership)
                .allMatch(member -> member.reachable() || member.profile().declared() == AnnouncedState.LEFT);
        return isComplete ? Optional.of(get()) : Optional.empty();
    }

    /** Returns the slots of each reachable node, as reported a few seconds ago. */
    static Map<NodeId, Slots> slotsByNode(Membership membership) {
        Map<NodeId, Slots> slots = new HashMap<>();
        members(membership).filter(Member::reachable).forEach(member -> {
            LoadReport load = member.id().equals(membership.id()) ? membership.loadReport()
                    : member.loadReport().orElse(LoadReport.NONE);
            slots.put(member.id(), new Slots(member.profile().slots(), load.slotsUsed()));
        });
        return slots;
    }

    private static Stream<Member> members(Membership membership) {
        return Stream.iterate(membership.table().page(NodeId.LOWEST, MemberTable.MAX_PAGE), page -> !page.isEmpty(),
                page -> membership.table().page(page.get(page.size() - 1).id(), MemberTable.MAX_PAGE))
                .flatMap(List::stream);
    }
}
