package apidrive.cluster.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.config.NodeConfig;
import apidrive.common.wire.NodeId;

/** Estimates the room for files from the slots of the reachable nodes. */
public record NetworkCapacity(Membership membership, ClusterView view, ChunkService chunks,
        NodeConfig.Network settings) implements Supplier<Capacity> {
    @Override
    public Capacity get() {
        return forWrites(chunks.slots());
    }

    /**
     * Returns the capacity for deleting history when room is short. It counts all slots, so that adding a small node
     * deletes none. Empty while a node is unreachable, which may have the free slots.
     */
    public Optional<Capacity> ifComplete() {
        return isComplete() ? Optional.of(Capacity.of(nodes(chunks.slots()), settings.copies(), 1)) : Optional.empty();
    }

    /** Returns the slots of each reachable node, as reported a few seconds ago. */
    public static Map<NodeId, Slots> slotsByNode(Membership membership) {
        Map<NodeId, Slots> slots = new HashMap<>();
        membership.table().all().filter(Member::reachable).forEach(member -> {
            LoadReport load = member.id().equals(membership.id()) ? membership.loadReport()
                    : member.loadReport().orElse(LoadReport.NONE);
            slots.put(member.id(), new Slots(member.profile().slots(), load.slotsUsed()));
        });
        return slots;
    }

    /** While a node is unreachable, all slots count: the restart of a large one must not shrink the limits. */
    private Capacity forWrites(Slots own) {
        int quorum = isComplete() ? Math.min(settings.ack(), view.size()) : 1;
        return Capacity.of(nodes(own), settings.copies(), quorum);
    }

    private boolean isComplete() {
        return view.unreachable().isEmpty();
    }

    private Collection<Slots> nodes(Slots own) {
        Map<NodeId, Slots> slots = slotsByNode(membership);
        slots.put(membership.id(), own);  // more recent than the last report
        return slots.values();
    }
}
