package apidrive.peer.member;

import apidrive.wire.NodeId;

/** What one node holds of another, without the announcement: enough to see whether the lists differ. */
public record MemberSummary(NodeId id, long sequence, ObservedState observed) {
    public static MemberSummary of(MemberEntry entry) {
        return new MemberSummary(entry.announcement().id(), entry.announcement().sequence(), entry.observed());
    }
}
