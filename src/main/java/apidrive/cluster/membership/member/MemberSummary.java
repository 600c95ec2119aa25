package apidrive.cluster.membership.member;

import apidrive.common.wire.NodeId;

/** A member without its announcement: enough to see whether two lists differ. */
public record MemberSummary(NodeId id, long sequence, ObservedState observed) {
    public static MemberSummary of(MemberEntry entry) {
        return new MemberSummary(entry.announcement().id(), entry.announcement().sequence(), entry.observed());
    }
}
