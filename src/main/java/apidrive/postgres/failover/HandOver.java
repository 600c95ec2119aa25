package apidrive.postgres.failover;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.common.job.Threads;
import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.ServerAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delays the stop of a node until the other voters can do without it. Its supervisor does the work meanwhile. */
record HandOver(GroupMember member, SwitchRoutes switches) {
    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(25);  // service managers wait 45 s
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns at once unless two other voters run, and after 25 seconds at the latest. */
    void await() {
        if (!Threads.await(TIMEOUT, POLL_INTERVAL, () -> member.view().filter(this::isWorthWaiting).isEmpty())) {
            LOG.warn("This node stops before the other voters are ready to run the directory without it.");
        }
    }

    /** Also waits while Raft has no leader: on busy machines, the others may need several elections. */
    private boolean isWorthWaiting(View view) {
        Roster roster = view.roster();
        List<Server> others = roster.servers().stream().filter(server -> !member.isOwn(server)).toList();
        boolean isDone = others.size() == roster.servers().size() || roster.phase() == Roster.Phase.OPEN
                && !member.isOwn(roster.primary()) && others.stream().anyMatch(roster::confirms);
        Map<NodeId, URI> voters = others.stream().filter(server -> view.voters().contains(server.id()))
                .map(Server::address).collect(Collectors.toMap(ServerAddress::node, ServerAddress::url, (a, b) -> b));
        return !isDone && voters.size() > 1 && switches.countRunning(voters) > 1;
    }
}
