package apidrive.postgres.failover;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Roster;

/** What gossip says about the nodes of a group. It decides who is replaced, but never who is the primary. */
final class GroupNetwork {
    private final Membership membership;
    private final Duration healDelay;

    GroupNetwork(Membership membership, Duration healDelay) {
        this.membership = membership;
        this.healDelay = healDelay;
    }

    /** Whether the operator is taking this node out of the network. */
    boolean isDrained() {
        AnnouncedState declared = membership.self().profile().declared();
        return declared == AnnouncedState.DRAINING || declared == AnnouncedState.LEFT;
    }

    /** Returns the other full nodes that are reachable. */
    Map<NodeId, URI> fullNodes() {
        Map<NodeId, URI> urls = new HashMap<>();
        membership.table().all().filter(member -> member.reachable() && member.profile().directory().isPresent())
                .forEach(member -> urls.put(member.id(), member.profile().url()));
        urls.remove(membership.id());
        return urls;
    }

    /** Returns the voters' nodes that have been dead for longer than the heal delay. */
    Set<NodeId> lost(Roster roster) {
        return nodes(roster, member -> member.filter(known ->
                known.observed() == ObservedState.DEAD && known.since().compareTo(healDelay) > 0).isPresent());
    }

    Set<NodeId> forgotten(Roster roster) {
        return nodes(roster, Optional::isEmpty);
    }

    private Set<NodeId> nodes(Roster roster, Predicate<Optional<Member>> condition) {
        return roster.servers().stream().map(server -> server.address().node())
                .filter(node -> !node.equals(membership.id()) && condition.test(membership.table().find(node)))
                .collect(Collectors.toSet());
    }
}
