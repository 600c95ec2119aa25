package apidrive.postgres.failover.rules;

/** One step of a node. Each can fail, or be cut off by a crash: the next observation shows what is left to do. */
public sealed interface Action {
    /** The steps without arguments. */
    enum Plain implements Action {
        WAIT,
        /** Stops the server without fail, and starts it as a standby that receives from no other. */
        RESTART,
        /** Lets the nodes finish their transactions and the standbys receive everything, then does a RESTART. */
        HAND_OVER,
        /** Makes the standby stop receiving. */
        DETACH,
        /** Makes the standby receive from the primary, under a name that contains the epoch. */
        FOLLOW,
        /** Sets {@link Roster#confirmers}, promotes the standby, and waits until it accepts writes. */
        PROMOTE,
        /** Sets {@link Roster#confirmers}. If commits needed no standby before, returns when all new ones do. */
        SET_CONFIRMERS,
        /**
         * Copies the promoted primary, sets the old data aside, and calls {@link Supervisor#recordClone}. The server
         * is down afterwards.
         */
        CLONE,
        /** Deletes the data that a clone has set aside, if there is any. */
        DELETE_OLD_DATA,
        /** Stops the server, and deletes all its data. */
        DISCARD;

        /** Whether the server is as the roster wants it, or must wait for others. Such steps repeat for ever. */
        public boolean isIdle() {
            return this == WAIT || this == DELETE_OLD_DATA;
        }
    }

    /** Replaces the roster, unless it has changed since it was read. The change may take effect at any later time. */
    record Propose(Roster next) implements Action {
    }
}
