package apidrive.postgres.failover.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.cluster.replication.Timeline;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;

/** One history of one to five nodes: a time of faults, and then one of recovery. Its seed decides all that happens. */
final class Simulation {
    private static final long FAULT_TIME = 60_000;
    private static final long RECOVERY_TIME = 90_000;
    private static final long STABLE_TIME = 3_000;
    private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5};

    /** {@code recoveryMillis} is the time from the end of the faults until all was well. */
    record Outcome(long seed, Optional<String> harm, Map<String, Integer> counts, long recoveryMillis) {
    }

    private final World world;
    private final Timeline time;

    private Simulation(long seed, Rule missingRule, Consumer<String> trace) {
        this.time = new Timeline(new SplittableRandom(seed).nextLong(), trace);
        this.world = new World(time, missingRule);
    }

    /** {@code missingRule} and {@code trace} may be null. */
    static Outcome run(long seed, Rule missingRule, Consumer<String> trace) {
        Simulation simulation = new Simulation(seed, missingRule, trace);
        Map<String, Integer> counts = simulation.world.oracle.counts;
        try {
            simulation.suffer();
            return new Outcome(seed, Optional.empty(), counts, missingRule == null ? simulation.recover() : 0);
        } catch (Harm.Done harm) {
            return new Outcome(seed, Optional.of(harm.getMessage()), counts, 0);
        }
    }

    /** Whether every server of the roster is intact, stays, votes, and is the primary or confirms its commits. */
    static boolean areVotersAtWork(World world) {
        Roster roster = world.register.current();
        return roster.phase() == Phase.OPEN && world.register.voters.size() == roster.servers().size()
                && roster.servers().stream().allMatch(server -> isIntact(world, server) && !server.isLeaving()
                        && server.canFollow() && world.register.voters.contains(server.id())
                        && (server.equals(roster.primary()) || roster.confirms(server)));
    }

    private static boolean isIntact(World world, Server server) {
        Machine machine = world.machineOf(server);
        return machine.id.equals(server.id()) && machine.server.log != null && !machine.server.isDamaged;
    }

    /** Each history has only some kinds of events, so that these meet each other often. */
    private void suffer() {
        int zones = time.random.nextInt(4);
        for (int left = SIZES[time.random.nextInt(SIZES.length)]; left > 0; left--) {
            world.machines.add(new Machine(world, zones == 0 ? "" : "zone" + time.random.nextInt(zones)));
        }
        Machine first = world.machines.get(0);
        first.server.install(Log.INITIAL);
        world.register.found(first);
        first.start();
        world.machines.forEach(machine -> time.after(time.between(0, 3_000), machine::start));
        boolean isFaultless = time.chance(0.05);
        double share = 0.1 + time.random.nextDouble() / 2;
        List<Event> events = world.missingRule != null ? world.missingRule.faults
                : (isFaultless ? Stream.of(Event.SWITCH, Event.DRAIN) : Stream.of(Event.values()))
                        .filter(_ -> time.chance(share)).toList();
        world.trouble = isFaultless || time.chance(0.3) ? 0 : time.random.nextDouble() / 6;
        world.oracle.hasSeenFault = world.trouble > 0;
        world.hasBadDisks = events.contains(Event.FLIP_BIT);
        new Nemesis(world, events, FAULT_TIME).start();
        time.run(FAULT_TIME);
        world.trouble = 0;
    }

    private long recover() {
        long wellSince = world.now();
        while (world.now() - wellSince < STABLE_TIME) {
            time.run(world.now() + 500);
            wellSince = isWell() ? wellSince : world.now();
            if ((world.oracle.isBeyondRepair || needsRestore()) && world.now() > FAULT_TIME + RECOVERY_TIME / 6) {
                return 0;
            }
            if (wellSince > FAULT_TIME + RECOVERY_TIME) {
                world.oracle.report(Harm.NO_RECOVERY, World.describe(world.register.current()));
            }
        }
        return wellSince - FAULT_TIME;
    }

    /** Whether the primary is damaged, and no good copy can catch up with it. */
    private boolean needsRestore() {
        Roster roster = world.register.current();
        return world.machineOf(roster.primary()).server.isDamaged && Voters.staying(roster).stream()
                .noneMatch(server -> isIntact(world, server) && server.canFollow());
    }

    private boolean isWell() {
        Roster roster = world.register.current();
        List<Machine> willing =
                world.machines.stream().filter(machine -> !machine.isGone && machine.intent != Intent.DRAIN).toList();
        if (world.now() - world.oracle.lastCommitAt > 2_000) {
            return false;
        }
        if (willing.size() < 3 && world.machines.stream().anyMatch(machine -> machine.isGone)) {
            return true;  // no node can take the place of the lost one
        }
        List<Machine> voters = roster.servers().stream().map(world::machineOf).toList();
        return areVotersAtWork(world) && voters.size() == Math.min(3, willing.size()) && willing.containsAll(voters)
                && roster.protection() == (voters.size() == 1 ? Protection.ALONE : Protection.FULL)
                && roster.ending().isEmpty() && zones(voters) == Math.min(3, zones(willing));
    }

    private static long zones(List<Machine> machines) {
        return machines.stream().map(machine -> machine.address.zone()).distinct().count();
    }
}
