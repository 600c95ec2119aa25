package apidrive.cluster.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.chunk.InventoryEntry;

/** Injects random faults into nodes, disks, clocks and the network, like Jepsen's nemesis, and finally ends them. */
final class Nemesis {
    private static final long MAX_MILLIS = 25 * 60_000;  // duration of a fault: twice the heal delay
    private static final long SOON_MILLIS = 1_000;

    private final World world;
    private final Timeline timeline;
    private final boolean hasClockFaults;
    private final List<Backup> backups = new ArrayList<>();

    private record Backup(SimulatedNode node, SimulatedDisk disk) {
    }

    Nemesis(World world) {
        this.world = world;
        this.timeline = world.timeline;
        this.hasClockFaults = timeline.chance(0.5);
    }

    /** Injects one random fault. */
    void act() {
        SimulatedNode node = world.nodes.get(timeline.random.nextInt(world.nodes.size()));
        long durationMillis = timeline.between(100, timeline.chance(0.5) ? 60_000 : MAX_MILLIS);
        switch (timeline.random.nextInt(16)) {
            case 0, 1 -> crash(node, durationMillis);
            case 2 -> loseDisk(node, durationMillis);
            case 3 -> removeNode(node);
            case 4 -> join();
            case 5 -> drain(node);
            case 6, 7 -> partition(durationMillis);
            case 8 -> pause(node, durationMillis);
            case 9 -> adjust(node);
            case 10 -> fill(node, durationMillis);
            case 11 -> lie(node, durationMillis);
            case 12 -> damage(node);
            case 13 -> backup(node);
            case 14 -> restore(durationMillis);
            default -> sleep();
        }
    }

    /** Ends all faults: starts stopped nodes, reconnects the network, and stops clock drift and lying. */
    void endFaults() {
        timeline.log("faults end");
        world.faults(Faults.NONE, false);
        world.reconnect();
        for (SimulatedNode node : world.members()) {
            node.isPaused = false;
            node.isLying = false;
            node.disk.isFull = false;
            node.adjust(1, Duration.ZERO);
            if (!node.isUp()) {
                node.start();
            }
        }
        world.up().forEach(node -> node.process.view().refresh());
        world.up().forEach(node -> node.process.run(() -> node.process.scrub.requestPass()));
    }

    /** Switches off the nodes that report that they are drained. */
    void switchOff() {
        for (SimulatedNode node : world.up()) {
            if (node.isDraining && node.process.handoff.drain().isDone() && !node.isLying) {
                timeline.log(node + " is drained and switched off");
                world.oracle.beforeSwitchOff(node);
                node.stop();
                node.isGone = true;
            }
        }
    }

    private void crash(SimulatedNode node, long durationMillis) {
        if (node.isUp()) {
            world.crash(node);
            restart(node, durationMillis);
        }
    }

    private void restart(SimulatedNode node, long durationMillis) {
        timeline.after(durationMillis, () -> {
            if (!node.isUp() && !node.isGone) {
                timeline.log(node + " starts");
                node.start();
            }
        });
    }

    private void loseDisk(SimulatedNode node, long durationMillis) {
        if (!node.isGone) {
            timeline.log(node + " loses its disk");
            world.oracle.beforeLoss(node);
            node.stop();
            node.disk = node.emptyDisk();
            node.epoch++;
            restart(node, durationMillis);
        }
    }

    private void removeNode(SimulatedNode node) {
        if (!node.isGone
                && world.members().stream().filter(SimulatedNode::isWritable).anyMatch(other -> other != node)) {
            timeline.log(node + " is gone for good");
            world.oracle.beforeLoss(node);
            node.stop();
            node.isGone = true;
        }
    }

    private void join() {
        if (world.members().size() < 9) {
            SimulatedNode node = world.join();
            timeline.log(node + " joins");
            node.start();
        }
    }

    private void drain(SimulatedNode node) {
        if (node.isWritable()
                && world.members().stream().filter(SimulatedNode::isWritable).anyMatch(other -> other != node)) {
            timeline.log(node + " starts draining");
            node.isDraining = true;
        }
    }

    private void partition(long durationMillis) {
        List<SimulatedNode> side = world.nodes.stream().filter(_ -> timeline.chance(0.5)).toList();
        boolean isOneWay = timeline.chance(0.3);
        timeline.log("the network is cut " + (isOneWay ? "one way " : "") + "around " + side);
        for (SimulatedNode from : side) {
            world.nodes.stream().filter(to -> !side.contains(to)).forEach(to -> {
                world.cut(from, to);
                if (!isOneWay) {
                    world.cut(to, from);
                }
            });
        }
        timeline.after(durationMillis, () -> {
            timeline.log("the network is reconnected");
            world.reconnect();
        });
    }

    private void pause(SimulatedNode node, long durationMillis) {
        if (node.isUp()) {
            timeline.log(node + " is paused");
            node.isPaused = true;
            timeline.after(durationMillis, () -> node.isPaused = false);
        }
    }

    private void adjust(SimulatedNode node) {
        if (!hasClockFaults) {
            return;
        }
        Duration jump = timeline.chance(0.3) ? Duration.ZERO
                : Duration.ofMinutes(timeline.between(-5 * 1_440, 5 * 1_440));
        double rate = timeline.chance(0.5) ? node.rate() : 0.95 + timeline.random.nextDouble() * 0.1;
        timeline.log("the clock of " + node + " jumps by " + jump + " and runs at " + rate);
        node.adjust(rate, jump);
        world.oracle.clockAdjusted(jump, rate);
    }

    private void fill(SimulatedNode node, long durationMillis) {
        timeline.log(node + " is full");
        node.disk.isFull = true;
        timeline.after(durationMillis, () -> node.disk.isFull = false);
    }

    private void lie(SimulatedNode node, long durationMillis) {
        timeline.log(node + " lies");
        node.isLying = true;
        node.lied = true;
        world.oracle.nodeLies();
        timeline.after(durationMillis, () -> node.isLying = false);
    }

    private void damage(SimulatedNode node) {
        if (!node.isGone) {
            for (InventoryEntry held : node.disk.intact(node.instant())) {
                if (timeline.chance(0.3)) {
                    timeline.log(Oracle.name(held.id()) + " is damaged on " + node);
                    world.oracle.beforeDamage(node, held.id());
                    node.disk.damaged.add(held.id());
                }
            }
        }
    }

    private void backup(SimulatedNode node) {
        if (!node.isGone) {
            timeline.log(node + " is backed up");
            backups.add(new Backup(node, node.disk.copy()));
        }
    }

    private void restore(long durationMillis) {
        Optional<Backup> found = backups.stream().filter(backup -> !backup.node().isGone).findFirst();
        if (found.isPresent()) {
            SimulatedNode node = found.get().node();
            timeline.log(node + " is restored from its backup");
            world.oracle.beforeLoss(node);
            node.stop();
            node.disk = found.get().disk().copy();
            node.epoch++;
            world.oracle.onRestore(node);
            restart(node, durationMillis);
        }
    }

    /** Skips hours or days, after all calls in progress have finished. */
    private void sleep() {
        if (timeline.isCalling()) {
            timeline.after(SOON_MILLIS, this::sleep);
            return;
        }
        Duration time = Duration.ofMinutes(timeline.between(60, 12 * 1_440));
        timeline.log("nothing happens for " + time);
        world.timeline.sleep(time);
    }
}
