package apidrive.peer.member;

/** Why something that a peer sent was not taken. */
public enum RejectionReason {
    /** The announcement is not signed by its node for this network. */
    WRONG_SIGNATURE,
    /** Something newer is known of the node. */
    OLDER_SEQUENCE,
    /** A rumour about a node, or a sequence of it, of which no announcement is known here. */
    UNKNOWN_NODE,
    /** The call names another network. */
    FOREIGN_NETWORK,
    /** The call's node has ids fall into more or fewer parts, and so places chunks elsewhere. */
    OTHER_PARTITIONS,
    /** The call is not signed by its sender, or not with the key of this closed network. */
    WRONG_KEY,
    /** The call is meant for another node. */
    WRONG_RECEIVER,
    /** The call was answered before or may have been, as may one of each peer after this node started. */
    REPEATED_CALL,
    /** The announced URL leads where peers are not called. */
    FORBIDDEN_ADDRESS,
    /** No room for another member: {@link MemberTable#MAX_MEMBERS}. */
    TABLE_FULL,
    /** Not what was agreed, or too much of it. */
    MALFORMED
}
