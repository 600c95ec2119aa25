package apidrive.postgres.failover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import apidrive.common.os.DiskFiles;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.raft.RaftRegister;

/** What a voter has saved of its group, for commands. {@code home} is the node's folder. */
public record SavedGroup(Path home) {
    /** Returns the last roster that the voter knows to be committed; the others may have a later one. */
    public Optional<Roster> roster() {
        return RaftRegister.lastSaved(GroupMember.raftFolder(home))
                .map(value -> GroupRecord.parse(value.bytes()).roster());
    }

    /** Deletes the voter's Raft state. The node must be kept out of the folder. */
    public void delete() throws IOException {
        DiskFiles.deleteTree(GroupMember.raftFolder(home));
    }
}
