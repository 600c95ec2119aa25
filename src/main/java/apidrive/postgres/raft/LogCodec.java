package apidrive.postgres.raft;

import java.net.URI;
import java.util.Collection;
import java.util.List;

import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;

/** Writes and reads the parts that Raft messages and the state file share. */
final class LogCodec {
    static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private LogCodec() {
    }

    static Document write(Voter voter) {
        return new Document().with("Id", voter.id().toString()).with("Node", voter.node().toString())
                .with("Url", voter.url().toString());
    }

    static Voter readVoter(Fields voter) {
        return new Voter(voter.uuid("Id"), new NodeId(voter.uuid("Node")), URI.create(voter.text("Url")));
    }

    static Document write(RaftEndpoint endpoint) {
        return write(Endpoint.voterOf(endpoint));
    }

    static RaftEndpoint readEndpoint(Fields voter) {
        return new Endpoint(readVoter(voter));
    }

    static List<Document> write(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(LogCodec::write).toList();
    }

    static Document write(Revision revision) {
        return new Document().with("Version", revision.version()).with("Bytes", revision.bytes());
    }

    static Revision readRevision(Fields revision) {
        return new Revision(revision.number("Version"), revision.bytes("Bytes"));
    }

    static Document write(Committed state) {
        return write(state.revision()).with("Index", state.index()).with("Written", state.isWritten())
                .with("Voters", state.voters().stream().map(LogCodec::write).toList());
    }

    static Committed readCommitted(Fields state) {
        return new Committed(state.number("Index"), readRevision(state), state.list("Voters", LogCodec::readVoter),
                state.flag("Written"));
    }

    static Document write(RaftGroupMembersView view) {
        return new Document().with("Index", view.getLogIndex()).with("Members", write(view.getMembers()))
                .with("Voters", write(view.getVotingMembers()));
    }

    static RaftGroupMembersView readMembers(Fields view) {
        return MODELS.createRaftGroupMembersViewBuilder().setLogIndex(view.number("Index"))
                .setMembers(view.list("Members", LogCodec::readEndpoint))
                .setVotingMembers(view.list("Voters", LogCodec::readEndpoint)).build();
    }

    static Document write(LogEntry entry) {
        Document written = new Document().with("Index", entry.getIndex()).with("Term", entry.getTerm());
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            return written.with("Change", new Document().with("Mode", change.getMode().name())
                    .with("Member", write(change.getEndpoint())).with("Members", write(change.getMembers()))
                    .with("Voters", write(change.getVotingMembers())));
        }
        return written.with("Revision", write((Revision) entry.getOperation()));
    }

    static LogEntry readEntry(Fields entry) {
        Object operation = entry.optional("Change").<Object>map(LogCodec::readChange)
                .orElseGet(() -> readRevision(entry.part("Revision")));
        return MODELS.createLogEntryBuilder().setIndex(entry.number("Index")).setTerm(entry.integer("Term"))
                .setOperation(operation).build();
    }

    static Document write(SnapshotChunk snapshot) {
        return write((Revision) snapshot.getOperation()).with("Index", snapshot.getIndex())
                .with("Term", snapshot.getTerm()).with("Group", write(snapshot.getGroupMembersView()));
    }

    static SnapshotChunk readSnapshot(Fields snapshot) {
        return snapshot(snapshot.number("Index"), snapshot.integer("Term"), readRevision(snapshot),
                readMembers(snapshot.part("Group")));
    }

    /** A snapshot always consists of one chunk. */
    static SnapshotChunk snapshot(long index, int term, Revision revision, RaftGroupMembersView members) {
        return MODELS.createSnapshotChunkBuilder().setIndex(index).setTerm(term).setOperation(revision)
                .setSnapshotChunkIndex(0).setSnapshotChunkCount(1).setGroupMembersView(members).build();
    }

    private static UpdateRaftGroupMembersOp readChange(Fields change) {
        return MODELS.createUpdateRaftGroupMembersOpBuilder()
                .setMode(MembershipChangeMode.valueOf(change.text("Mode")))
                .setEndpoint(readEndpoint(change.part("Member")))
                .setMembers(change.list("Members", LogCodec::readEndpoint))
                .setVotingMembers(change.list("Voters", LogCodec::readEndpoint)).build();
    }
}
