package apidrive.cluster.replication;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.release.PinCollectorJob;

/**
 * A deterministic simulation of a small network, in one thread and in simulated time. Clients use nodes that run the
 * real replication classes, while the {@link Nemesis} injects faults. After a quiet period without faults, the
 * {@link Oracle} checks the final state. The same seed always gives the same run.
 */
final class Simulation {
    private static final long MIN_MILLIS = 10 * 60_000;
    private static final long MAX_MILLIS = 120 * 60_000;
    private static final int MAX_REQUESTS = 120;
    private static final int MAX_FAULTS = 16;
    private static final long CHECK_MILLIS = 5 * 60_000;
    private static final long QUIET_MILLIS = 4 * 60 * 60_000;  // the network must converge within this time
    private static final int MAX_MONTHS = 6;
    private static final long PIN_CHECK_MILLIS = 30 * 60_000;  // enough for all nodes to check all pins

    /** How a run ended; {@code failure} is empty if it passed. */
    record Outcome(long seed, Optional<String> failure, Throwable cause, Map<String, Integer> counts, long hash,
            long quietMillis) {
    }

    private final long seed;
    private final World world;
    private final Timeline timeline;
    private final ChunkClients users;
    private final Nemesis nemesis;
    private final ObjectClients owners;

    private Simulation(long seed, boolean hasObjects, Consumer<String> trace) {
        this.seed = seed;
        this.world = new World(seed, hasObjects, trace);
        this.timeline = world.timeline;
        this.users = new ChunkClients(world);
        this.nemesis = new Nemesis(world);
        this.owners = new ObjectClients(world);
    }

    /** Runs a simulation, with objects if the seed is odd. {@code trace} receives the events, and may be null. */
    static Outcome run(long seed, Consumer<String> trace) {
        return run(seed, seed % 2 != 0, trace);
    }

    /** Runs a simulation. If {@code hasObjects} is true, clients store objects as well as single chunks. */
    static Outcome run(long seed, boolean hasObjects, Consumer<String> trace) {
        Simulation simulation = new Simulation(seed, hasObjects, trace);
        try {
            return simulation.run();
        } catch (RuntimeException | Error e) {
            simulation.world.oracle.fail("the run was aborted: " + e, e);
            return simulation.outcome(0);
        }
    }

    private Outcome run() {
        world.nodes.forEach(SimulatedNode::start);
        world.faults(Faults.draw(timeline), timeline.chance(0.8));
        long end = timeline.between(MIN_MILLIS, MAX_MILLIS);
        scheduleRandomly(MAX_REQUESTS, end, users::act);
        scheduleRandomly(MAX_FAULTS, end, nemesis::act);
        if (world.hasObjects()) {
            scheduleRandomly(MAX_REQUESTS, end, owners::act);
        }
        while (timeline.millis() < end && world.oracle.failure().isEmpty()) {
            timeline.run(Math.min(end, timeline.millis() + 60_000));
            nemesis.switchOff();
        }
        return quiet();
    }

    private Outcome quiet() {
        nemesis.endFaults();
        long took = settle(() -> {
            nemesis.switchOff();
            return Stream.concat(world.oracle.unsettled().stream(), world.pins.unsettled().stream()).toList();
        });
        timeline.run(timeline.millis() + CHECK_MILLIS);
        users.verifyReads(world.oracle.expected());
        if (world.hasObjects()) {
            passMonths();
        }
        return outcome(took);
    }

    /** Advances time until leases have expired and the nodes have collected released pins. */
    private void passMonths() {
        for (int month = 0; month < 2 || month < MAX_MONTHS && !world.pins.unreleased().isEmpty(); month++) {
            timeline.sleep(PinCollectorJob.INTERVAL.plusDays(1));
            timeline.run(timeline.millis() + PIN_CHECK_MILLIS);
        }
        settle(() -> Stream.concat(world.pins.unsettled().stream(), world.pins.unreleased().stream()).toList());
        timeline.run(timeline.millis() + CHECK_MILLIS);
        users.verifyReads(world.pins.expected());
    }

    /** Advances time until {@code check} finds no problems; returns the milliseconds that this took. */
    private long settle(Supplier<List<String>> check) {
        long began = timeline.millis();
        List<String> problems = List.of("not checked yet");
        while (!problems.isEmpty() && timeline.millis() < began + QUIET_MILLIS && world.oracle.failure().isEmpty()) {
            timeline.run(timeline.millis() + CHECK_MILLIS);
            problems = check.get();
        }
        long took = timeline.millis() - began;
        if (!problems.isEmpty()) {
            world.oracle.fail("after " + took / 60_000 + " quiet minutes " + String.join("; ", problems));
        }
        return took;
    }

    private Outcome outcome(long quietMillis) {
        return new Outcome(seed, world.oracle.failure(), world.oracle.cause(), world.oracle.counts(), timeline.hash(),
                quietMillis);
    }

    /** Schedules an action up to {@code max} times, at random moments. */
    private void scheduleRandomly(int max, long until, Runnable action) {
        int times = timeline.random.nextInt(max + 1);
        for (int i = 0; i < times; i++) {
            timeline.after(timeline.between(0, until), action);
        }
    }
}
