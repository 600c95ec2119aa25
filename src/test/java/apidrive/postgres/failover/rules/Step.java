package apidrive.postgres.failover.rules;

import apidrive.postgres.failover.rules.Action.Plain;

/**
 * One action on a node's own server. Long ones have parts, between which the node can crash.
 *
 * @param roster the one on which the action was decided
 * @param done   lets the node go on, whether the action has succeeded or not
 */
record Step(World world, Machine machine, Roster roster, Runnable done) {
    private static final long HOLD = 1_000;

    void run(Plain action, Runnable onCloned) {
        if (action == Plain.WAIT || action != Plain.RESTART && world.hasTrouble()) {
            done.run();
            return;
        }
        if (action != Plain.DELETE_OLD_DATA) {
            world.log(machine, action);
        }
        switch (action) {
            case RESTART -> restart();
            case HAND_OVER -> handOver();
            case PROMOTE -> promote();
            case CLONE -> copy(world.machineOf(roster.primary()), onCloned);
            default -> {
                change(action, machine.server);
                done.run();
            }
        }
    }

    private void change(Plain action, Postgres server) {
        if (action == Plain.DISCARD) {
            world.oracle.checkDeletion(server::deleteData);
        } else if (action == Plain.DELETE_OLD_DATA && server.setAside != null) {
            world.oracle.checkReplacement(machine);
            world.oracle.checkDeletion(() -> server.setAside = null);
        } else if (action == Plain.SET_CONFIRMERS && server.answers() && server.primary != null) {
            server.primary.set(roster.confirmers());
        } else if (action == Plain.DETACH && server.answers() && server.standby != null) {
            server.standby.set(null);
        } else if (action == Plain.FOLLOW && server.answers() && server.standby != null) {
            server.standby.set(new StandbyRole.Source(world.machineOf(roster.primary()), machine.id, roster.epoch()));
        }
    }

    private void restart() {
        machine.server.stop();
        machine.later(world.delay(100, 3_000), () -> {
            if (!world.hasTrouble()) {
                machine.server.start(false);
            }
            done.run();
        });
    }

    private void handOver() {
        if (machine.server.primary != null) {
            machine.server.primary.heldUntil = world.now() + HOLD;
        }
        machine.later(HOLD, this::restart);
    }

    /** The server may act on the request after the node has stopped waiting for it. */
    private void promote() {
        Postgres server = machine.server;
        if (server.answers() && server.standby != null) {
            server.later(world.delay(200, 6_000), () -> {
                if (server.standby != null) {
                    server.promote(roster.epoch(), roster.confirmers());
                }
            });
        }
        machine.later(200, done);
    }

    private void copy(Machine from, Runnable onCloned) {
        PrimaryRole source = from.server.primary;
        machine.later(500 + world.delay(3_000, 15_000), () -> {
            if (source == null || from.server.primary != source || !from.server.answers()
                    || !world.connects(machine, from)) {
                done.run();
                return;
            }
            if (from.server.isDamaged && !world.lacks(Rule.VERIFY_THE_PRIMARY_FOR_EACH_CLONE)) {
                from.server.pages = Pages.DAMAGED;
                done.run();
                return;
            }
            world.oracle.checkClone(from, machine);
            Log copy = from.server.durableLog();
            Postgres server = machine.server;
            server.stop();
            world.oracle.checkDeletion(() -> {
                server.setAside = server.log == null ? server.setAside : server.log;
                server.log = null;
            });
            machine.later(world.delay(50, 2_000), () -> {
                server.install(copy);
                server.isDamagedClone = world.hasTrouble() && world.hasBadDisks;
                server.isDamaged = server.isDamagedClone;
                onCloned.run();
                done.run();
            });
        });
    }
}
