package apidrive.postgres.raft;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.report.RaftLogStats;
import io.microraft.report.RaftNodeReport;

/** Chooses the leader's next step towards the wanted voters. No step leaves a group without a working majority. */
final class VoterChange {
    private static final long MAX_SILENCE_MILLIS = 1_500;  // a member answers a heartbeat every second
    private static final long MAX_LAG = 2;  // log entries
    /**
     * Among four voters MicroRaft commits with two. A leader elected by two of the three that remain after a removal
     * could miss such a commit.
     */
    private static final int MAX_VOTERS = 3;

    private final RaftNode node;
    private final RaftNodeReport report;
    private final Collection<RaftEndpoint> members;
    private final Collection<RaftEndpoint> voters;

    /** Must be created and used in one task of the Raft thread. */
    VoterChange(RaftNode node) {
        this.node = node;
        this.report = node.getReport().join().getResult();
        this.members = report.getCommittedMembers().getMembers();
        this.voters = report.getCommittedMembers().getVotingMembers();
    }

    /** Does nothing while an entry is uncommitted: it may change the value on which the caller has decided. */
    void step(Set<UUID> keep, List<Voter> add) {
        RaftLogStats log = report.getLog();
        if (report.getRole() != RaftRole.LEADER || log.getCommitIndex() != log.getLastLogOrSnapshotIndex()) {
            return;
        }
        List<RaftEndpoint> added = add.stream().<RaftEndpoint>map(Endpoint::new).toList();
        List<RaftEndpoint> unwanted = members.stream()
                .filter(member -> !keep.contains(member.getId()) && !added.contains(member)).toList();
        if (!remove(unwanted) && !handOver(unwanted)) {
            add(added);
        }
    }

    private boolean remove(List<RaftEndpoint> unwanted) {
        Optional<RaftEndpoint> next = unwanted.stream().filter(member -> !isLeader(member))
                .filter(this::hasMajorityWithout).min(Comparator.comparing(this::isWorking));
        next.ifPresent(member -> change(member, MembershipChangeMode.REMOVE_MEMBER));
        return next.isPresent();
    }

    /**
     * A leader never removes itself; its successor does. A MicroRaft node with its own removal in its log still counts
     * its own vote, and could win an election that it has lost.
     */
    private boolean handOver(List<RaftEndpoint> unwanted) {
        if (!unwanted.contains(report.getEndpoint()) || !hasMajorityWithout(report.getEndpoint())) {
            return false;
        }
        Optional<RaftEndpoint> successor = voters.stream()
                .filter(voter -> !unwanted.contains(voter) && isWorking(voter)).findFirst();
        successor.ifPresent(node::transferLeadership);
        return successor.isPresent();
    }

    private void add(List<RaftEndpoint> added) {
        List<RaftEndpoint> missing = added.stream().filter(member -> !voters.contains(member)).toList();
        missing.stream().filter(member -> voters.size() < MAX_VOTERS && isWorking(member)).findFirst().ifPresentOrElse(
                learner -> change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER),
                () -> missing.stream().filter(member -> !members.contains(member)).findFirst()
                        .ifPresent(member -> change(member, MembershipChangeMode.ADD_LEARNER)));
    }

    private void change(RaftEndpoint member, MembershipChangeMode mode) {
        node.changeMembership(member, mode, report.getCommittedMembers().getLogIndex());
    }

    private boolean hasMajorityWithout(RaftEndpoint member) {
        List<RaftEndpoint> rest = voters.stream().filter(voter -> !voter.equals(member)).toList();
        return rest.stream().filter(this::isWorking).count() > rest.size() / 2;
    }

    private boolean isLeader(RaftEndpoint member) {
        return member.equals(report.getEndpoint());
    }

    private boolean isWorking(RaftEndpoint member) {
        long stored = report.getLog().getFollowerMatchIndices().getOrDefault(member, 0L);
        long silence = Uptime.millis() - report.getHeartbeatTimestamps().getOrDefault(member, 0L);
        return isLeader(member)
                || stored > 0 && report.getLog().getCommitIndex() - stored <= MAX_LAG && silence <= MAX_SILENCE_MILLIS;
    }
}
