package apidrive.postgres.admin;

import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;

/**
 * The servers of an embedded directory: what the roster says, and what this node sees of them. Pure.
 *
 * @param lags    for each standby that streams, by name, the bytes that it has yet to replay; empty while the
 *                directory is away
 * @param isAlive whether a node answers its peers
 */
public record GroupStatus(View view, Map<String, Long> lags, Predicate<NodeId> isAlive) {
    /** What a voter does for the directory. */
    enum Part { PRIMARY, STANDBY, JOINING, NONE }

    /**
     * Returns the status with what gossip knows of each node. A node that has to clone may be too new
     * or too busy for gossip, and nothing relies on it yet. So it is away only once it is declared dead.
     */
    static GroupStatus of(View view, Map<String, Long> lags, Function<NodeId, Optional<Member>> members) {
        Set<NodeId> joining = view.roster().servers().stream().filter(GroupStatus::isJoining)
                .map(server -> server.address().node()).collect(Collectors.toSet());
        return new GroupStatus(view, lags, node -> members.apply(node).map(member -> member.reachable()
                && (member.observed() == ObservedState.ALIVE || joining.contains(node)))
                .orElse(joining.contains(node)));
    }

    /** The bytes that the slowest standby has yet to replay; empty if none streams. */
    public Optional<Long> maxLag() {
        return roster().servers().stream().flatMap(server -> lag(server).stream()).max(Long::compare);
    }

    /** Counts the recorded changes of the primary that were not planned. */
    public long failuresSince(Instant start) {
        return roster().failovers().stream().filter(failover -> failover.at().isAfter(start))
                .filter(failover -> failover.cause() == Cause.FAILURE || failover.cause() == Cause.RESTART).count();
    }

    Roster roster() {
        return view.roster();
    }

    /** Returns the voters that are not being removed. */
    List<Server> staying() {
        return roster().servers().stream().filter(server -> !server.isLeaving()).toList();
    }

    /** Returns one voter for each URL: one that is being replaced there is left out. */
    List<Server> listed() {
        Map<URI, Server> byUrl = new LinkedHashMap<>();
        roster().servers().forEach(server -> byUrl.merge(server.address().url(), server,
                (earlier, later) -> earlier.isLeaving() ? later : earlier));
        return List.copyOf(byUrl.values());
    }

    Part part(Server server) {
        if (server.duty() == Duty.PRIMARY) {
            return Part.PRIMARY;
        }
        if (roster().confirms(server) && server.canFollow()) {
            return Part.STANDBY;
        }
        return answers(server) && !server.isLeaving() ? Part.JOINING : Part.NONE;
    }

    /** Empty unless it streams from the primary of this epoch. */
    Optional<Long> lag(Server server) {
        return Optional.ofNullable(lags.get(server.standbyName(roster().epoch())));
    }

    boolean answers(Server server) {
        return isAlive.test(server.address().node());
    }

    /** Whether it votes, and is the primary or a standby that streams and may confirm commits. */
    boolean isAtWork(Server server) {
        return view.voters().contains(server.id())
                && (part(server) == Part.PRIMARY || part(server) == Part.STANDBY && lag(server).isPresent());
    }

    private static boolean isJoining(Server server) {
        return server.duty() == Duty.NONE && !server.isLeaving() && (server.caughtUp() == 0 || !server.canFollow());
    }

    /** Returns the URL of its node without the scheme. */
    static String name(Server server) {
        return server.address().url().toString().replaceFirst("^https?://", "");
    }
}
