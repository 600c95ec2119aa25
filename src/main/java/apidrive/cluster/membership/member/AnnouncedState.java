package apidrive.cluster.membership.member;

/** The state that a node announces for itself. The ordinals are part of the binary format. */
public enum AnnouncedState {
    /** Stores and serves. */
    ACTIVE,
    /** Serves its chunks but accepts no new ones. */
    READ_ONLY,
    /** Moves its chunks to other nodes so that it can be shut down. */
    DRAINING,
    /** Has left the network and is not probed, unless it announces itself again. */
    LEFT
}
