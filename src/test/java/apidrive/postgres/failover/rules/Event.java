package apidrive.postgres.failover.rules;

/** What the {@link Nemesis} does to a machine. The first two are requests of the operator, and no faults. */
enum Event {
    SWITCH, DRAIN, STOP, KILL_JAVA, KILL_POSTGRES, CUT_POWER, CUT_ALL_POWER, PAUSE_JAVA, FREEZE_POSTGRES, FREEZE_BOTH,
    ISOLATE, CUT_LINK, CUT_ONE_WAY, SLOW_RECEIVE, SLOW_REPLAY, DROP_WAL, LOSE_DATA, LOSE_RAFT_STATE, LOSE_DISK,
    LOSE_MACHINE, FLIP_BIT
}
