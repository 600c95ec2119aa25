package apidrive.postgres.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Observation.Contact;

/** One run of a node's Java process: the loop around the real {@link Supervisor}, and the heartbeat. */
final class Driver {
    private static final long MAJORITY_TIMEOUT = 7_000;
    private static final long HEAL_DELAY = 20_000;
    private static final long HEARTBEAT = 1_000;
    private static final long LEASE = 4_000;
    private static final long SUPERVISED_TIME = 2_000;

    private final World world;
    private final Machine machine;
    private final Register register;
    private final Map<NodeId, Long> lastAlive = new HashMap<>();
    private Supervisor supervisor;
    /** Of the roster; -1 before the first read. */
    private int version = -1;
    /** The primary of the last open epoch that it has read, or null. */
    private Machine directory;
    private long majorityAt;
    private long contactEpoch;
    private long answeredNanos;
    private long supervisedNanos;

    Driver(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.register = world.register;
        this.supervisor = new Supervisor(machine.id);
    }

    void start() {
        rest();
        machine.later(world.time.between(0, HEARTBEAT), this::beat);
    }

    private void rest() {
        machine.later(world.time.between(200, 600), this::read);
    }

    private void read() {
        if (register.reachesMajority(machine)) {
            boolean isStale = version >= 0 && world.hasTrouble();
            version = isStale ? (int) world.time.between(version, register.version()) : register.version();
            majorityAt = world.now();
            register.adjustVoters(machine);
        }
        if (version < 0 || world.now() - majorityAt > MAJORITY_TIMEOUT) {
            contactEpoch = 0;
            rest();
            return;
        }
        Roster roster = register.at(version);
        directory = roster.phase() == Roster.Phase.OPEN ? world.machineOf(roster.primary()) : directory;
        if (machine.hasRaftState && roster.server(machine.id).isEmpty()) {
            retire();
            rest();
            return;
        }
        machine.hasRaftState = roster.server(machine.id).isPresent();
        maybeLater(() -> {
            Observation seen = observe(roster);
            maybeLater(() -> decide(roster, seen));
        });
    }

    private void retire() {
        if (!register.voters.contains(machine.id)) {
            machine.server.stop();
            machine.hasRaftState = false;
            machine.id = world.newId();
            supervisor = new Supervisor(machine.id);
        }
    }

    private void decide(Roster roster, Observation seen) {
        Action real = supervisor.next(roster, seen, machine.nanos());
        Action action = world.missingRule == null ? real
                : new RuleBreaker(roster, machine, seen).rewrite(world.missingRule, real);
        maybeLater(() -> {
            if (action instanceof Action.Propose proposal) {
                propose(proposal.next());
            } else {
                new Step(world, machine, roster, this::rest).run((Action.Plain) action, supervisor::recordClone);
            }
        });
    }

    /** The node goes on without knowing the outcome, and the change may come after the node has crashed. */
    private void propose(Roster next) {
        int expected = version;
        if (!world.hasTrouble()) {
            world.time.after(world.delay(40, 15_000), () -> register.compareAndSet(machine, expected, next));
        }
        machine.later(50, this::read);
    }

    private Observation observe(Roster roster) {
        Set<NodeId> lost = new HashSet<>();
        for (Server server : roster.servers()) {
            NodeId node = server.address().node();
            Machine other = world.machineOf(server);
            if (!lastAlive.containsKey(node)
                    || other.address.node().equals(node) && other.isResponsive() && world.connects(machine, other)) {
                lastAlive.put(node, world.now());
            } else if (world.now() - lastAlive.get(node) > HEAL_DELAY && !world.forgotten.contains(node)) {
                lost.add(node);
            }
        }
        return new Observation(machine.address, machine.intent, machine.server.observe(roster), machine.server.pages,
                probe(roster), lost, world.forgotten, world.time.time());
    }

    private Contact probe(Roster roster) {
        long nanos = machine.nanos();
        Server primary = roster.primary();
        Machine other = world.machineOf(primary);
        boolean answers = other.server.answers() && world.connects(machine, other)
                && other.address.equals(primary.address());
        boolean isSupervised = answers && other.id.equals(primary.id())
                && world.now() - other.server.supervisedAt < SUPERVISED_TIME;
        boolean isNew = contactEpoch != roster.epoch();
        contactEpoch = roster.epoch();
        answeredNanos = answers || isNew ? nanos : answeredNanos;
        supervisedNanos = isSupervised ? nanos : isNew ? nanos - SUPERVISED_TIME * 1_000_000 : supervisedNanos;
        return new Contact(Duration.ofNanos(nanos - answeredNanos), Duration.ofNanos(nanos - supervisedNanos));
    }

    private void beat() {
        if (directory != null && directory.server.primary != null && directory.server.answers()
                && world.connects(machine, directory)) {
            directory.server.primary.commit(world.now() + (long) (LEASE / machine.clockRate));
        }
        machine.later(HEARTBEAT, this::beat);
    }

    private void maybeLater(Runnable step) {
        if (world.hasTrouble()) {
            machine.later(world.delay(1_000, 20_000), step);
        } else {
            step.run();
        }
    }
}
