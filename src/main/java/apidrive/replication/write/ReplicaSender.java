package apidrive.replication.write;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.PutResult;
import apidrive.problem.Problem;
import apidrive.replication.replica.Replica;
import apidrive.wire.NodeId;

/** Sends the chunks of clients to a node: this one, or another through {@link PeerBatcher}. */
final class ReplicaSender {
    private final NodeId self;
    private final LocalChunks own;
    private final PeerBatcher couriers;
    private final Lease lease;
    private final InstantSource clock;

    ReplicaSender(NodeId self, LocalChunks own, PeerBatcher couriers, Lease lease, InstantSource clock) {
        this.self = self;
        this.own = own;
        this.couriers = couriers;
        this.lease = lease;
        this.clock = clock;
    }

    /**
     * Sends a chunk, and tells the node that {@code owed} lack it. Completes with the reason if the node refused the
     * chunk, and empty if its copy is durable; fails if the call fails. Unless {@code isAwaited}, the chunk may be sent
     * later, together with others.
     */
    CompletableFuture<Optional<Problem>> deliver(NodeId node, PendingWrite fresh, List<NodeId> owed, boolean isAwaited) {
        Duration left = fresh.pin().isPresent() ? Duration.ZERO : lease.lifetime();  // a pin needs no lease
        Replica replica = Replica.ofFresh(fresh, left, owed);
        try {
            return node.equals(self) ? own.keep(replica.put(lease, clock.instant())).thenApply(PutResult::refusal)
                    : couriers.send(node, replica, isAwaited);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Sends the chunks that wait for this node now, because a client waits for them. */
    void hasten(NodeId node) {
        couriers.hasten(node);
    }
}
