package apidrive.cluster.membership.member;

/** Why a peer's call, rumour or announcement was rejected. */
public enum RejectionReason {
    /** The announcement is not signed by its node for this network. */
    WRONG_SIGNATURE,
    /** A newer announcement of the node is known. */
    OLDER_SEQUENCE,
    /** The rumour refers to a node or sequence whose announcement is not known here. */
    UNKNOWN_NODE,
    /** The call names another network. */
    FOREIGN_NETWORK,
    /** The caller uses a different number of partitions, and so would place chunks elsewhere. */
    PARTITION_MISMATCH,
    /** The call is not signed by its sender, or not with the key of this closed network. */
    WRONG_KEY,
    /** The call is meant for another node. */
    WRONG_RECEIVER,
    /** The call is or may be a replay. Expect one from each peer after this node starts. */
    REPLAYED_CALL,
    /** The announced URL resolves to an address that is not allowed for peers. */
    FORBIDDEN_ADDRESS,
    /** No room for another member: {@link MemberTable#MAX_MEMBERS}. */
    TABLE_FULL,
    /** The message is invalid or too large. */
    MALFORMED
}
