package apidrive.postgres.raft;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftLogStats;
import io.microraft.report.RaftNodeReport;
import io.microraft.report.RaftTerm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One MicroRaft node, from its start until it is closed or MicroRaft terminates it. Thread-safe. */
final class RunningNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
    private static final int MAX_WRITES = 8;  // uncommitted at one time, which limits the size of the state file

    private final RaftThread thread = new RaftThread();
    private final RegisterMachine machine = new RegisterMachine(this::voters);
    private final Semaphore writes = new Semaphore(MAX_WRITES);
    /** When each member last sent or confirmed a heartbeat of the current term, by {@link Uptime}. */
    private final Map<RaftEndpoint, Long> contacts = new ConcurrentHashMap<>();
    private final FileStore store;
    private final Outbox outbox;
    private final RaftNode node;
    private int loggedTerm;

    RunningNode(SavedState saved, Voter self, FileStore store, Outbox outbox) {
        this.store = store;
        this.outbox = outbox;
        this.node = RaftSettings.builder().setGroupId(saved.group()).setExecutor(thread).setTransport(outbox)
                .setRestoredState(saved.restore(new Endpoint(self))).setStateMachine(machine).setStore(store)
                .setRaftNodeReportListener(this::onReport).build();
        node.start();
    }

    boolean isTerminated() {
        return node.getStatus() == RaftNodeStatus.TERMINATED;
    }

    Optional<IOException> writeFailure() {
        return store.failure();
    }

    List<Voter> voters() {
        return Endpoint.votersOf(node.getCommittedMembers().getVotingMembers());
    }

    Optional<Voter> leader() {
        return Optional.ofNullable(node.getTerm().getLeaderEndpoint()).filter(_ -> !isTerminated())
                .map(outbox::locate);
    }

    /** Drops a message for another voter id, such as the one that this node had before it lost its state. */
    void receive(UUID receiver, RaftMessage message) {
        if (!receiver.equals(node.getLocalEndpoint().getId()) || isTerminated()) {
            return;
        }
        outbox.heardFrom(Endpoint.voterOf(message.getSender()));
        boolean isHeartbeat = message instanceof AppendEntriesRequest
                || message instanceof AppendEntriesSuccessResponse;
        if (isHeartbeat && message.getTerm() == node.getTerm().getTerm()) {
            contacts.put(message.getSender(), Uptime.millis());
        }
        if (message instanceof PreVoteResponse && message.getTerm() > node.getTerm().getTerm() + 1) {
            node.handle(termNotice(message));
        }
        node.handle(message);
    }

    /** When heartbeats last showed that this node is part of a majority, by {@link Uptime}; 0 if they do not. */
    long majorityTime() {
        Collection<RaftEndpoint> voters = node.getEffectiveMembers().getVotingMembers();
        RaftEndpoint self = node.getLocalEndpoint();
        if (isTerminated() || node.getTerm().getLeaderEndpoint() == null || !voters.contains(self)) {
            return 0;
        }
        return voters.stream().map(voter -> voter.equals(self) ? Uptime.millis() : contacts.getOrDefault(voter, 0L))
                .sorted(Comparator.reverseOrder()).toList().get(voters.size() / 2);
    }

    /** Reads or writes linearizably. The future fails unless this node is the leader. */
    CompletableFuture<Committed> run(Revision operation) {
        if (operation.isRead()) {
            return node.<Committed>query(operation, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                    .thenApply(Ordered::getResult);
        }
        if (!writes.tryAcquire()) {
            return CompletableFuture.failedFuture(new IllegalStateException("too many writes are uncommitted"));
        }
        return node.<Committed>replicate(operation).whenComplete((result, failure) -> writes.release())
                .thenApply(Ordered::getResult);
    }

    void changeVoters(long version, Set<UUID> keep, List<Voter> add) {
        if (!node.getLocalEndpoint().equals(node.getTerm().getLeaderEndpoint())) {
            return;
        }
        try {
            thread.submit(() -> {
                if (machine.version() == version) {
                    new VoterChange(node).step(keep, add);
                }
            });
        } catch (RejectedExecutionException _) {
            // this node has just been closed
        }
    }

    /**
     * Stops; a leader then tells its most advanced follower to start an election. MicroRaft's own transfer waits for
     * acknowledgements, which cannot arrive once the HTTP port is closed. For the same reason this node may have
     * stepped down already, while its followers still wait for it.
     */
    void handOverAndClose() {
        CompletableFuture<Ordered<RaftNodeReport>> last = node.getReport();
        close();
        Map<RaftEndpoint, Long> stored = last.join().getResult().getLog().getFollowerMatchIndices();
        RaftEndpoint self = node.getLocalEndpoint();
        if (!self.equals(node.getTerm().getVotedEndpoint())) {
            return;
        }
        RaftLogStats log = node.getReport().join().getResult().getLog();
        RaftMessage startElection = LogCodec.MODELS.createTriggerLeaderElectionRequestBuilder()
                .setGroupId(node.getGroupId()).setSender(self).setTerm(node.getTerm().getTerm())
                .setLastLogTerm(log.getLastLogOrSnapshotTerm()).setLastLogIndex(log.getLastLogOrSnapshotIndex())
                .build();
        node.getEffectiveMembers().getVotingMembers().stream().filter(voter -> !voter.equals(self))
                .max(Comparator.comparing(voter -> stored.getOrDefault(voter, 0L))).map(outbox::locate)
                .ifPresent(successor -> outbox.sendNow(successor, startElection).exceptionally(_ -> null).join());
    }

    /** When this returns, the node writes no more. */
    @Override
    public void close() {
        node.terminate();
        thread.close();
    }

    /**
     * MicroRaft ignores the term in a refused pre-vote, so a voter with the longer log and one with the higher term
     * would refuse each other for ever. A vote request with an empty log gets no vote, but makes it adopt the term.
     */
    private RaftMessage termNotice(RaftMessage refusal) {
        return LogCodec.MODELS.createVoteRequestBuilder().setGroupId(node.getGroupId()).setSender(refusal.getSender())
                .setTerm(refusal.getTerm()).setLastLogTerm(0).setLastLogIndex(0).setSticky(true).build();
    }

    private void onReport(RaftNodeReport report) {
        RaftTerm term = report.getTerm();
        if (term.getLeaderEndpoint() != null && term.getTerm() != loggedTerm) {
            loggedTerm = term.getTerm();
            thread.leaderElected();
            LOG.info("raft leader elected node={} term={}", Endpoint.voterOf(term.getLeaderEndpoint()).node(),
                    loggedTerm);
        }
    }
}
