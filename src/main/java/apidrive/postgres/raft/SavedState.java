package apidrive.postgres.raft;

import static apidrive.postgres.raft.LogCodec.MODELS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.config.SecretFile;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.persistence.RestoredRaftState;

/**
 * All that a voter must not forget. It is one file of two lines: a SHA-256 checksum, and BSON in base64.
 *
 * @param snapshot the last committed state that this voter knows; empty until it has been added to the group
 * @param entries  the log after the snapshot
 */
record SavedState(UUID group, UUID id, int term, Optional<RaftEndpoint> vote, Optional<SnapshotChunk> snapshot,
        List<LogEntry> entries) {
    private static final String FILE = "state";
    private static final int FORMAT = 1;

    /** The state of a node that waits to be added. */
    static SavedState empty(UUID group, UUID id) {
        return new SavedState(group, id, 0, Optional.empty(), Optional.empty(), List.of());
    }

    /** The log begins with a snapshot, from which every later voter learns the members. */
    static SavedState founding(UUID group, Voter founder, Revision first) {
        List<RaftEndpoint> members = List.of(new Endpoint(founder));
        return new SavedState(group, founder.id(), 1, Optional.empty(),
                Optional.of(LogCodec.snapshot(1, 1, first, view(1, members))), List.of());
    }

    /** Empty if the file is missing or damaged. Throws {@link UncheckedIOException} if it cannot be read. */
    static Optional<SavedState> read(Path folder) {
        List<String> lines;
        try {
            lines = Files.readAllLines(folder.resolve(FILE), ISO_8859_1);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the Raft state in " + folder, e);
        }
        if (lines.size() != 2 || !lines.get(0).equals(checksum(lines.get(1)))) {
            return Optional.empty();
        }
        Fields state = Fields.parse(lines.get(1));
        if (state.integer("Format") != FORMAT) {
            throw new IllegalStateException("The Raft state in " + folder + " is newer than this build.");
        }
        return Optional.of(new SavedState(state.uuid("Group"), state.uuid("Id"), state.integer("Term"),
                state.optional("Vote").map(LogCodec::readEndpoint),
                state.optional("Snapshot").map(LogCodec::readSnapshot), state.list("Entries", LogCodec::readEntry)));
    }

    static boolean exists(Path folder) {
        return Files.exists(folder.resolve(FILE));
    }

    static void delete(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(FILE));
    }

    /** Deletes the temporary files that a crash during {@link #write} has left. */
    static void deleteDrafts(Path folder) throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(folder, FILE + "*.tmp")) {
            for (Path draft : drafts) {
                Files.deleteIfExists(draft);
            }
        }
    }

    /** Replaces the file atomically; it is on disk when this returns. */
    void write(Path folder) throws IOException {
        String text = Fields.toBase64(new Document().with("Group", group.toString()).with("Id", id.toString())
                .with("Format", FORMAT).with("Term", term).with("Vote", vote.map(LogCodec::write).orElse(null))
                .with("Snapshot", snapshot.map(LogCodec::write).orElse(null))
                .with("Entries", entries.stream().map(LogCodec::write).toList()));
        SecretFile.replace(folder.resolve(FILE), List.of(checksum(text), text));
    }

    /**
     * The state as MicroRaft takes it. The role follows from the snapshot, because MicroRaft fails to restore a
     * learner that its snapshot makes a voter; it promotes the node again if the log says so.
     */
    RestoredRaftState restore(Endpoint self) {
        boolean isVoter = snapshot.filter(last -> last.getGroupMembersView().getVotingMembers().contains(self))
                .isPresent();
        return new RestoredRaftState(
                MODELS.createRaftEndpointPersistentStateBuilder().setLocalEndpoint(self).setVoting(isVoter).build(),
                view(0, List.of(Endpoint.PLACEHOLDER)),
                MODELS.createRaftTermPersistentStateBuilder().setTerm(term).setVotedFor(vote.orElse(null)).build(),
                snapshot.map(last -> MODELS.createSnapshotEntryBuilder().setIndex(last.getIndex())
                        .setTerm(last.getTerm()).setGroupMembersView(last.getGroupMembersView())
                        .setSnapshotChunks(List.of(last)).build()).orElse(null),
                entries);
    }

    private static RaftGroupMembersView view(long index, List<RaftEndpoint> voters) {
        return MODELS.createRaftGroupMembersViewBuilder().setLogIndex(index).setMembers(voters)
                .setVotingMembers(voters).build();
    }

    private static String checksum(String text) {
        return HexFormat.of().formatHex(Digest.begin("SHA-256").digest(text.getBytes(ISO_8859_1)));
    }
}
