package apidrive.postgres.failover.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Server.Duty;

/** Raft's record: a compare-and-set register that works while a leader is connected to a majority of the voters. */
final class Register {
    private static final int MAX_VOTERS = 3;

    final List<UUID> voters = new ArrayList<>();
    Consumer<Roster> onChange = _ -> { };
    private final List<Roster> versions = new ArrayList<>();
    private final World world;
    private int committed;

    Register(World world) {
        this.world = world;
    }

    void found(Machine first) {
        versions.add(Roster.found(first.id, first.address));
        voters.add(first.id);
        first.hasRaftState = true;
    }

    int version() {
        return versions.size() - 1;
    }

    Roster at(int version) {
        return versions.get(version);
    }

    Roster current() {
        return at(version());
    }

    /** Whether the node reaches a leader, which then replicates the latest version to the voters that it reaches. */
    boolean reachesMajority(Machine node) {
        for (Machine leader : world.machines) {
            if (votes(leader) && world.connects(node, leader) && hasMajority(leader)) {
                int known = replicate(leader);
                if (known < committed) {
                    world.oracle.report(Harm.FORGOTTEN_ROSTER, "version " + known + " instead of " + committed);
                }
                committed = version();
                return true;
            }
        }
        return false;
    }

    void compareAndSet(Machine node, int expected, Roster next) {
        if (expected == version() && reachesMajority(node)) {
            Roster before = current();
            versions.add(next);
            reachesMajority(node);
            if (world.time.isTraced()) {
                world.log(node, World.describe(next));
            }
            world.oracle.checkChange(before, next);
            onChange.accept(next);
        }
    }

    /**
     * Removes one voter that is not in the roster, if the others have a working majority. Or else adds one server that
     * has a duty, and stays.
     */
    void adjustVoters(Machine node) {
        Roster roster = current();
        for (UUID id : voters) {
            if (roster.server(id).isEmpty() && 2 * world.machines.stream().filter(machine -> !machine.id.equals(id)
                    && votes(machine) && world.connects(node, machine)).count() > voters.size() - 1) {
                world.machines.stream().filter(machine -> votes(machine) && world.connects(node, machine))
                        .forEach(machine -> machine.storedVersion = version());
                voters.remove(id);
                return;
            }
        }
        for (Server server : roster.servers()) {
            Machine machine = world.machineOf(server);
            if (voters.size() < MAX_VOTERS && server.duty() != Duty.NONE && !server.isLeaving()
                    && !voters.contains(server.id()) && machine.id.equals(server.id()) && machine.isResponsive()
                    && machine.hasRaftState && world.connects(node, machine)) {
                machine.storedVersion = version();
                voters.add(server.id());
                world.log(machine, "votes");
                return;
            }
        }
    }

    private boolean votes(Machine machine) {
        return machine.isResponsive() && machine.intent != Intent.STOP && voters.contains(machine.id);
    }

    private boolean hasMajority(Machine leader) {
        int count = 0;
        for (Machine machine : world.machines) {
            count += votes(machine) && world.connects(leader, machine) ? 1 : 0;
        }
        return 2 * count > voters.size();
    }

    /** Returns the latest version that these voters had before. */
    private int replicate(Machine leader) {
        int known = 0;
        for (Machine machine : world.machines) {
            if (votes(machine) && world.connects(leader, machine)) {
                known = Math.max(known, machine.storedVersion);
                machine.storedVersion = version();
            }
        }
        return known;
    }
}
