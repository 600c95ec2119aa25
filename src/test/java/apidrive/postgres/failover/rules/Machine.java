package apidrive.postgres.failover.rules;

import java.net.URI;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Observation.Intent;

/** A full node: its disk, its clock, its Java process and its PostgreSQL. */
final class Machine {
    final int index;
    final Postgres server;
    /** The speed of its monotonic clock. */
    final double clockRate;
    ServerAddress address;
    UUID id;
    /** Without it, the node has another id at each start. */
    boolean hasRaftState;
    /** The latest version of the roster in its Raft state. */
    int storedVersion;
    Intent intent = Intent.STAY;
    /** Whether the operator has ever drained or forgotten it. */
    boolean wasDismissed;
    /** Whether it is off for good. */
    boolean isGone;
    long pausedUntil;
    private final World world;
    /** Null while the Java process is not running. */
    private Driver driver;

    Machine(World world, String zone) {
        this.world = world;
        this.index = world.machines.size();
        this.server = new Postgres(world, this);
        this.clockRate = 0.9 + 0.1 * world.time.random.nextInt(3);
        this.id = world.newId();
        this.address = new ServerAddress(new NodeId(world.newId()), URI.create("http://node" + index), zone,
                "node" + index, index, "");
    }

    /** Starts the Java process, which first stops a server that the last process has left running. */
    void start() {
        if (driver == null && !isGone) {
            world.log(this, "starts");
            intent = intent == Intent.STOP ? Intent.STAY : intent;
            server.stop();
            if (world.lacks(Rule.START_AS_A_STANDBY) && world.now() > 0) {
                server.start(true);
            }
            id = hasRaftState ? id : world.newId();
            driver = new Driver(world, this);
            driver.start();
        }
    }

    void killJava() {
        driver = null;
        pausedUntil = 0;
    }

    void cutPower() {
        killJava();
        server.cutPower();
    }

    void loseRaftState() {
        cutPower();
        storedVersion = 0;
        hasRaftState &= world.lacks(Rule.NEW_IDENTITY_AFTER_LOST_STATE);
        id = hasRaftState ? id : world.newId();
    }

    void loseDisk() {
        loseRaftState();
        server.deleteData();
        address = new ServerAddress(new NodeId(world.newId()), address.url(), address.zone(), address.host(), index,
                address.certificate());
    }

    boolean isResponsive() {
        return driver != null && world.now() >= pausedUntil;
    }

    /** Runs a step of the present Java process, unless that has ended by then. A pause delays the step. */
    void later(long millis, Runnable step) {
        Driver process = driver;
        world.time.after(millis, () -> {
            if (process == null || driver != process) {
                return;
            }
            if (isResponsive()) {
                step.run();
            } else {
                later(pausedUntil - world.now(), step);
            }
        });
    }

    long nanos() {
        return (long) (world.now() * clockRate * 1e6) + index * 1_000_000_000_000L;
    }
}
