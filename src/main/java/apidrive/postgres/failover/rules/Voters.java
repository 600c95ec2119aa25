package apidrive.postgres.failover.rules;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Server.Duty;

/** Decides which full nodes are voters. Each node proposes itself; the primary removes those that are leaving. */
final class Voters {
    private static final int WANTED = 3;

    private Voters() {
    }

    /**
     * Returns the roster with this node as a new voter; empty if it is not needed. A node that is drained only gives
     * up the place that it had under an earlier identity.
     */
    static Optional<Roster> join(Roster roster, UUID id, Observation seen) {
        if (roster.phase() != Phase.OPEN) {
            return Optional.empty();
        }
        List<Server> staying = staying(roster);
        Roster joined = roster.with(Server.joining(id, seen.address()));
        Optional<Server> replaced = first(staying, server -> server.address().isSameMachine(seen.address()));
        if (seen.intent() != Intent.STAY) {
            return replaced.filter(_ -> seen.intent() == Intent.DRAIN)
                    .map(server -> roster.with(server.withLeaving(true)));
        }
        if (replaced.isEmpty() && staying.size() < WANTED) {
            return Optional.of(joined);
        }
        return replaced.or(() -> lost(roster, seen)).or(() -> inCrowdedZone(roster, seen.address().zone()))
                .map(server -> joined.with(server.withLeaving(true)));
    }

    /**
     * Returns the roster with this node's entry as it should be now. A drain can be cancelled until another node takes
     * its place. A voter that was to be replaced stays if it can take the place of a lost one.
     */
    static Roster update(Roster roster, Server own, Observation seen) {
        Server moved = own.withAddress(seen.address());
        if (seen.intent() != Intent.STAY) {
            return roster.with(moved.withLeaving(own.isLeaving() || seen.intent() == Intent.DRAIN));
        }
        Roster stayed = roster.with(moved.withLeaving(false));
        return staying(stayed).size() <= WANTED ? stayed
                : lost(roster, seen).map(server -> stayed.with(server.withLeaving(true))).orElse(roster.with(moved));
    }

    static List<Server> staying(Roster roster) {
        return roster.where(server -> !server.isLeaving());
    }

    /** Whether all voters that stay are the primary or confirm its commits. */
    static boolean areAtWork(Roster roster) {
        return staying(roster).stream().allMatch(server -> server.duty() == Duty.PRIMARY || roster.confirms(server));
    }

    private static Optional<Server> lost(Roster roster, Observation seen) {
        return first(staying(roster), server -> seen.lost().contains(server.address().node()));
    }

    /** Returns a standby that shares its zone with another voter, if a node in {@code zone} would not. */
    private static Optional<Server> inCrowdedZone(Roster roster, String zone) {
        List<String> zones = staying(roster).stream().map(server -> server.address().zone())
                .filter(other -> !other.isEmpty()).toList();
        if (zone.isEmpty() || zones.contains(zone) || !areAtWork(roster)) {
            return Optional.empty();
        }
        return first(staying(roster), server -> server.duty() != Duty.PRIMARY
                && zones.indexOf(server.address().zone()) != zones.lastIndexOf(server.address().zone()));
    }

    private static Optional<Server> first(List<Server> servers, Predicate<Server> condition) {
        return servers.stream().filter(condition).findFirst();
    }
}
