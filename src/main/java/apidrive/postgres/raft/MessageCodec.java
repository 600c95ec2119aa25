package apidrive.postgres.raft;

import static apidrive.postgres.raft.LogCodec.MODELS;

import java.util.UUID;

import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;

/** Writes and reads MicroRaft's ten messages. The group is not part of them: {@link SealedCalls} checks it. */
final class MessageCodec {
    private MessageCodec() {
    }

    static Document write(RaftMessage message) {
        return writeBody(message).with("Sender", LogCodec.write(message.getSender())).with("Term", message.getTerm());
    }

    static RaftMessage read(UUID group, Fields body) {
        RaftEndpoint sender = LogCodec.readEndpoint(body.part("Sender"));
        int term = body.integer("Term");
        return switch (body.text("Type")) {
            case "append" -> MODELS.createAppendEntriesRequestBuilder().setGroupId(group).setSender(sender)
                    .setTerm(term).setPreviousLogTerm(body.integer("LogTerm"))
                    .setPreviousLogIndex(body.number("Index")).setCommitIndex(body.number("Commit"))
                    .setLogEntries(body.list("Entries", LogCodec::readEntry))
                    .setQuerySequenceNumber(body.number("Query")).setFlowControlSequenceNumber(body.number("Flow"))
                    .build();
            case "appended" -> MODELS.createAppendEntriesSuccessResponseBuilder().setGroupId(group).setSender(sender)
                    .setTerm(term).setLastLogIndex(body.number("Index")).setQuerySequenceNumber(body.number("Query"))
                    .setFlowControlSequenceNumber(body.number("Flow")).build();
            case "not-appended" -> MODELS.createAppendEntriesFailureResponseBuilder().setGroupId(group)
                    .setSender(sender).setTerm(term).setExpectedNextIndex(body.number("Index"))
                    .setQuerySequenceNumber(body.number("Query")).setFlowControlSequenceNumber(body.number("Flow"))
                    .build();
            case "snapshot" -> MODELS.createInstallSnapshotRequestBuilder().setGroupId(group).setSender(sender)
                    .setTerm(term).setSenderLeader(body.flag("Leader")).setSnapshotTerm(body.integer("LogTerm"))
                    .setSnapshotIndex(body.number("Index")).setTotalSnapshotChunkCount(1)
                    .setSnapshotChunk(body.optional("Snapshot").map(LogCodec::readSnapshot).orElse(null))
                    .setSnapshottedMembers(body.list("Sources", LogCodec::readEndpoint))
                    .setGroupMembersView(LogCodec.readMembers(body.part("Group")))
                    .setQuerySequenceNumber(body.number("Query")).setFlowControlSequenceNumber(body.number("Flow"))
                    .build();
            case "send-snapshot" -> MODELS.createInstallSnapshotResponseBuilder().setGroupId(group).setSender(sender)
                    .setTerm(term).setSnapshotIndex(body.number("Index")).setRequestedSnapshotChunkIndex(0)
                    .setQuerySequenceNumber(body.number("Query")).setFlowControlSequenceNumber(body.number("Flow"))
                    .build();
            case "request-pre-vote" -> MODELS.createPreVoteRequestBuilder().setGroupId(group).setSender(sender)
                    .setTerm(term).setLastLogTerm(body.integer("LogTerm")).setLastLogIndex(body.number("Index"))
                    .build();
            case "pre-vote" -> MODELS.createPreVoteResponseBuilder().setGroupId(group).setSender(sender).setTerm(term)
                    .setGranted(body.flag("Granted")).build();
            case "request-vote" -> MODELS.createVoteRequestBuilder().setGroupId(group).setSender(sender).setTerm(term)
                    .setLastLogTerm(body.integer("LogTerm")).setLastLogIndex(body.number("Index"))
                    .setSticky(body.flag("Sticky")).build();
            case "vote" -> MODELS.createVoteResponseBuilder().setGroupId(group).setSender(sender).setTerm(term)
                    .setGranted(body.flag("Granted")).build();
            case "start-election" -> MODELS.createTriggerLeaderElectionRequestBuilder().setGroupId(group)
                    .setSender(sender).setTerm(term).setLastLogTerm(body.integer("LogTerm"))
                    .setLastLogIndex(body.number("Index")).build();
            default -> throw Problem.MALFORMED.because("the type of the Raft message is unknown");
        };
    }

    private static Document writeBody(RaftMessage message) {
        if (message instanceof AppendEntriesRequest append) {
            return numbered("append", append.getQuerySequenceNumber(), append.getFlowControlSequenceNumber())
                    .with("LogTerm", append.getPreviousLogTerm()).with("Index", append.getPreviousLogIndex())
                    .with("Commit", append.getCommitIndex())
                    .with("Entries", append.getLogEntries().stream().map(LogCodec::write).toList());
        }
        if (message instanceof AppendEntriesSuccessResponse success) {
            return numbered("appended", success.getQuerySequenceNumber(), success.getFlowControlSequenceNumber())
                    .with("Index", success.getLastLogIndex());
        }
        if (message instanceof AppendEntriesFailureResponse failure) {
            return numbered("not-appended", failure.getQuerySequenceNumber(), failure.getFlowControlSequenceNumber())
                    .with("Index", failure.getExpectedNextIndex());
        }
        if (message instanceof InstallSnapshotRequest install) {
            SnapshotChunk snapshot = install.getSnapshotChunk();
            return numbered("snapshot", install.getQuerySequenceNumber(), install.getFlowControlSequenceNumber())
                    .with("Leader", install.isSenderLeader()).with("LogTerm", install.getSnapshotTerm())
                    .with("Index", install.getSnapshotIndex())
                    .with("Snapshot", snapshot == null ? null : LogCodec.write(snapshot))
                    .with("Sources", LogCodec.write(install.getSnapshottedMembers()))
                    .with("Group", LogCodec.write(install.getGroupMembersView()));
        }
        if (message instanceof InstallSnapshotResponse request) {
            return numbered("send-snapshot", request.getQuerySequenceNumber(), request.getFlowControlSequenceNumber())
                    .with("Index", request.getSnapshotIndex());
        }
        return writeElection(message);
    }

    private static Document writeElection(RaftMessage message) {
        if (message instanceof PreVoteRequest request) {
            return withLastEntry("request-pre-vote", request.getLastLogTerm(), request.getLastLogIndex());
        }
        if (message instanceof PreVoteResponse vote) {
            return new Document().with("Type", "pre-vote").with("Granted", vote.isGranted());
        }
        if (message instanceof VoteRequest request) {
            return withLastEntry("request-vote", request.getLastLogTerm(), request.getLastLogIndex())
                    .with("Sticky", request.isSticky());
        }
        if (message instanceof VoteResponse vote) {
            return new Document().with("Type", "vote").with("Granted", vote.isGranted());
        }
        TriggerLeaderElectionRequest request = (TriggerLeaderElectionRequest) message;
        return withLastEntry("start-election", request.getLastLogTerm(), request.getLastLogIndex());
    }

    private static Document numbered(String type, long query, long flow) {
        return new Document().with("Type", type).with("Query", query).with("Flow", flow);
    }

    private static Document withLastEntry(String type, int term, long index) {
        return new Document().with("Type", type).with("LogTerm", term).with("Index", index);
    }
}
