package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.postgres.failover.rules.Action.Plain;
import apidrive.postgres.failover.rules.Action.Propose;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.LocalServer.Standby;
import apidrive.postgres.failover.rules.LocalServer.Unavailable;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server.Duty;

/** What a voter other than the primary does until the epoch is closed: it watches the primary, and follows it. */
final class StandbyRules {
    /** A standby that cannot stream from a working primary for this long is too far behind, or damaged. */
    private static final Duration STREAM_TIME = Duration.ofSeconds(10);
    /** Multiplied by the number of clones in this epoch, so that a slow disk is not cloned for ever. */
    private static final Duration RECOVERY_TIME = Duration.ofMinutes(2);
    /** How long a standby that needs a new clone waits for another to take over its commits. */
    private static final Duration RETIRE_TIME = Duration.ofSeconds(10);

    private final Timer notStreaming = new Timer();
    private final Timer notStreamingAfterRecovery = new Timer();
    private final Timer notRetired = new Timer();
    private boolean isCloned;
    private int clones;

    /** The server is now a copy of the primary of this epoch. */
    void recordClone() {
        isCloned = true;
        clones++;
    }

    Action next(Roster roster, Server own, Observation seen, long nanos) {
        Optional<Roster> change = watchPrimary(roster, own, seen).or(() -> checkOwnData(roster, own, seen, nanos));
        if (change.isPresent()) {
            return new Propose(change.get());
        }
        boolean isOpen = roster.phase() == Phase.OPEN;
        if (isOpen && !own.canFollow() && own.duty() == Duty.NONE && seen.primary().isGood()
                && roster.primary().isVerified() && seen.intent() != Intent.STOP) {
            return Plain.CLONE;
        }
        if (isOpen && own.canFollow() && seen.local() instanceof Standby standby && !standby.followsPrimary()) {
            return Plain.FOLLOW;
        }
        if (seen.local() == Unavailable.DOWN) {
            return Plain.RESTART;
        }
        boolean isAtWork = roster.confirms(own) && own.canFollow() && isOpen;
        return isAtWork && own.isVerified() ? Plain.DELETE_OLD_DATA : Plain.WAIT;
    }

    /** An epoch is closed only if all standbys agree: one alone may be cut off, and could not promote anyway. */
    private static Optional<Roster> watchPrimary(Roster roster, Server own, Observation seen) {
        boolean suspects = own.isRecordedStandby() && seen.primary().isLost() && seen.local() instanceof Standby;
        Roster next = roster.with(own.withSuspicion(suspects));
        if (suspects && roster.protection() == Protection.FULL
                && next.recordedStandbys().stream().allMatch(Server::suspectsPrimary)) {
            return Optional.of(next.closed(new Roster.Ending(Cause.FAILURE, Optional.empty())));
        }
        return Optional.of(next).filter(changed -> !changed.equals(roster));
    }

    private Optional<Roster> checkOwnData(Roster roster, Server own, Observation seen, long nanos) {
        isCloned &= !own.canFollow();
        if (isCloned) {
            return Optional.of(roster.with(own.withCanFollow(true).withPages(Pages.UNVERIFIED)));
        }
        boolean isPrimaryAtWork = roster.phase() == Phase.OPEN && seen.primary().isGood();
        boolean isStreaming = seen.local() instanceof Standby standby && standby.isStreaming();
        if (needsClone(isPrimaryAtWork && own.canFollow() && !isStreaming, seen.local(), nanos)
                || isPrimaryAtWork && own.canFollow() && own.isDamaged() && mayLeave(roster, own)) {
            return Optional.of(roster.with(own.withCanFollow(false)));
        }
        Duration waited = notRetired.update(isPrimaryAtWork && !own.canFollow() && own.isRecordedStandby(), nanos);
        if (waited.compareTo(RETIRE_TIME) > 0) {  // commits still wait for a standby, but none can be promoted
            return Optional.of(roster.with(own.withDuty(Duty.NONE)).withProtection(Protection.PARTIAL));
        }
        return Optional.empty();
    }

    /**
     * A damaged standby goes on confirming commits until there is a verified primary to clone, and the other standby,
     * if there is one, confirms them.
     */
    private static boolean mayLeave(Roster roster, Server own) {
        List<Server> others = Voters.staying(roster).stream()
                .filter(server -> server.duty() != Duty.PRIMARY && !server.equals(own)).toList();
        boolean hasOtherConfirmer = others.stream().anyMatch(other -> roster.confirms(other) && other.canFollow());
        return roster.primary().isVerified() && (others.isEmpty() || hasOtherConfirmer);
    }

    /** A recovery that succeeds does not use up the time to connect, or each slow clone would need another. */
    private boolean needsClone(boolean isStalled, LocalServer local, long nanos) {
        boolean isRecovering = local == Unavailable.STARTING;
        Duration stalled = notStreaming.update(isStalled, nanos);
        Duration afterRecovery = notStreamingAfterRecovery.update(isStalled && !isRecovering, nanos);
        if (isRecovering) {
            return stalled.compareTo(RECOVERY_TIME.multipliedBy(Math.max(1, clones))) > 0;
        }
        return (local == Unavailable.DOWN ? stalled : afterRecovery).compareTo(STREAM_TIME) > 0;
    }
}
