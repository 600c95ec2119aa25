package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.postgres.failover.rules.Action.Plain;
import apidrive.postgres.failover.rules.Action.Propose;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.LocalServer.Primary;
import apidrive.postgres.failover.rules.LocalServer.Standby;
import apidrive.postgres.failover.rules.LocalServer.Unavailable;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server.Duty;

/**
 * Decides what one node does next for the directory's servers. It does no input or output, and reads no clock.
 * What it remembers may be lost in a crash.
 *
 * <p>The caller repeats on one thread: read the roster, observe, call {@link #next}, and do the action. The roster may
 * be old, but never older than one that this node has read before, even before a restart.
 */
public final class Supervisor {
    /** One second more than a node's lease on the old primary, for clocks that run at different speeds. */
    public static final Duration LEASE_WAIT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(15);  // then the own server is killed and restarted

    private final UUID id;
    private final Timer silence = new Timer();
    private long epoch;
    private Phase phase = Phase.CLOSED;
    private long phaseStartNanos;
    private PrimaryRules primaryRules;
    private StandbyRules standbyRules;
    private boolean mayPromote;
    private boolean isPromoting;

    /** {@code id} is the node's identity in Raft. */
    public Supervisor(UUID id) {
        this.id = id;
    }

    /** Returns the next step. {@code nanos} is a monotonic clock, read after the roster. */
    public Action next(Roster roster, Observation seen, long nanos) {
        enter(roster, nanos);
        // A promotion that has timed out could still happen later, after the server has reported its position.
        boolean hasFailedToPromote = isPromoting && !(seen.local() instanceof Primary);
        isPromoting = false;
        if (hasFailedToPromote) {
            return Plain.RESTART;
        }
        if (roster.server(id).isEmpty()) {
            return Voters.join(roster, id, seen).<Action>map(Propose::new).orElseGet(() -> asNonVoter(roster, seen));
        }
        Server own = roster.server(id).orElseThrow();
        boolean isDeposed = seen.local() instanceof Primary && (own.duty() != Duty.PRIMARY || phase != Phase.OPEN);
        if (isDeposed || silence.update(seen.local() == Unavailable.SILENT, nanos).compareTo(SILENCE) > 0) {
            silence.update(false, nanos);
            return Plain.RESTART;
        }
        Roster updated = Voters.update(roster, own.withPages(pagesOf(own, seen)), seen);
        if (!updated.equals(roster)) {
            return new Propose(updated);
        }
        if (phase == Phase.CLOSED) {
            return asReporter(roster, own, seen, nanos);
        }
        return own.duty() == Duty.PRIMARY ? asPrimary(roster, own, seen, nanos)
                : standbyRules.next(roster, own, seen, nanos);
    }

    /** Call this when a {@link Plain#CLONE} has succeeded, before the next step. */
    public void recordClone() {
        standbyRules.recordClone();
    }

    private void enter(Roster roster, long nanos) {
        if (roster.epoch() != epoch) {
            primaryRules = new PrimaryRules();
            standbyRules = new StandbyRules();
            mayPromote = false;
        }
        if (roster.epoch() != epoch || roster.phase() != phase) {
            phaseStartNanos = nanos;
        }
        epoch = roster.epoch();
        phase = roster.phase();
    }

    /** Only a clone repairs a standby. A primary that could not hand over may be repaired in place, as by REINDEX. */
    private static Pages pagesOf(Server own, Observation seen) {
        boolean isRepaired = seen.local() instanceof Primary && seen.pages() == Pages.VERIFIED;
        return own.isDamaged() && !isRepaired ? Pages.DAMAGED : seen.pages();
    }

    /** The data of a removed voter is deleted only while the others are known to have all of it. */
    private static Action asNonVoter(Roster roster, Observation seen) {
        boolean isNeedless = roster.phase() == Phase.OPEN && roster.protection() != Protection.PARTIAL
                && seen.primary().isGood() && roster.primary().isVerified()
                && roster.where(server -> server.address().isSameMachine(seen.address())).isEmpty();
        return isNeedless && seen.local() != Unavailable.MISSING ? Plain.DISCARD : Plain.WAIT;
    }

    private Action asReporter(Roster roster, Server own, Observation seen, long nanos) {
        Roster reported = roster;
        if (own.report().isEmpty() && seen.local() instanceof Standby standby) {
            if (standby.finalPosition().isEmpty()) {
                return Plain.DETACH;
            }
            reported = roster.with(own.withReport(standby.finalPosition()));
        }
        Roster next = new Election(reported).decide(sincePhaseStart(nanos), seen.time()).orElse(reported);
        return next.equals(roster) ? awaitServer(seen) : new Propose(next);
    }

    private Action asPrimary(Roster roster, Server own, Observation seen, long nanos) {
        if (seen.local() instanceof Primary primary) {
            return primaryRules.next(roster, primary, seen, nanos);
        }
        if (!(seen.local() instanceof Standby standby)) {
            return awaitServer(seen);
        }
        if (phase == Phase.ELECTED) {
            mayPromote = !roster.waitsForLeases() || sincePhaseStart(nanos).compareTo(LEASE_WAIT) >= 0;
            return mayPromote ? new Propose(roster.opened()) : Plain.WAIT;
        }
        if (mayPromote) {
            mayPromote = false;
            isPromoting = true;
            return Plain.PROMOTE;
        }
        if (standby.finalPosition().isEmpty()) {
            return Plain.DETACH;
        }
        // The server has restarted. An election shows whether its disk still has all that the standbys have.
        return new Propose(roster.with(own.withReport(standby.finalPosition()))
                .closed(roster.ending().orElse(new Roster.Ending(Cause.RESTART, Optional.empty()))));
    }

    private static Action awaitServer(Observation seen) {
        return seen.local() == Unavailable.DOWN ? Plain.RESTART : Plain.WAIT;
    }

    private Duration sincePhaseStart(long nanos) {
        return Duration.ofNanos(nanos - phaseStartNanos);
    }
}
