package apidrive.cluster.replication.write;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Futures;
import apidrive.common.job.Job;
import apidrive.common.owner.Owner;
import apidrive.common.placement.Placement;
import apidrive.common.problem.Problem;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;

/**
 * Stores a client's chunk on its replicas, and answers when a quorum of copies is durable. Thread-safe.
 *
 * <p>The copies of the quorum are sent at once. The others wait for the next call to the same node, at most for
 * {@link #LINGER}, because a call and its transaction cost as much as several chunks. If one of the first copies
 * fails, the others are sent at once. One node stores hints for the other replicas, in the same transaction as the
 * chunk; a hint is removed when its copy is confirmed. This node stores a copy itself only if it is a replica, or if
 * too few other nodes answer.
 */
public final class ReplicatedWriter {
    /** How long a copy outside the quorum waits to share a call. The timer may fire up to an eighth late. */
    public static final Duration LINGER = Duration.ofMillis(100);
    /** How long the replicas have to answer before fallback nodes get the chunk, too. */
    public static final Duration HEDGE_DELAY = Duration.ofSeconds(2);

    /**
     * The state of one write.
     *
     * @param deferred the targets outside of the quorum, whose copies may wait
     */
    private record Write(PendingWrite request, List<NodeId> deferred, WriteQuorum quorum,
            WriteHints hints) {
    }

    private final ClusterView network;
    private final LocalChunks local;
    private final PeerBatcher batcher;
    private final HintAckJob hintAcks;
    private final Lease lease;
    private final InstantSource clock;
    private final Executor hedgeTimer;
    private final AtomicLong fallbackCopies = new AtomicLong();

    /**
     * Creates the writer. {@code executor} starts calls to peers. {@code lingerTimer} runs a task after
     * {@link #LINGER}, {@code hedgeTimer} after {@link #HEDGE_DELAY}.
     */
    public ReplicatedWriter(ClusterView network, LocalChunks local, ReplicaStores peers, HealQueue queue, Lease lease,
            InstantSource clock, Executor executor, Executor lingerTimer, Executor hedgeTimer) {
        this.network = network;
        this.local = local;
        this.batcher = new PeerBatcher(peers, executor, lingerTimer);
        this.hintAcks = new HintAckJob(network.self(), queue, peers);
        this.lease = lease;
        this.clock = clock;
        this.hedgeTimer = hedgeTimer;
    }

    /** Returns the job that removes confirmed copies from the heal queue. */
    public Job hintAckJob() {
        return hintAcks;
    }

    /** Returns how many chunks are waiting to be sent to other nodes. */
    public int waiting() {
        return batcher.waiting();
    }

    /** Returns how many copies were sent to fallback nodes, because a replica was slow, full or down. */
    public long fallbackCopies() {
        return fallbackCopies.get();
    }

    /**
     * Stores the chunk for the object with the given pin, or with a lease if there is no pin. {@code object} is
     * present only for a root. The future fails with ID_TAKEN, CHUNK_BLOCKED, NO_FREE_SLOT, BUSY, OBJECT_DELETED if
     * the pin is released, or with the failure of the database. May throw BUSY at once.
     */
    public CompletableFuture<WriteResult> store(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin,
            Optional<StoredObject> object) {
        return store(new PendingWrite(chunk, writeConcern, pin, object, Set.of(), clock.instant()));
    }

    /** Stores a chunk with a lease that counts against {@code owner}. Fails like {@link #store}. */
    public CompletableFuture<WriteResult> lease(Chunk chunk, WriteConcern writeConcern, Owner owner) {
        return store(new PendingWrite(chunk, writeConcern, Optional.empty(), Optional.empty(), Set.of(owner.id()),
                clock.instant()));
    }

    private CompletableFuture<WriteResult> store(PendingWrite request) {
        Chunk chunk = request.chunk();
        WriteConcern writeConcern = request.writeConcern();
        Placement placement = network.placement();
        List<NodeId> ranking = placement.ranking(placement.partition(chunk.id()));
        List<NodeId> replicas = ranking.subList(0, Math.min(writeConcern.copies(), ranking.size()));
        int required = Math.min(writeConcern.ack(), network.size());
        boolean isOnlyReplica = replicas.isEmpty() ? network.acceptsChunks()
                : replicas.equals(List.of(network.self()));
        if (isOnlyReplica && required == 1) {
            return storeLocally(request);
        }
        ChunkInfo info = info(chunk, request.pin(), lease.from(request.began()).until());
        return replicate(request, required, replicas, ranking.subList(replicas.size(), ranking.size()))
                .thenApply(nodes -> new WriteResult(info, selfFirst(nodes)));
    }

