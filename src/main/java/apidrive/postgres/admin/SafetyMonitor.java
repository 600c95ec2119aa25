package apidrive.postgres.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.config.NodeConfig;
import apidrive.common.health.Check;
import apidrive.common.health.HealthChecks;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.DirectoryCopies;
import apidrive.postgres.failover.rules.DirectoryGroup;
import apidrive.postgres.failover.rules.Server;

/** Collects what this node has in memory about the copies of names and chunks. Never waits. Thread-safe. */
public final class SafetyMonitor {
    private final DirectoryConnection directory;
    private final DirectoryGroup group;
    private final ClusterView cluster;
    private final MemberTable members;
    private final NodeConfig.Network config;
    private final Supplier<DirectoryPlace> place;
    private final HealthChecks checks;

    /** {@code place} says where the directory is, unless the nodes replicate it. */
    public SafetyMonitor(DirectoryConnection directory, DirectoryGroup group, ClusterView cluster, MemberTable members,
            NodeConfig.Network config, Supplier<DirectoryPlace> place, HealthChecks checks) {
        this.directory = directory;
        this.group = group;
        this.cluster = cluster;
        this.members = members;
        this.config = config;
        this.place = place;
        this.checks = checks;
    }

    /** Empty unless the directory is embedded, and has had a second full node. */
    public Optional<GroupStatus> group() {
        Map<String, Long> lags = directory.copies().map(DirectoryCopies::lags).orElse(Map.of());
        return group.view().map(view -> GroupStatus.of(view, lags, members::find));
    }

    /** Checks the copies of names and accounts. Throws DIRECTORY_UNAVAILABLE while the directory is away. */
    public Check checkNames() {
        directory.requireUp();
        boolean hasPeers = !config.isOpen() && members.reachable() > 1;
        return new NamesCheck(directory.copies().orElseThrow(), group(), place(), hasPeers).run();
    }

    /** Returns the health of the drive, and whether a machine may fail. */
    public FaultTolerance tolerance() {
        List<NodeId> alive = Stream.concat(Stream.of(cluster.self()), cluster.reachable().stream()).distinct()
                .filter(this::isAlive).toList();
        Optional<NodeId> served = cluster.directoryOf(cluster.self());
        int fullNodes = (int) alive.stream().map(cluster::directoryOf).filter(served::equals).count();
        int withRoom = (int) alive.stream().filter(cluster.placement()::contains).count();
        FaultTolerance.Network network = new FaultTolerance.Network(config.isOpen(), members.reachable(), fullNodes,
                withRoom, Math.min(config.ack(), config.copies()));
        return new FaultTolerance(directory.copies(), group(), place().hosts(), network, checks.health());
    }

    DirectoryPlace place() {
        return group.view().map(view -> placeOf(view.roster().primary())).orElseGet(place);
    }

    private static DirectoryPlace placeOf(Server primary) {
        return new DirectoryPlace(Optional.of(primary.address().node()), List.of(GroupStatus.name(primary)), false);
    }

    private boolean isAlive(NodeId node) {
        return members.find(node).filter(member -> member.reachable() && member.observed() == ObservedState.ALIVE)
                .isPresent();
    }
}
