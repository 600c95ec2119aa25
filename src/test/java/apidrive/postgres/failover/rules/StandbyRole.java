package apidrive.postgres.failover.rules;

import java.util.OptionalLong;
import java.util.UUID;

/** A PostgreSQL in recovery: it receives, flushes and replays, each at its own pace. */
final class StandbyRole {
    /** Its {@code primary_conninfo}. Like a real standby, it receives from any server that runs at that address. */
    record Source(Machine machine, UUID ownId, long epoch) {
    }

    private final World world;
    private final Machine machine;
    private final Postgres server;
    private Source setting;
    private Source inEffect;
    /** The run of the source to which it is connected, or -1. */
    private int connectedRun = -1;
    private boolean hasStayedConnected;
    private long replayed;
    private long observedReplay;

    StandbyRole(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.server = machine.server;
        this.replayed = Math.max(0, server.flushed - world.time.between(0, 50));
        this.observedReplay = replayed;
    }

    /** Null makes it stop receiving. */
    void set(Source next) {
        setting = next;
        server.later(world.delay(100, 5_000), () -> {
            connectedRun = setting == inEffect ? connectedRun : -1;
            inEffect = setting;
        });
    }

    void work() {
        if (!world.hasTrouble()) {
            server.flushed = server.log.end();
        }
        replayed = world.now() < server.slowReplayUntil ? replayed : server.flushed;
        if (inEffect == null || !receive(inEffect.machine())) {
            connectedRun = -1;
            hasStayedConnected = false;
        }
    }

    LocalServer observe(long epoch) {
        boolean isStreaming = hasStayedConnected || replayed > observedReplay;
        hasStayedConnected = connectedRun >= 0;
        observedReplay = replayed;
        boolean isDetached = setting == null && inEffect == null || world.lacks(Rule.STOP_RECEIVING_BEFORE_REPORTING);
        boolean hasReplayed = replayed == server.log.end() || world.lacks(Rule.REPLAY_BEFORE_REPORTING);
        return new LocalServer.Standby(setting != null && setting.epoch() == epoch, isStreaming,
                isDetached && hasReplayed ? OptionalLong.of(replayed) : OptionalLong.empty());
    }

    /** Returns whether it is connected. An open connection still delivers WAL if only the way back is cut. */
    private boolean receive(Machine from) {
        Postgres source = from.server;
        boolean canAnswer = world.carries(machine, from);
        if (!source.answers() || !world.carries(from, machine) || connectedRun != source.run && !canAnswer) {
            return false;
        }
        Log offered = source.durableLog();
        if (!server.log.isPrefixOf(offered)) {
            if (!offered.isPrefixOf(server.log)) {
                world.oracle.checkDiverged(machine);
            }
            return false;
        }
        if (server.log.end() < source.keptFrom) {
            return false;
        }
        connectedRun = source.run;
        server.log = world.now() < server.slowReceiveUntil
                ? offered.upTo(Math.min(offered.end(), server.log.end() + 1)) : offered;
        if (canAnswer && source.primary != null) {
            PrimaryRole primary = source.primary;
            var feedback = new PrimaryRole.Feedback(inEffect.ownId(), inEffect.epoch(), server.flushed, replayed,
                    world.now());
            source.later(world.delay(20, 8_000), () -> primary.receive(feedback));
        }
        return true;
    }
}
