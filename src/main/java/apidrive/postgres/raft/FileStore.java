package apidrive.postgres.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;

/**
 * MicroRaft's storage: collects changes in memory, and writes the whole {@link SavedState} at each flush. After a
 * failed write MicroRaft terminates its node, and the next node starts from the file. Used only by the Raft thread.
 */
final class FileStore implements RaftStore {
    private final Path folder;
    private final UUID group;
    private final UUID id;
    private final Consumer<Committed> onCommit;
    private final List<LogEntry> entries;
    private int term;
    private Optional<RaftEndpoint> vote;
    private Optional<SnapshotChunk> snapshot;
    private boolean isDirty = true;  // the first write shows that the disk works, before the node takes part
    private volatile IOException failure;

    FileStore(Path folder, SavedState saved, Consumer<Committed> onCommit) {
        this.folder = folder;
        this.group = saved.group();
        this.id = saved.id();
        this.onCommit = onCommit;
        this.entries = new ArrayList<>(saved.entries());
        this.term = saved.term();
        this.vote = saved.vote();
        this.snapshot = saved.snapshot();
    }

    /** Why a write failed, if one did. Thread-safe. */
    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) throws IOException {
        flush();  // the id never changes, and the role follows from the members
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        // they are a placeholder: the first snapshot names the founder
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) throws IOException {
        term = state.getTerm();
        vote = Optional.ofNullable(state.getVotedFor());
        isDirty = true;
        flush();
    }

    @Override
    public void persistLogEntries(List<LogEntry> added) {
        isDirty |= entries.addAll(added);
    }

    /** Entries after the snapshot stay only if the log contains the snapshot's own entry (Raft paper, figure 13). */
    @Override
    public void persistSnapshotChunk(SnapshotChunk next) throws IOException {
        onCommit.accept(Committed.of(next));
        boolean isInLog = entries.stream()
                .anyMatch(entry -> entry.getIndex() == next.getIndex() && entry.getTerm() == next.getTerm());
        entries.removeIf(entry -> !isInLog || entry.getIndex() <= next.getIndex());
        snapshot = Optional.of(next);
        isDirty = true;
        flush();
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        isDirty |= entries.removeIf(entry -> entry.getIndex() >= index);
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        // they were removed when the snapshot was stored
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
        // only for incomplete snapshots, and a snapshot of one chunk is never incomplete
    }

    @Override
    public void flush() throws IOException {
        if (!isDirty) {
            return;
        }
        try {
            new SavedState(group, id, term, vote, snapshot, entries).write(folder);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        isDirty = false;
    }
}
