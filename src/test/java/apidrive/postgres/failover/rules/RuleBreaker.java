package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

import apidrive.postgres.failover.rules.Action.Propose;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Server.Duty;

/** Turns an action of the real supervisor into that of a supervisor which lacks one {@link Rule}. */
record RuleBreaker(Roster roster, Machine machine, Observation seen) {
    Action rewrite(Rule missing, Action action) {
        if (missing == Rule.VERIFY_A_CLONE_BEFORE_DELETING_OLD_DATA && action == Action.Plain.WAIT
                && roster.server(machine.id).filter(roster::confirms).isPresent()) {
            return Action.Plain.DELETE_OLD_DATA;
        }
        Roster next = action instanceof Propose proposal ? proposal.next() : roster;
        boolean elects = next.epoch() > roster.epoch();
        Roster changed = switch (missing) {
            case CLOSE_THE_EPOCH_BEFORE_REPORTING -> reportedEarly(next);
            case WAIT_FOR_ALL_RECORDED_STANDBYS ->
                    roster.phase() == Phase.CLOSED && !elects ? electedEarly(next) : next;
            case RANK_BY_EPOCH_BEFORE_POSITION -> elects ? electedByPosition() : next;
            case WAIT_FOR_LEASES -> new Roster(next.epoch(), next.phase(), next.protection(), next.servers(), false,
                    next.ending(), next.failovers());
            case LEAVE_THE_RECORD_LAST -> withoutAbsentStandby(next);
            case CLONE_A_DIVERGED_PRIMARY ->
                    elects ? next.with(next.server(roster.primary().id()).orElseThrow().withCanFollow(true)) : next;
            default -> next;
        };
        return changed.equals(next) ? action : new Propose(changed);
    }

    /** The standby that closes the epoch reports the position that it had before. */
    private Roster reportedEarly(Roster next) {
        return roster.phase() != Phase.CLOSED && next.phase() == Phase.CLOSED ? withOwnReport(next) : next;
    }

    private Roster electedEarly(Roster closed) {
        return closed.recordedStandbys().stream().allMatch(server -> server.report().isEmpty()) ? closed
                : elected(closed, server -> server.isRecordedStandby() && server.report().isEmpty()
                        ? server.withCaughtUp(0).withCanFollow(false).withReport(OptionalLong.of(0)) : server);
    }

    private Roster electedByPosition() {
        boolean reportsNow = seen.local() instanceof LocalServer.Standby;
        return elected(reportsNow ? withOwnReport(roster) : roster, server -> server.withCaughtUp(0));
    }

    /** A standby leaves the record as soon as it is disconnected, or is to retire. */
    private Roster withoutAbsentStandby(Roster next) {
        if (!(seen.local() instanceof LocalServer.Primary primary) || next.recordedStandbys().size() < 2) {
            return next;
        }
        return next.where(server -> server.duty() == Duty.RETIRING
                        || server.duty() == Duty.STANDBY && !primary.standbys().containsKey(server.id()))
                .stream().findFirst().map(server -> next.with(server.withDuty(Duty.NONE))).orElse(next);
    }

    private Roster withOwnReport(Roster closed) {
        return closed.with(closed.server(machine.id).orElseThrow()
                .withReport(OptionalLong.of(machine.server.durableLog().end())));
    }

    private Roster elected(Roster closed, UnaryOperator<Server> change) {
        return new Election(closed.withServers(closed.servers().stream().map(change).toList()))
                .decide(Duration.ofMinutes(1), seen.time()).orElse(closed);
    }
}
