package apidrive.cluster.replication.replica;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.common.placement.Placement;
import apidrive.common.wire.NodeId;

/**
 * The network as the table of members shows it. Values that depend on all members are computed again only when the
 * table changes.
 */
public final class MemberClusterView implements ClusterView {
    /** Values computed from one revision of the table, plus a cache of URL lookups. */
    private record View(long version, long revision, long createdNanos, Placement placement, Set<NodeId> reachable,
            Set<NodeId> unreachable, Map<Long, List<NodeId>> byDirectory, int size, Map<NodeId, Optional<URI>> urls) {
        private View(long version, long revision, Placement placement, Set<NodeId> reachable, Set<NodeId> unreachable,
                Map<Long, List<NodeId>> byDirectory, int size) {
            this(version, revision, System.nanoTime(), placement, reachable, unreachable, byDirectory, size,
                    new ConcurrentHashMap<>());
        }

        /**
         * Whether the view can still be used. In a large network, where the table changes constantly, a view may be up
         * to a second out of date.
         */
        private boolean isFresh(long currentRevision) {
            if (revision == currentRevision) {
                return true;
            }
            return reachable.size() > LARGE_NETWORK && System.nanoTime() - createdNanos < MAX_STALE_NANOS;
        }
    }

    /** Within this time, the other servers learn of a failure and count their chunks. */
    private static final Duration COUNT_DELAY = Duration.ofSeconds(10);
    private static final int LARGE_NETWORK = 4_096;
    private static final long MAX_STALE_NANOS = 1_000_000_000;

    private final NodeId self;
    private final MemberTable members;
    private final int partitionBits;
    private final boolean isClosed;
    private final Supplier<AnnouncedState> declared;
    private final BooleanSupplier isReplaced;
    private volatile View view = new View(-1, -1, Placement.of(0, List.of()), Set.of(), Set.of(), Map.of(), 1);

    /** {@code declared} returns this node's own state. */
    public MemberClusterView(NodeId self, MemberTable members, int partitionBits, boolean isClosed,
            Supplier<AnnouncedState> declared, BooleanSupplier isReplaced) {
        this.self = self;
        this.members = members;
        this.partitionBits = partitionBits;
        this.isClosed = isClosed;
        this.declared = declared;
        this.isReplaced = isReplaced;
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public Placement placement() {
        return view().placement();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return node.equals(self) || view().reachable().contains(node);
    }

    @Override
    public Collection<NodeId> reachable() {
        return view().reachable();
    }

    @Override
    public Collection<NodeId> unreachable() {
        return view().unreachable();
    }

    @Override
    public Optional<NodeId> directoryOf(NodeId node) {
        return members.find(node).flatMap(member -> member.profile().directory());
    }

    @Override
    public List<NodeId> servingPin(UUID pin) {
        return view().byDirectory().getOrDefault(pin.getMostSignificantBits(), List.of());
    }

    @Override
    public int size() {
        return view().size();
    }

    @Override
    public Optional<URI> url(NodeId node) {
        return view().urls().computeIfAbsent(node, known -> members.find(known).map(member -> member.profile().url()));
    }

    @Override
    public double load(NodeId node) {
        return members.find(node).flatMap(Member::loadReport).map(report -> (double) report.load()).orElse(0.0);
    }

    @Override
    public boolean acceptsChunks() {
        return declared.get() == AnnouncedState.ACTIVE;
    }

    @Override
    public boolean isDraining() {
        return declared.get() == AnnouncedState.DRAINING;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public boolean isReplaced() {
        return isReplaced.getAsBoolean();
    }

    /** Returns the time until the next dead server is replaced; empty if none is awaiting replacement. */
    public Optional<Duration> untilRepair() {
        return members.untilReplaced();
    }

    /** Returns the number of under-replicated chunks reported by the other reachable servers. */
    public double lackingElsewhere() {
        return members.lacking();
    }

    /**
     * Whether {@link #lackingElsewhere} includes the counts of all servers since the last failure; until then it is
     * too low.
     */
    public boolean isCounted() {
        return members.allReportedSinceDeath(COUNT_DELAY);
    }

    private View view() {
        View seen = view;
        return seen.isFresh(members.revision()) ? seen : refresh();
    }

    private synchronized View refresh() {
        long revision = members.revision();  // read first, so that a change during this method makes the view stale
        long version = members.version();
        if (view.isFresh(revision)) {
            return view;
        }
        List<Placement.Server> servers = new ArrayList<>();
        Set<NodeId> reachable = new HashSet<>();
        Set<NodeId> unreachable = new HashSet<>();
        Map<Long, List<NodeId>> byDirectory = new HashMap<>();
        int counted = 0;
        for (Member member : (Iterable<Member>) members.all()::iterator) {
            if (member.placed()) {
                servers.add(new Placement.Server(member.id(), member.profile().zone(), member.profile().weight()));
            }
            if (member.reachable() && !member.id().equals(self)) {
                reachable.add(member.id());
                member.profile().directory().ifPresent(directory -> byDirectory
                        .computeIfAbsent(directory.high(), _ -> new ArrayList<>(1)).add(member.id()));
            }
            if (member.observed() == ObservedState.DEAD && member.profile().declared() != AnnouncedState.LEFT) {
                unreachable.add(member.id());
            }
            counted += member.profile().offersRoom() ? 1 : 0;
        }
        byDirectory.replaceAll((directory, nodes) -> List.copyOf(nodes));
        view = new View(version, revision,
                view.version() == version ? view.placement() : Placement.of(partitionBits, servers),
                Set.copyOf(reachable), Set.copyOf(unreachable), byDirectory, Math.max(1, counted));
        return view;
    }
}
