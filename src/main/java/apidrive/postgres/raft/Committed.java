package apidrive.postgres.raft;

import java.util.List;

import io.microraft.model.log.SnapshotChunk;

/** The register's state after the log entry {@code index}; {@code isWritten} if that entry replaced the value. */
record Committed(long index, Revision revision, List<Voter> voters, boolean isWritten) {
    static Committed of(SnapshotChunk snapshot) {
        return new Committed(snapshot.getIndex(), (Revision) snapshot.getOperation(),
                Endpoint.votersOf(snapshot.getGroupMembersView().getVotingMembers()), false);
    }
}
