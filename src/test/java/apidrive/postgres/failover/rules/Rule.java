package apidrive.postgres.failover.rules;

import static apidrive.postgres.failover.rules.Event.CUT_LINK;
import static apidrive.postgres.failover.rules.Event.CUT_ONE_WAY;
import static apidrive.postgres.failover.rules.Event.CUT_POWER;
import static apidrive.postgres.failover.rules.Event.FLIP_BIT;
import static apidrive.postgres.failover.rules.Event.ISOLATE;
import static apidrive.postgres.failover.rules.Event.KILL_JAVA;
import static apidrive.postgres.failover.rules.Event.KILL_POSTGRES;
import static apidrive.postgres.failover.rules.Event.LOSE_RAFT_STATE;
import static apidrive.postgres.failover.rules.Event.SLOW_RECEIVE;
import static apidrive.postgres.failover.rules.Event.SLOW_REPLAY;

import java.util.List;

/**
 * The safety rules, each with the harm that it prevents, and the faults that soon show it. Where a history lacks one,
 * {@link RuleBreaker} rewrites the supervisor's actions, or the model asks {@link World#lacks}.
 */
enum Rule {
    CLOSE_THE_EPOCH_BEFORE_REPORTING(Harm.LOST_COMMIT, KILL_JAVA, SLOW_RECEIVE),
    STOP_RECEIVING_BEFORE_REPORTING(Harm.LOST_COMMIT, KILL_JAVA, SLOW_RECEIVE),
    REPLAY_BEFORE_REPORTING(Harm.LOST_COMMIT, SLOW_REPLAY, SLOW_RECEIVE, KILL_POSTGRES),
    WAIT_FOR_ALL_RECORDED_STANDBYS(Harm.LOST_COMMIT, SLOW_RECEIVE, KILL_POSTGRES),
    RANK_BY_EPOCH_BEFORE_POSITION(Harm.LOST_COMMIT, ISOLATE, KILL_POSTGRES),
    WAIT_FOR_LEASES(Harm.TWO_EPOCHS, KILL_JAVA),
    RECORD_A_STANDBY_BEFORE_IT_CONFIRMS(Harm.LOST_COMMIT, SLOW_REPLAY, SLOW_RECEIVE, CUT_POWER),
    LEAVE_THE_RECORD_LAST(Harm.LOST_COMMIT, SLOW_RECEIVE, CUT_LINK, CUT_POWER),
    NEVER_COMMIT_ASYNCHRONOUSLY(Harm.LOST_COMMIT, ISOLATE),
    START_AS_A_STANDBY(Harm.DIVERGED_STANDBY, CUT_POWER),
    CLONE_A_DIVERGED_PRIMARY(Harm.DIVERGED_STANDBY, ISOLATE),
    VERIFY_THE_PRIMARY_FOR_EACH_CLONE(Harm.SPREAD_DAMAGE, FLIP_BIT, CUT_POWER),
    VERIFY_A_CLONE_BEFORE_DELETING_OLD_DATA(Harm.SPREAD_DAMAGE, FLIP_BIT, CUT_POWER),
    NEW_IDENTITY_AFTER_LOST_STATE(Harm.FORGOTTEN_ROSTER, LOSE_RAFT_STATE, CUT_ONE_WAY);

    final Harm prevents;
    final List<Event> faults;

    Rule(Harm prevents, Event... faults) {
        this.prevents = prevents;
        this.faults = List.of(faults);
    }
}
