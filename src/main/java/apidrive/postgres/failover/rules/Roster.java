package apidrive.postgres.failover.rules;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Server.Duty;

/**
 * The one record that the voters agree on. It changes only by compare-and-set.
 *
 * @param epoch          1 or more; each has one primary, which is promoted at most once. Independent of the epoch in
 *                       the directory's own tables, which counts restores
 * @param servers        the voters, of which exactly one is the primary; at most three that are not leaving
 * @param waitsForLeases whether nodes may still read from an earlier primary
 * @param ending         why the epoch is closed; in an open epoch, a planned switch that is yet to begin
 * @param failovers      the latest first; at most 20
 */
public record Roster(long epoch, Phase phase, Protection protection, List<Server> servers, boolean waitsForLeases,
        Optional<Ending> ending, List<Failover> failovers) {

    /** The stages of an epoch, in order. */
    public enum Phase {
        /** The primary is chosen, and still a standby. */
        ELECTED,
        /** The primary is promoted, and standbys follow it. */
        OPEN,
        /** All servers stop, and report their positions. */
        CLOSED
    }

    /** Where the confirmed commits are. */
    public enum Protection {
        /** Commits need no standby: there has been none yet, or the operator has removed the last. */
        ALONE,
        /** New commits wait for a standby, but earlier ones may be only on the primary. */
        PARTIAL,
        /** The best of the recorded standbys has them all. Only then can a standby be promoted. */
        FULL
    }

    /** {@code successor} wins an election among equals. */
    public record Ending(Cause cause, Optional<UUID> successor) {
    }

    /** Returns the first record of a directory that has had one server so far. */
    public static Roster found(UUID id, ServerAddress address) {
        Server first = Server.joining(id, address).withDuty(Duty.PRIMARY).withCanFollow(true);
        return new Roster(1, Phase.ELECTED, Protection.ALONE, List.of(first), false, Optional.empty(), List.of());
    }

    public Server primary() {
        return where(server -> server.duty() == Duty.PRIMARY).get(0);
    }

    public Optional<Server> server(UUID id) {
        return where(server -> server.id().equals(id)).stream().findFirst();
    }

    /** Returns the standbys whose reports a failover waits for. */
    public List<Server> recordedStandbys() {
        return where(Server::isRecordedStandby);
    }

    /** Whether this standby may confirm commits of the epoch. */
    public boolean confirms(Server server) {
        return server.duty() == Duty.STANDBY && server.caughtUp() == epoch;
    }

    /** Returns what the primary's setting must be. It depends on nothing else, so a late change stays justified. */
    public Confirmers confirmers() {
        return protection == Protection.ALONE ? Confirmers.ALONE : new Confirmers(false,
                where(this::confirms).stream().map(Server::id).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the standbys that a planned switch can choose now. */
    public List<Server> successors() {
        return phase == Phase.OPEN && protection == Protection.FULL
                ? where(server -> confirms(server) && server.canFollow() && !server.isLeaving() && !server.isDamaged())
                : List.of();
    }

    /** Asks the primary to hand over to one of the {@link #successors}. It withdraws the request if it cannot. */
    public Roster withSwitch(Cause cause, UUID successor) {
        return withEnding(phase, Optional.of(new Ending(cause, Optional.of(successor))));
    }

    List<Server> where(Predicate<Server> condition) {
        return servers.stream().filter(condition).toList();
    }

    /** Replaces the server with this id, or else adds it. */
    Roster with(Server changed) {
        return withServers(server(changed.id()).isEmpty()
                ? Stream.concat(servers.stream(), Stream.of(changed)).toList()
                : servers.stream().map(old -> old.id().equals(changed.id()) ? changed : old).toList());
    }

    Roster withServers(List<Server> next) {
        return new Roster(epoch, phase, protection, next, waitsForLeases, ending, failovers);
    }

    Roster withProtection(Protection next) {
        return new Roster(epoch, phase, next, servers, waitsForLeases, ending, failovers);
    }

    Roster withoutSwitch() {
        return withEnding(phase, Optional.empty());
    }

    Roster opened() {
        return new Roster(epoch, Phase.OPEN, protection, servers, false, ending, failovers);
    }

    Roster closed(Ending why) {
        return withEnding(Phase.CLOSED, Optional.of(why));
    }

    private Roster withEnding(Phase nextPhase, Optional<Ending> next) {
        return new Roster(epoch, nextPhase, protection, servers, waitsForLeases, next, failovers);
    }
}
