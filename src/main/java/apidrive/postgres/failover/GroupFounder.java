package apidrive.postgres.failover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.IntFunction;

import apidrive.common.os.DiskFiles;
import apidrive.postgres.database.DirectoryAddress;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.ServerPlan;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.ServerAddress;
import apidrive.postgres.raft.RaftRegister;
import apidrive.postgres.raft.Voter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the embedded directory of a lone node into a group whose only voter is that node. */
final class GroupFounder {
    private static final Logger LOG = LoggerFactory.getLogger(GroupFounder.class);

    private GroupFounder() {
    }

    /**
     * Returns the address of the new group. Throws {@link IllegalStateException}.
     *
     * @param home      the node's folder
     * @param addressAt returns this voter's address, given the port of its server
     */
    static DirectoryAddress found(Path home, EmbeddedDirectory directory, ServerPlan.Exposure exposure,
            IntFunction<ServerAddress> addressAt) {
        Path raftFolder = GroupMember.raftFolder(home);
        UUID group = UUID.randomUUID();
        try {
            ServerAddress address = addressAt.apply(directory.freePort(exposure));
            Voter self = new Voter(UUID.randomUUID(), address.node(), address.url());
            GroupRecord first = new GroupRecord(Roster.found(self.id(), address), directory.allowStandbys());
            DiskFiles.deleteTree(raftFolder);  // of an attempt that a crash has ended before any other node knew of it
            RaftRegister.found(raftFolder, group, self, first.bytes());
            directory.assignTo(group);
            LOG.info("a second full node joins, so the directory listens for other nodes on {}:{}", exposure.address(),
                    address.port());
            return first.address(group);
        } catch (IOException e) {
            throw new IllegalStateException("The directory cannot be shared with other nodes: " + e.getMessage(), e);
        }
    }
}
