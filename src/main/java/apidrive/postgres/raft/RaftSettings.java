package apidrive.postgres.raft;

import java.util.logging.Level;
import java.util.logging.Logger;

import io.microraft.RaftConfig;
import io.microraft.RaftNode;

/** MicroRaft's timeouts, limits and log level. */
final class RaftSettings {
    private static final int HEARTBEAT_SECONDS = 1;  // the shortest that MicroRaft allows
    private static final int LEADER_TIMEOUT_SECONDS = 3;  // two heartbeats may be lost
    private static final int ELECTION_TIMEOUT_MILLIS = 400;  // RaftThread lengthens it if elections fail
    private static final int MAX_ENTRIES_IN_MESSAGE = 5;
    /** The file stays small, and a node that is added again never replays its own removal. */
    private static final int COMMITS_PER_SNAPSHOT = 1;
    /** Far more than needed, because a leader that cannot append the first entry of its term never commits again. */
    private static final int MAX_UNCOMMITTED_ENTRIES = 10_000;
    /** The logging system forgets the level of a logger that is not referenced. */
    private static final Logger MICRORAFT = Logger.getLogger("io.microraft");

    static {
        // MicroRaft warns several times a second while a voter is down. A level that the operator has set stays.
        if (MICRORAFT.getLevel() == null) {
            MICRORAFT.setLevel(Level.OFF);
        }
    }

    private RaftSettings() {
    }

    static RaftNode.RaftNodeBuilder builder() {
        return RaftNode.newBuilder().setClock(Uptime.CLOCK).setConfig(RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(HEARTBEAT_SECONDS).setLeaderHeartbeatTimeoutSecs(LEADER_TIMEOUT_SECONDS)
                .setLeaderElectionTimeoutMillis(ELECTION_TIMEOUT_MILLIS)
                .setAppendEntriesRequestBatchSize(MAX_ENTRIES_IN_MESSAGE - 1)  // it sends one more than this
                .setCommitCountToTakeSnapshot(COMMITS_PER_SNAPSHOT).setMaxPendingLogEntryCount(MAX_UNCOMMITTED_ENTRIES)
                .setTransferSnapshotsFromFollowersEnabled(false).build());
    }
}
