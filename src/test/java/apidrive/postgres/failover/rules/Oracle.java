package apidrive.postgres.failover.rules;

import java.util.Map;
import java.util.TreeMap;

import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;

/** Sees all that happens in a history, and ends it at the first {@link Harm}. */
final class Oracle {
    /** How often something happened, to show that the histories reach it. */
    final Map<String, Integer> counts = new TreeMap<>();
    boolean hasSeenFault;
    /** Whether more disks were lost than the design can bear. All other invariants hold even then. */
    boolean isBeyondRepair;
    long lastCommitAt;
    private final World world;
    private Log confirmed = Log.INITIAL;
    private long newestEpoch;
    /** The log with which the newest primary began. */
    private Log inherited = Log.INITIAL;
    private boolean mayBeAlone = true;

    Oracle(World world) {
        this.world = world;
    }

    void checkPromotion(long epoch, Log log) {
        if (epoch > newestEpoch) {
            newestEpoch = epoch;
            inherited = log;
            if (!confirmed.isPrefixOf(log)) {
                report(Harm.LOST_COMMIT, "epoch " + epoch + " begins without position " + confirmed.end());
            }
            checkLeases();
        }
    }

    void checkCommit(long epoch, Log commit, boolean isAlone) {
        if (epoch < newestEpoch && !commit.isPrefixOf(inherited)) {
            report(Harm.LOST_COMMIT, "epoch " + epoch + " confirms what epoch " + newestEpoch + " lacks");
        }
        if (isAlone && !mayBeAlone) {
            report(Harm.ASYNCHRONOUS_COMMIT, "in epoch " + epoch);
        }
        confirmed = confirmed.isPrefixOf(commit) ? commit : confirmed;
        lastCommitAt = world.now();
        checkLeases();
        checkProtection(world.register.current());
    }

    void checkChange(Roster before, Roster next) {
        if (next.protection() == Protection.FULL) {
            mayBeAlone = false;
        } else if (next.protection() == Protection.ALONE && before.protection() != Protection.ALONE) {
            mayBeAlone = before.servers().stream()
                    .anyMatch(server -> next.server(server.id()).isEmpty() && world.machineOf(server).wasDismissed);
            count("last standby removed");
        }
        if (next.phase() == Phase.CLOSED && before.phase() != Phase.CLOSED) {
            Cause cause = next.ending().orElseThrow().cause();
            count("epoch closed by " + cause);
            if (!hasSeenFault && (cause == Cause.FAILURE || cause == Cause.RESTART)) {
                report(Harm.NEEDLESS_FAILOVER, World.describe(next));
            }
        }
        if (next.servers().size() < before.servers().size()) {
            count("voter removed");
        }
        checkProtection(next);
    }

    void checkDiverged(Machine standby) {
        if (world.register.current().server(standby.id)
                .filter(server -> server.canFollow() || server.isRecordedStandby()).isPresent()) {
            report(Harm.DIVERGED_STANDBY, "machine " + standby.index);
        }
    }

    void checkClone(Machine from, Machine to) {
        if (from.server.isDamaged) {
            report(Harm.SPREAD_DAMAGE, "machine " + to.index + " uses a clone of machine " + from.index);
        }
        if (to.server.isDamaged) {
            count("damaged copy cloned again");
        }
    }

    void checkReplacement(Machine machine) {
        if (machine.server.isDamagedClone) {
            report(Harm.SPREAD_DAMAGE, "machine " + machine.index + " deletes its old data for a damaged clone");
        }
    }

    void checkDeletion(Runnable deletion) {
        boolean hadCopy = hasCopy();
        deletion.run();
        if (hadCopy && !hasCopy() && !isBeyondRepair) {
            report(Harm.LOST_COMMIT, "the last copy is deleted");
        }
    }

    /** Without a rule, the history goes on until the harm that this rule prevents. */
    void report(Harm harm, String detail) {
        if (world.missingRule == null || world.missingRule.prevents == harm) {
            throw new Harm.Done(harm, detail);
        }
    }

    void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    private void checkLeases() {
        for (Machine machine : world.machines) {
            PrimaryRole primary = machine.server.primary;
            if (primary != null && primary.epoch < newestEpoch && primary.leaseEnd > world.now()) {
                report(Harm.TWO_EPOCHS, primary.epoch + " and " + newestEpoch);
            }
        }
    }

    /** A standby that has lost its data or its identity never reports, so it prevents a failover. */
    private void checkProtection(Roster roster) {
        for (Server server : roster.servers()) {
            Machine machine = world.machineOf(server);
            Log log = machine.server.durableLog();
            if (server.isRecordedStandby()
                    && (log == null || !machine.id.equals(server.id()) || confirmed.isPrefixOf(log))) {
                return;
            }
        }
        if (roster.protection() == Protection.FULL) {
            report(Harm.UNPROTECTED_COMMIT, World.describe(roster));
        }
    }

    private boolean hasCopy() {
        return world.machines.stream().anyMatch(machine -> confirmed.isPrefixOf(machine.server.log)
                || confirmed.isPrefixOf(machine.server.setAside));
    }
}