    private CompletableFuture<WriteResult> storeLocally(PendingWrite request) {
        Chunk chunk = request.chunk();
        int copies = request.writeConcern().copies();
        Put put = request.pin().map(pin -> Put.pinned(chunk, copies, Set.of(), pin, request.object()))
                .orElseGet(() -> Put.leased(chunk, copies, Set.of()).withOwners(request.owners()));
        return local.store(put).thenApply(result -> {
            result.refusal().ifPresent(problem -> {
                throw ChunkProblems.of(problem, chunk.id());
            });
            return new WriteResult(info(chunk, request.pin(), result.leasedUntil()), List.of(network.self()));
        });
    }

    /** Sends the chunk to the reachable replicas, and to {@code others} or this node if those are not enough. */
    private CompletableFuture<List<NodeId>> replicate(PendingWrite request, int required, List<NodeId> replicas,
            List<NodeId> others) {
        NodeId self = network.self();
        List<NodeId> targets = replicas.stream().filter(network::isReachable)
                .filter(node -> !node.equals(self) || network.acceptsChunks()).toList();
        List<NodeId> fallbacks = new ArrayList<>(others.stream().filter(network::isReachable).toList());
        boolean includesSelf = targets.contains(self) || fallbacks.contains(self);
        if (!includesSelf && network.acceptsChunks()) {
            fallbacks.add(self);
        }
        List<NodeId> preferred = selfFirst(targets);
        NodeId hintNode = preferred.isEmpty() ? self : preferred.get(0);
        Write write = new Write(request, preferred.stream().skip(required).toList(),
                new WriteQuorum(required, targets, fallbacks),
                new WriteHints(request.chunk().id(), replicas, hintNode, hintAcks));
        targets.forEach(node -> sendCopy(write, node));
        sendToFallbacks(write);
        scheduleHedge(write);
        return write.quorum().acknowledged();
    }

    private void sendCopy(Write write, NodeId node) {
        send(write, node, write.hints().hintsFor(node), !write.deferred().contains(node))
                .whenComplete((refusal, failure) -> onAnswer(write, node, refusal, failure));
    }

    private void onAnswer(Write write, NodeId node, Optional<Problem> refusal, Throwable failure) {
        if (failure == null && refusal.isEmpty()) {
            write.hints().onStored(node).ifPresent(successor -> sendHints(write, successor));
            write.quorum().onStored(node);
            return;
        }
        write.hints().onFailed(node).ifPresent(successor -> sendHints(write, successor));
        write.deferred().forEach(batcher::flush);
        if (failure == null) {
            write.quorum().onRefused(node, refusal.get());
        } else {
            write.quorum().onFailed(node, Futures.unwrap(failure));
        }
        sendToFallbacks(write);
    }

    private void sendToFallbacks(Write write) {
        WriteQuorum quorum = write.quorum();
        for (Optional<NodeId> node = quorum.nextFallback(); node.isPresent(); node = quorum.nextFallback()) {
            fallbackCopies.incrementAndGet();
            sendCopy(write, node.get());
        }
    }

    /** Sends the chunk again, only so that the node stores the hints. */
    private void sendHints(Write write, NodeId node) {
        List<NodeId> missing = write.hints().missingExcept(node);
        if (missing.isEmpty()) {
            return;
        }
        send(write, node, missing, true).whenComplete((refusal, failure) -> {
            if (failure != null || refusal.isPresent()) {
                write.hints().onFailed(node).ifPresent(successor -> sendHints(write, successor));
            }
        });
    }

    private void scheduleHedge(Write write) {
        if (write.quorum().acknowledged().isDone()) {
            return;
        }
        // The timer must not keep the chunk of a finished write in memory.
        AtomicReference<Write> unfinished = new AtomicReference<>(write);
        write.quorum().acknowledged().whenComplete((nodes, failure) -> unfinished.set(null));
        hedgeTimer.execute(() -> {
            Write slow = unfinished.get();
            if (slow != null) {
                slow.quorum().hedge().forEach(node -> sendCopy(slow, node));
            }
        });
    }

    /** Sends a chunk and hints to this node or a peer. Completes like {@link PeerBatcher#send}. */
    private CompletableFuture<Optional<Problem>> send(Write write, NodeId node, List<NodeId> hints,
            boolean isAwaited) {
        PendingWrite request = write.request();
        Duration leaseTime = request.pin().isPresent() ? Duration.ZERO : lease.lifetime();  // a pin needs no lease
        Replica replica = Replica.ofFresh(request, leaseTime, hints);
        try {
            if (node.equals(network.self())) {
                return local.store(replica.toPut(lease, clock.instant())).thenApply(PutResult::refusal);
            }
            return batcher.send(node, replica.within(network), isAwaited);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private List<NodeId> selfFirst(List<NodeId> nodes) {
        List<NodeId> ordered = new ArrayList<>(nodes);
        if (ordered.remove(network.self())) {
            ordered.add(0, network.self());
        }
        return ordered;
    }

    private static ChunkInfo info(Chunk chunk, Optional<UUID> pin, Instant leasedUntil) {
        return new ChunkInfo(chunk.id(), chunk.digest(), chunk.size(),
                pin.isPresent() ? Optional.empty() : Optional.of(leasedUntil));
    }
}
