package apidrive.postgres.failover.rules;

import java.util.List;

import apidrive.cluster.replication.Timeline;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster.Protection;

/** Causes faults and plays the operator until a given time: at random, and just after the roster has changed. */
final class Nemesis {
    private static final long STOP_TIMEOUT = 5_000;

    private final World world;
    private final Timeline time;
    private final List<Event> events;
    private final long end;
    private final long meanGap;
    /** Whether it destroys disks even while the voters cannot bear it. */
    private final boolean isReckless;

    Nemesis(World world, List<Event> events, long end) {
        this.world = world;
        this.time = world.time;
        this.events = events;
        this.end = end;
        this.meanGap = time.between(1_500, 10_000);
        this.isReckless = time.chance(0.15);
    }

    void start() {
        double eagerness = time.random.nextDouble() / 3;
        world.register.onChange = roster -> {
            if (roster.epoch() > 1 && time.chance(eagerness)) {
                time.after(time.between(0, 1_500), this::strike);
            }
        };
        for (long at = time.between(0, 12_000); at < end; at += time.between(0, 2 * meanGap)) {
            time.after(at, this::strike);
        }
    }

    private void strike() {
        if (world.now() >= end || events.isEmpty()) {
            return;
        }
        Machine machine = time.chance(0.4) ? world.machineOf(world.register.current().primary()) : any(world.machines);
        long until = Math.min(end, world.now() + time.between(100, time.chance(0.5) ? 6_000 : 30_000));
        Event event = any(events);
        world.log(machine, event + " until " + until);
        world.oracle.hasSeenFault |= event != Event.SWITCH && event != Event.DRAIN;
        cause(event, machine, until);
    }

    private void cause(Event event, Machine machine, long until) {
        Postgres server = machine.server;
        switch (event) {
            case SWITCH -> requestSwitch(machine);
            case DRAIN -> drain(machine, until);
            case STOP -> stop(machine, until);
            case KILL_JAVA -> interrupt(machine, machine::killJava, until);
            case KILL_POSTGRES -> server.stop();
            case CUT_POWER -> interrupt(machine, machine::cutPower, until);
            case CUT_ALL_POWER -> world.machines.forEach(
                    each -> interrupt(each, each::cutPower, time.between(world.now(), until)));
            case PAUSE_JAVA -> machine.pausedUntil = until;
            case FREEZE_POSTGRES -> server.frozenUntil = until;
            case FREEZE_BOTH -> machine.pausedUntil = server.frozenUntil = until;
            case ISOLATE -> world.machines.forEach(other -> cutBothWays(machine, other, until));
            case CUT_LINK -> cutBothWays(machine, any(world.machines), until);
            case CUT_ONE_WAY -> cutOneWay(machine, until);
            case SLOW_RECEIVE -> server.slowReceiveUntil = until;
            case SLOW_REPLAY -> server.slowReplayUntil = until;
            case DROP_WAL -> server.keptFrom = server.flushed;
            case FLIP_BIT -> server.isDamaged = server.log != null;
            case LOSE_DATA -> destroy(machine, server::deleteData, until);
            case LOSE_RAFT_STATE -> destroy(machine, machine::loseRaftState, until);
            case LOSE_DISK -> destroy(machine, machine::loseDisk, until);
            case LOSE_MACHINE -> destroy(machine, () -> loseForGood(machine, until), until);
        }
    }

    private void requestSwitch(Machine node) {
        Roster roster = world.register.current();
        if (!roster.successors().isEmpty()) {
            world.register.compareAndSet(node, world.register.version(),
                    roster.withSwitch(Cause.SWITCH, any(roster.successors()).id()));
        }
    }

    /** Half of the drains are cancelled. */
    private void drain(Machine machine, long until) {
        if (world.machines.stream()
                .anyMatch(other -> other != machine && other.intent == Intent.STAY && !other.isGone)) {
            machine.intent = Intent.DRAIN;
            machine.wasDismissed = true;
            if (time.chance(0.5)) {
                time.after(until - world.now(), () -> machine.intent = Intent.STAY);
            }
        }
    }

    private void stop(Machine machine, long until) {
        if (machine.intent == Intent.STAY && machine.isResponsive() && until > world.now() + STOP_TIMEOUT) {
            machine.intent = Intent.STOP;
            boolean isPrimary = machine.server.primary != null;
            machine.later(isPrimary ? STOP_TIMEOUT : 0, () -> interrupt(machine, () -> {
                machine.killJava();
                machine.server.stop();
            }, until));
        }
    }

    private void interrupt(Machine machine, Runnable fault, long until) {
        fault.run();
        time.after(Math.max(0, until - world.now()), machine::start);
    }

    private void destroy(Machine machine, Runnable loss, long until) {
        Roster roster = world.register.current();
        boolean isBearable = roster.servers().size() == 3 && Simulation.areVotersAtWork(world)
                && roster.protection() == Protection.FULL
                && roster.servers().stream().allMatch(server -> world.machineOf(server).intent != Intent.DRAIN);
        if (isBearable || isReckless) {
            world.log(machine, "is destroyed");
            world.oracle.isBeyondRepair |= !isBearable;
            world.oracle.count(isBearable ? "bearable loss" : "unbearable loss");
            interrupt(machine, loss, until);
        }
    }

    private void loseForGood(Machine machine, long until) {
        var node = machine.address.node();
        machine.loseDisk();
        machine.isGone = true;
        if (time.chance(0.5)) {
            machine.wasDismissed = true;
            time.after(until - world.now(), () -> world.forgotten.add(node));
        }
    }

    private void cutOneWay(Machine machine, long until) {
        boolean isDeaf = time.chance(0.5);
        world.machines.stream().filter(_ -> time.chance(0.7))
                .forEach(other -> world.cut(isDeaf ? other : machine, isDeaf ? machine : other, until));
    }

    private void cutBothWays(Machine one, Machine other, long until) {
        world.cut(one, other, until);
        world.cut(other, one, until);
    }

    private <T> T any(List<T> items) {
        return items.get(time.random.nextInt(items.size()));
    }
}
