package apidrive.postgres.failover.rules;

/** What must never happen in a simulated history. */
enum Harm {
    /** A newer primary lacks a confirmed commit, or a node has deleted its last copy. */
    LOST_COMMIT,
    /** A node holds a lease on a running primary, and may read or commit there, after a newer one is promoted. */
    TWO_EPOCHS,
    /** A commit needs no standby, although the operator has not removed the last. */
    ASYNCHRONOUS_COMMIT,
    /** The roster allows a failover, although no recorded standby has all confirmed commits. */
    UNPROTECTED_COMMIT,
    /** A standby that the roster relies on follows a log of which its own is no prefix. */
    DIVERGED_STANDBY,
    /** A damaged copy takes the place of another. */
    SPREAD_DAMAGE,
    /** A majority of the voters has forgotten a change of the roster. */
    FORGOTTEN_ROSTER,
    /** An epoch ends without a fault, and without a request. */
    NEEDLESS_FAILOVER,
    /** The faults have ended, but commits or voters do not return in time. */
    NO_RECOVERY;

    /** Ends a history. */
    static final class Done extends RuntimeException {
        private static final long serialVersionUID = 1;

        Done(Harm harm, String detail) {
            super(harm + ": " + detail, null, false, false);
        }
    }
}
