package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.postgres.failover.rules.Action.Plain;
import apidrive.postgres.failover.rules.Action.Propose;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server.Duty;

/**
 * What the promoted primary does in one epoch. Every set of servers that can confirm a commit overlaps every set that
 * can promote (the rule of Patroni's quorum mode). So a standby is recorded before it may confirm. It leaves in the
 * opposite order, after another standby has received all that it may have confirmed.
 */
final class PrimaryRules {
    private static final Duration ABSENCE = Duration.ofSeconds(5);  // then a failover no longer waits for a standby
    private static final Duration GOSSIP_TIME = Duration.ofSeconds(30);  // by then a new voter is a known member
    private static final Duration SWITCH_TIME = Duration.ofSeconds(15);  // for standbys to catch up before a switch

    /** A position after which only {@code confirmers} have confirmed commits. */
    private record Mark(Confirmers confirmers, long position) {
    }

    private final Map<UUID, Timer> timers = new HashMap<>();
    private final Map<UUID, Duration> absences = new HashMap<>();
    private final Timer switchTimer = new Timer();
    private Optional<Mark> mark = Optional.empty();
    private OptionalLong lastPosition = OptionalLong.empty();
    private Roster roster;
    private LocalServer.Primary local;
    private long recentPosition;

    Action next(Roster current, LocalServer.Primary primary, Observation seen, long nanos) {
        observe(current, primary, nanos);
        if (mark.isEmpty()) {
            return Plain.SET_CONFIRMERS;
        }
        boolean canSwitch = !roster.successors().isEmpty()
                && roster.recordedStandbys().stream().allMatch(server -> roster.confirms(server) && isCurrent(server));
        if (canSwitch && roster.ending().isPresent()) {
            return Plain.HAND_OVER;
        }
        if (switchTimer.update(roster.ending().isPresent(), nanos).compareTo(SWITCH_TIME) > 0) {
            return new Propose(roster.withoutSwitch());
        }
        return changeProtection()
                .or(() -> roster.where(server -> server.duty() != Duty.PRIMARY).stream()
                        .flatMap(server -> change(server, seen).stream()).findFirst())
                .or(() -> canSwitch ? ownSwitch(seen) : Optional.empty())
                .<Action>map(Propose::new).orElse(roster.primary().isVerified() ? Plain.DELETE_OLD_DATA : Plain.WAIT);
    }

    private void observe(Roster current, LocalServer.Primary primary, long nanos) {
        roster = current;
        local = primary;
        recentPosition = lastPosition.orElse(primary.position());
        lastPosition = OptionalLong.of(primary.position());
        Confirmers wanted = roster.confirmers();
        mark = !primary.confirmers().equals(wanted) ? Optional.empty() : mark
                .filter(old -> old.confirmers().equals(wanted))
                .or(() -> Optional.of(new Mark(wanted, primary.position())));
        for (Server server : roster.servers()) {
            absences.put(server.id(), timers.computeIfAbsent(server.id(), _ -> new Timer())
                    .update(!primary.standbys().containsKey(server.id()), nanos));
        }
    }

    private Optional<Roster> changeProtection() {
        if (roster.protection() != Protection.ALONE && Voters.staying(roster).equals(List.of(roster.primary()))) {
            return Optional.of(roster.withServers(List.of(roster.primary())).withProtection(Protection.ALONE));
        }
        return roster.protection() == Protection.PARTIAL && hasStandbyPastMark()
                ? Optional.of(roster.withProtection(Protection.FULL)) : Optional.empty();
    }

    private Optional<Roster> change(Server server, Observation seen) {
        if (server.isLeaving() && server.duty() == Duty.NONE && areStayingCurrent()) {
            return Optional.of(roster.withServers(roster.where(other -> !other.equals(server))));
        }
        if (!server.isLeaving() && seen.forgotten().contains(server.address().node())
                && isAbsent(server, GOSSIP_TIME)) {
            return Optional.of(roster.with(server.withLeaving(true)));
        }
        boolean isWanted = server.canFollow() && !isAbsent(server, ABSENCE)
                && !(server.isLeaving() && Voters.areAtWork(roster) && hasOtherConfirmer(server));
        if (isWanted && !roster.confirms(server) && isCurrent(server)) {
            return Optional.of(roster.with(server.withDuty(Duty.STANDBY).withCaughtUp(roster.epoch())).withProtection(
                    roster.protection() == Protection.ALONE ? Protection.PARTIAL : roster.protection()));
        }
        if (!isWanted && server.duty() == Duty.STANDBY && hasOtherConfirmer(server)) {
            return Optional.of(roster.with(server.withDuty(Duty.RETIRING)));
        }
        return server.duty() == Duty.RETIRING && hasStandbyPastMark()
                ? Optional.of(roster.with(server.withDuty(Duty.NONE).withSuspicion(false))) : Optional.empty();
    }

    /** A node that only stops hands over if a standby is left for its successor; otherwise nothing would be gained. */
    private Optional<Roster> ownSwitch(Observation seen) {
        UUID successor = roster.successors().get(0).id();
        if (roster.primary().isDamaged()) {
            return Optional.of(roster.withSwitch(Cause.DAMAGE, successor));
        }
        if (roster.primary().isLeaving()) {
            return Optional.of(roster.withSwitch(Cause.DRAIN, successor));
        }
        return seen.intent() == Intent.STOP && roster.confirmers().standbys().size() > 1
                ? Optional.of(roster.withSwitch(Cause.STOP, successor)) : Optional.empty();
    }

    /** Whether a standby that may confirm has all commits that any other has confirmed before the mark. */
    private boolean hasStandbyPastMark() {
        return !roster.where(server -> roster.confirms(server) && hasReached(server, mark.orElseThrow().position()))
                .isEmpty();
    }

    /** Otherwise a leaving voter may be needed for a majority, as the only standby, or in place of a lost one. */
    private boolean areStayingCurrent() {
        return Voters.staying(roster).stream()
                .allMatch(server -> server.duty() == Duty.PRIMARY || roster.confirms(server) && isCurrent(server));
    }

    private boolean hasOtherConfirmer(Server server) {
        return !roster.where(other -> !other.equals(server) && roster.confirms(other) && isCurrent(other)).isEmpty();
    }

    /** Whether it has what the primary had at the last observation, and with it all of earlier epochs. */
    private boolean isCurrent(Server server) {
        return server.canFollow() && hasReached(server, recentPosition);
    }

    private boolean hasReached(Server server, long position) {
        return local.standbys().getOrDefault(server.id(), -1L) >= position;
    }

    private boolean isAbsent(Server server, Duration time) {
        return absences.get(server.id()).compareTo(time) >= 0;
    }
}
