package apidrive.postgres.failover.rules;

import java.util.Set;

import apidrive.postgres.failover.rules.LocalServer.Unavailable;

/** A PostgreSQL server and its data. What it does as a standby or a primary is in the objects for these roles. */
final class Postgres {
    /** All that is written or received; null without data. */
    Log log;
    /** The data that a clone has set aside, or null. */
    Log setAside;
    /** Whether a page of the data is damaged, and whether the data came with that damage. */
    boolean isDamaged;
    boolean isDamagedClone;
    /** What its node has found out about that since the process started. */
    Pages pages = Pages.UNVERIFIED;
    long flushed;
    /** Earlier WAL is no longer kept for standbys. */
    long keptFrom;
    /** At most one of the roles is not null. */
    StandbyRole standby;
    PrimaryRole primary;
    /** Changes whenever the process ends. */
    int run;
    long frozenUntil;
    long slowReceiveUntil;
    long slowReplayUntil;
    /** When a supervisor last worked with this process. */
    long supervisedAt;
    private final World world;
    private final Machine machine;
    private boolean isStarting;

    Postgres(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
    }

    void start(boolean acceptsWrites) {
        if (log == null) {
            return;
        }
        isStarting = true;
        later(100 + world.delay(600, 8_000), () -> {
            isStarting = false;
            flushed = log.end();
            standby = new StandbyRole(world, machine);
            if (acceptsWrites) {
                promote(0, new Confirmers(false, Set.of()));
            }
            work();
            later(world.delay(1_000, 10_000), this::scan);
        });
    }

    /** Ends the process. The operating system still has what is not flushed. */
    void stop() {
        run++;
        pages = Pages.UNVERIFIED;
        isStarting = false;
        standby = null;
        primary = null;
        frozenUntil = 0;
        supervisedAt = Integer.MIN_VALUE;
    }

    void cutPower() {
        stop();
        log = durableLog();
    }

    void deleteData() {
        stop();
        log = null;
        setAside = null;
    }

    void install(Log copy) {
        log = copy;
        flushed = copy.end();
        keptFrom = copy.end();
    }

    /** Replays all that it has received, and begins a fork. */
    void promote(long epoch, Confirmers confirmers) {
        world.oracle.checkPromotion(epoch, log);
        log = log.forked();
        flushed = log.end();
        standby = null;
        primary = new PrimaryRole(world, machine, epoch, confirmers);
    }

    Log durableLog() {
        return log == null ? null : log.upTo(flushed);
    }

    boolean answers() {
        return (standby != null || primary != null) && world.now() >= frozenUntil;
    }

    LocalServer observe(Roster roster) {
        if (log == null) {
            return Unavailable.MISSING;
        }
        if (world.now() < frozenUntil) {
            return Unavailable.SILENT;
        }
        if (!answers()) {
            return isStarting ? Unavailable.STARTING : Unavailable.DOWN;
        }
        supervisedAt = world.now();
        return primary != null ? primary.observe(roster.epoch()) : standby.observe(roster.epoch());
    }

    /** Runs a step of the present process, unless that has ended by then. A freeze delays the step. */
    void later(long millis, Runnable step) {
        int process = run;
        world.time.after(millis, () -> {
            if (run == process && world.now() >= frozenUntil) {
                step.run();
            } else if (run == process) {
                later(frozenUntil - world.now(), step);
            }
        });
    }

    private void scan() {
        pages = isDamaged ? Pages.DAMAGED : Pages.VERIFIED;
        later(world.time.between(1_000, 15_000), this::scan);
    }

    private void work() {
        if (primary != null) {
            primary.work();
        } else {
            standby.work();
        }
        later(world.time.between(50, 350), this::work);
    }
}
