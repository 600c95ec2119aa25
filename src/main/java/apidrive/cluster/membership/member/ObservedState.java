package apidrive.cluster.membership.member;

/** The state of a peer as this node sees it. The ordinals are part of the binary format. */
public enum ObservedState {
    /** Answers probes, or no node has reported otherwise. */
    ALIVE,
    /** Missed a probe; still used while it has time to refute the suspicion. */
    SUSPECT,
    /** Did not refute a suspicion in time. */
    DEAD,
    /** Dead for so long that it is no longer listed; only a newer announcement brings it back. */
    FORGOTTEN
}
