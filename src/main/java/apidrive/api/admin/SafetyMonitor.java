package apidrive.api.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.cluster.failover.DirectoryGroup;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.config.NodeConfig;
import apidrive.common.wire.NodeId;
import apidrive.directory.connection.DirectoryConnection;
import apidrive.directory.connection.DirectoryCopies;

/** Collects what this node has in memory about the copies of names and chunks. Never waits. Thread-safe. */
public final class SafetyMonitor {
    private final DirectoryConnection directory;
    private final DirectoryGroup group;
    private final ClusterView cluster;
    private final MemberTable members;
    private final NodeConfig.Network config;
    private final BooleanSupplier lacksCopies;

    /** {@code lacksCopies} says whether some chunks lack copies, or are yet to be counted. */
    public SafetyMonitor(DirectoryConnection directory, DirectoryGroup group, ClusterView cluster, MemberTable members,
            NodeConfig.Network config, BooleanSupplier lacksCopies) {
        this.directory = directory;
        this.group = group;
        this.cluster = cluster;
        this.members = members;
        this.config = config;
        this.lacksCopies = lacksCopies;
    }

    /** Empty unless the directory is embedded, and has had a second full node. */
    public Optional<GroupStatus> group() {
        Map<String, Long> lags = directory.copies().map(DirectoryCopies::lags).orElse(Map.of());
        return group.view().map(view -> new GroupStatus(view, lags, this::isAlive));
    }

    /** Returns how many machines may fail now without a loss and without an operator: 0 or 1. */
    public int mayFail() {
        return tolerance(group(), List.of()).mayFail();
    }

    Optional<String> localProblem() {
        return group.localProblem();
    }

    FaultTolerance tolerance(Optional<GroupStatus> status, List<String> hosts) {
        List<NodeId> alive = Stream.concat(Stream.of(cluster.self()), cluster.reachable().stream()).distinct()
                .filter(this::isAlive).toList();
        Optional<NodeId> served = cluster.directoryOf(cluster.self());
        int fullNodes = (int) alive.stream().map(cluster::directoryOf).filter(served::equals).count();
        int withRoom = (int) alive.stream().filter(cluster.placement()::contains).count();
        return new FaultTolerance(directory.copies(), status, hosts, new FaultTolerance.Network(config.isOpen(),
                members.reachable(), fullNodes, withRoom, Math.min(config.ack(), config.copies()),
                lacksCopies.getAsBoolean()));
    }

    private boolean isAlive(NodeId node) {
        return members.find(node).filter(member -> member.reachable() && member.observed() == ObservedState.ALIVE)
                .isPresent();
    }
}
