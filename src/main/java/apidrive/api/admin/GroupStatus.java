package apidrive.api.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.cluster.failover.DirectoryGroup.View;
import apidrive.cluster.failover.Failover.Cause;
import apidrive.cluster.failover.Roster;
import apidrive.cluster.failover.Server;
import apidrive.cluster.failover.Server.Duty;
import apidrive.common.wire.NodeId;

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

    /** Returns the URL of its node without the scheme. */
    static String name(Server server) {
        return server.address().url().toString().replaceFirst("^https?://", "");
    }
}
