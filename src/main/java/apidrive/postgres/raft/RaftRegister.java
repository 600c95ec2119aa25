package apidrive.postgres.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.Seal;

/**
 * One value with compare-and-set, on which the full nodes of a group agree. Every full node has a register; only
 * voters store the value. A disk failure is thrown as {@link UncheckedIOException}. Thread-safe.
 */
public final class RaftRegister implements AutoCloseable {
    /**
     * A committed state.
     *
     * @param version 1 at first; each successful {@link #compareAndSet} adds one, a change of voters does not
     * @param bytes   at most 64 KiB; the caller must not modify them
     * @param voters  the committed voting members
     */
    public record Value(long version, byte[] bytes, List<Voter> voters) {
    }

    /**
     * How this node reaches the others.
     *
     * @param url       this node's base URL
     * @param fullNodes the full nodes that gossip finds reachable; must not block. These URLs override a voter's own
     */
    public record Peers(PeerClient client, Seal seal, NodeId self, URI url, Supplier<Map<NodeId, URI>> fullNodes) {
    }

    private final UUID group;
    private final KnownState known;
    private final SealedCalls calls;
    private final LocalVoter local;
    private final LeaderCalls leader;
    private final Poller poller;

    private RaftRegister(Path folder, UUID group, Peers peers, Runnable onChange) {
        this.group = group;
        this.known = new KnownState(onChange);
        this.calls = new SealedCalls(group, peers.self(), peers.client(), peers.seal());
        Outbox outbox = new Outbox(calls, peers.fullNodes());
        this.local = new LocalVoter(folder, group, saved -> new RunningNode(saved,
                new Voter(saved.id(), peers.self(), peers.url()), new FileStore(folder, saved, known::applied),
                outbox));
        this.leader = new LeaderCalls(peers.self(), calls, local, known, peers.fullNodes());
        this.poller = new Poller(local, known, leader);
    }

    /** Atomically replaces the folder's state with that of a new group, whose only voter is {@code self}. */
    public static void found(Path folder, UUID group, Voter self, byte[] first) {
        try {
            SavedState.founding(group, self, new Revision(1, first)).write(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the Raft state in " + folder, e);
        }
    }

    /** The group of the folder's state; empty if the state is missing or damaged. */
    public static Optional<UUID> groupIn(Path folder) {
        return SavedState.read(folder).map(SavedState::group);
    }

    /** The last committed value in the folder, which may be old; empty on a node that was never added as a voter. */
    public static Optional<Value> lastSaved(Path folder) {
        return SavedState.read(folder).flatMap(SavedState::snapshot).map(Committed::of).map(RaftRegister::valueOf);
    }

    /**
     * Opens the register without waiting for the network. A state of another group counts as missing.
     *
     * @param onChange runs when {@link #current} has a newer version or other voters; must not block or throw
     */
    public static RaftRegister open(Path folder, UUID group, Peers peers, Runnable onChange) {
        return new RaftRegister(folder, group, peers, onChange);
    }

    /** The routes that other registers call. They need no gossip membership, and ignore calls without a register. */
    public static List<PeerRoute> routes(Supplier<Optional<RaftRegister>> register) {
        return Stream.of(SealedCalls.MESSAGE, SealedCalls.REQUEST).<PeerRoute>map(path ->
                new PeerRoute.Of(path, SealedCalls.MAX_BYTES, false, (sender, body) ->
                        register.get().map(open -> open.answer(path, sender, body)).orElse(List.of()))).toList();
    }

    /** This node's voter id: the one in its state, or a new one if the state is missing or damaged. */
    public UUID id() {
        return local.id();
    }

    /**
     * The newest known value, without waiting. Empty until a leader has answered this register once; from then on it
     * never goes back, and includes this register's own writes. Voters learn of a commit at once, others in a second.
     */
    public Optional<Value> current() {
        return known.current().map(RaftRegister::valueOf);
    }

    /**
     * Replaces the value if it has this version. Returns within two seconds: false if the version differs, and then
     * {@link #current} is up to date; also false if the outcome is unknown, and then the write may still happen.
     */
    public boolean compareAndSet(long version, byte[] next) {
        return leader.run(new Revision(version + 1, next.clone()));
    }

    /** The time since a majority was last known to work, or since {@link #open}; under 1.5 s in a healthy group. */
    public Duration sinceMajority() {
        return known.sinceMajority(local.majorityTime());
    }

    /** Stores {@link #id}, so that this node can be added as a voter. Does nothing if it has a state already. */
    public void prepareToVote() {
        local.prepare();
    }

    /**
     * On the leader, starts one step towards these voters, without waiting; call it again and again on every node.
     * Members that are in neither argument are removed first. A new voter counts only after it has caught up, and a
     * group never gets more than three.
     *
     * @param version the version on which the caller has decided; the call is ignored if the leader has another
     */
    public void changeVoters(long version, Set<UUID> keep, List<Voter> add) {
        local.node().ifPresent(node -> node.changeVoters(version, Set.copyOf(keep), List.copyOf(add)));
    }

    /** Deletes the state of a voter that was removed. The node gets a new {@link #id}, and still reads and writes. */
    public void retire() {
        local.retire();
    }

    /**
     * Hands leadership over and stops the Raft node, with outgoing calls only. The state stays. From then on the
     * register uses the other voters, and reads from them every 50 ms.
     */
    public void stopVoting() {
        local.stop(RunningNode::handOverAndClose);
    }

    /** Stops all threads. It does not hand leadership over. */
    @Override
    public void close() {
        poller.close();
        local.stop(RunningNode::close);
    }

    private static Value valueOf(Committed state) {
        return new Value(state.revision().version(), state.revision().bytes(), state.voters());
    }

    private List<ByteBuffer> answer(String path, NodeId sender, byte[] body) {
        return calls.answer(path, sender, body, path.equals(SealedCalls.REQUEST) ? leader::answer : message -> {
            local.node().ifPresent(node -> node.receive(message.uuid("Receiver"), MessageCodec.read(group, message)));
            return new Document();
        });
    }
}
