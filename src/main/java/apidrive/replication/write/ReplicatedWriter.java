package apidrive.replication.write;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Put;
import apidrive.job.Job;
import apidrive.manifest.StoredObject;
import apidrive.placement.Placement;
import apidrive.replication.replica.ClusterView;
import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.ReplicaStores;
import apidrive.wire.Chunk;
import apidrive.wire.NodeId;

/**
 * Stores a client's chunk on the nodes that should have it, and answers when as many copies as promised are durable.
 *
 * <p>It sends the promised copies at once. The others wait for the next call to the same node, for {@link #LEISURE} at
 * most, because a call and its transaction cost as much as some chunks. If one of the first copies fails, the others
 * are sent at once. One of the nodes notes, in the transaction that stores the chunk, which other nodes lack a copy;
 * confirmed copies are removed from these notes. This node stores a copy itself only if it should have one, or if too
 * few other nodes answer.
 */
public final class ReplicatedWriter {
    /**
     * How long chunks that no client waits for are held back, so that one call can send several. It can take an eighth
     * longer.
     */
    public static final Duration LEISURE = Duration.ofMillis(100);
    /** How long the first nodes have for their answers before others get the chunk. */
    public static final Duration HURRY = Duration.ofSeconds(2);

    private final ClusterView network;
    private final LocalChunks own;
    private final PeerBatcher couriers;
    private final ReplicaSender delivery;
    private final HintAcks receipts;
    private final Lease lease;
    private final InstantSource clock;
    private final Executor later;

    /**
     * {@code executor} begins calls to peers. {@code leisurely} runs a task after {@link #LEISURE}, {@code later} after
     * {@link #HURRY}.
     */
    public ReplicatedWriter(ClusterView network, LocalChunks own, ReplicaStores peers, HealQueue queue, Lease lease, InstantSource clock,
            Executor executor, Executor leisurely, Executor later) {
        this.network = network;
        this.own = own;
        this.couriers = new PeerBatcher(peers, executor, leisurely);
        this.delivery = new ReplicaSender(network.self(), own, couriers, lease, clock);
        this.receipts = new HintAcks(network.self(), queue, peers);
        this.lease = lease;
        this.clock = clock;
        this.later = later;
    }

    /** Returns the job that removes confirmed copies from the heal queue. */
    public Job receipts() {
        return receipts;
    }

    /** Returns how many chunks wait to be sent to other nodes. */
    public int waiting() {
        return couriers.waiting();
    }

    /**
     * Stores the chunk for the object with the given pin, or with a lease if there is no pin. {@code object} is given
     * with its root only. The future fails with ID_TAKEN, CHUNK_BLOCKED, NO_FREE_SLOT, BUSY, OBJECT_DELETED if the pin
     * is released, or with the failure of the database. May throw BUSY at once.
     */
    public CompletableFuture<WriteResult> store(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin, Optional<StoredObject> object) {
        NodeId self = network.self();
        Placement placement = network.placement();
        List<NodeId> ranking = placement.ranking(placement.part(chunk.id()));
        List<NodeId> holders = ranking.subList(0, Math.min(writeConcern.copies(), ranking.size()));
        boolean isAlone = holders.isEmpty() ? network.takesChunks() : holders.equals(List.of(self));
        if (isAlone && Math.min(writeConcern.ack(), network.size()) == 1) {
            return keepAlone(chunk, writeConcern, pin, object);
        }
        List<NodeId> targets = holders.stream().filter(network::isReachable)
                .filter(node -> !node.equals(self) || network.takesChunks()).toList();
        List<NodeId> standIns = new ArrayList<>(ranking.stream().skip(holders.size()).filter(network::isReachable).toList());
        if (!targets.contains(self) && !standIns.contains(self) && network.takesChunks()) {
            standIns.add(self);
        }
        PendingWrite fresh = new PendingWrite(chunk, writeConcern, pin, object, clock.instant());
        return new ReplicatedWrite(fresh, lease, holders, network, delivery, receipts).to(targets, standIns, later);
    }

    private CompletableFuture<WriteResult> keepAlone(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin,
            Optional<StoredObject> object) {
        Put put = pin.map(one -> Put.pinned(chunk, writeConcern.copies(), Set.of(), one, object))
                .orElseGet(() -> Put.leased(chunk, writeConcern.copies(), Set.of()));
        return own.keep(put).thenApply(result -> {
            result.refusal().ifPresent(problem -> {
                throw ChunkProblems.of(problem, chunk.id());
            });
            return new WriteResult(new ChunkInfo(chunk.id(), chunk.digest(), chunk.size(),
                    pin.isPresent() ? Optional.empty() : Optional.of(result.leasedUntil())), List.of(network.self()));
        });
    }
}
