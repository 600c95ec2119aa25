package apidrive.postgres.failover.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.Timeline;
import apidrive.common.wire.NodeId;

/** The machines of one history, and the network between them. All times are simulated milliseconds. */
final class World {
    static final int MAX_MACHINES = 5;

    final Timeline time;
    /** Null in a history with all rules. */
    final Rule missingRule;
    final List<Machine> machines = new ArrayList<>();
    final Set<NodeId> forgotten = new HashSet<>();
    final Oracle oracle = new Oracle(this);
    final Register register = new Register(this);
    /** The probability that a message, a setting or a step is late, or that an action fails. */
    double trouble;
    /** Whether a clone can be damaged while it is written. */
    boolean hasBadDisks;
    private final long[][] cutUntil = new long[MAX_MACHINES][MAX_MACHINES];
    private long lastId;

    World(Timeline time, Rule missingRule) {
        this.time = time;
        this.missingRule = missingRule;
    }

    long now() {
        return time.millis();
    }

    boolean lacks(Rule rule) {
        return missingRule == rule;
    }

    UUID newId() {
        return new UUID(0, ++lastId);
    }

    /** Returns the machine at the server's address, which may have another identity by now. */
    Machine machineOf(Server server) {
        return machines.get(server.address().port());
    }

    boolean hasTrouble() {
        return time.chance(trouble);
    }

    /** Returns a time up to {@code usual}, or with some trouble up to {@code late}. */
    long delay(long usual, long late) {
        return time.between(1, hasTrouble() ? late : usual);
    }

    void cut(Machine from, Machine to, long until) {
        cutUntil[from.index][to.index] = from == to ? 0 : until;
    }

    boolean carries(Machine from, Machine to) {
        return now() >= cutUntil[from.index][to.index];
    }

    boolean connects(Machine one, Machine other) {
        return carries(one, other) && carries(other, one);
    }

    void log(Machine machine, Object event) {
        if (time.isTraced()) {
            time.log("machine " + machine.index + ": " + event);
        }
    }

    static String describe(Roster roster) {
        return "epoch " + roster.epoch() + " " + roster.phase() + " " + roster.protection()
                + roster.ending().map(ending -> " " + ending.cause()).orElse("") + " "
                + roster.servers().stream().map(World::describe).toList();
    }

    private static String describe(Server server) {
        return server.address().port() + "#" + server.id().getLeastSignificantBits() + " " + server.duty() + " "
                + server.caughtUp() + (server.canFollow() ? "" : " needs-clone") + " " + server.pages()
                + (server.isLeaving() ? " leaving" : "") + (server.suspectsPrimary() ? " suspects" : "")
                + (server.report().isPresent() ? " at " + server.report().getAsLong() : "");
    }
}
