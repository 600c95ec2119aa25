package apidrive.cluster.replication;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySigner;
import apidrive.common.placement.Placement;
import apidrive.common.wire.NodeId;

/**
 * A simulated node: its disk and clock, which survive restarts, and its process while it is running. Each has a
 * directory of its own on that disk, with the node's key.
 */
final class SimulatedNode implements InstantSource {
    final int number;
    final NodeKey key;
    final NodeId id;
    final Placement.Server server;
    private final World world;
    List<Member> known = List.of();
    long sequence;
    SimulatedDisk disk;
    long epoch = 1;
    NodeProcess process;
    boolean isDraining;
    boolean isGone;
    boolean isPaused;
    boolean isLying;
    boolean lied;
    long lostDiskAt = -600_000;
    final long joined;
    private Duration ahead;
    private double rate = 1;
    private Instant rateSetAt;

    /** {@code key} selects the key pair, which determines the id. */
    SimulatedNode(int number, int key, World world, String zone, double weight) {
        this.number = number;
        this.world = world;
        this.key = GossipView.key(key);
        this.id = this.key.id();
        this.disk = emptyDisk();
        this.server = new Placement.Server(id, zone, weight);
        this.joined = world.timeline.millis() == 0 ? Long.MIN_VALUE / 2 : world.timeline.millis();
        this.rateSetAt = world.timeline.time();
        this.ahead = Duration.ofHours(world.timeline.between(-24 * 20, 24 * 20));
    }

    /** Returns the time on this node's clock. */
    @Override
    public Instant instant() {
        Instant now = world.timeline.time();
        long drift = (long) (Duration.between(rateSetAt, now).toMillis() * (rate - 1));
        return now.plus(ahead).plusMillis(drift);
    }

    /** Sets the rate of the clock, and moves it by {@code jump}. */
    void adjust(double newRate, Duration jump) {
        Instant shown = instant();
        rateSetAt = world.timeline.time();
        ahead = Duration.between(rateSetAt, shown).plus(jump);
        rate = newRate;
    }

    SimulatedDisk emptyDisk() {
        return new SimulatedDisk(world.isClosed() ? World.DRIVE.key().id() : id);
    }

    DirectorySigner signer() {
        return new DirectorySigner(key, epoch);
    }

    double rate() {
        return rate;
    }

    boolean isUp() {
        return process != null;
    }

    /** Whether the node answers calls. */
    boolean answers() {
        return isUp() && !isPaused;
    }

    boolean isWritable() {
        return !isGone && !isDraining;
    }

    void start() {
        process = new NodeProcess(this, world);
        process.start();
    }

    void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    @Override
    public String toString() {
        return "n" + number;
    }
}
