package apidrive.replication.write;

import static apidrive.problem.Problem.BUSY;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import apidrive.problem.Problem;
import apidrive.replication.replica.Replica;
import apidrive.replication.replica.ReplicaStore;
import apidrive.replication.replica.ReplicaStores;
import apidrive.wire.NodeId;

/**
 * Sends new chunks to other nodes. Chunks that arrive while a call to their node is running share the next call. Chunks
 * that no client waits for are sent together with others. Each queue is bounded, so that a slow node does not delay the
 * others.
 */
final class PeerBatcher {
    private static final int UNDER_WAY = 2;  // calls to one node: one is sent while the other is being committed
    private static final int WORTH_ANOTHER = 4;  // chunks: a call and its transaction cost as much as some of them
    private static final int WAITING = 1_024;  // chunks for one node: 64 MiB
    private static final Duration RETRY = Duration.ofSeconds(1);

    private record Parcel(Replica replica, CompletableFuture<Optional<Problem>> receipt) {
    }

    private final ReplicaStores peers;
    private final Executor executor;
    private final Executor later;
    private final Map<NodeId, Courier> couriers = new ConcurrentHashMap<>();

    /** {@code executor} begins calls; {@code later} runs a task after {@link ReplicatedWriter#LEISURE}. */
    PeerBatcher(ReplicaStores peers, Executor executor, Executor later) {
        this.peers = peers;
        this.executor = executor;
        this.later = later;
    }

    /**
     * Sends a chunk. Completes with the reason if the node refused it, and empty if its copy is durable; fails if the
     * call fails. Unless {@code isAwaited}, the chunk may wait for {@link ReplicatedWriter#LEISURE}.
     */
    CompletableFuture<Optional<Problem>> send(NodeId node, Replica replica, boolean isAwaited) {
        return couriers.computeIfAbsent(node, Courier::new).send(replica, isAwaited);
    }

    /** Sends the chunks that wait for this node now, because a client waits for them. */
    void hasten(NodeId node) {
        Optional.ofNullable(couriers.get(node)).ifPresent(Courier::hasten);
    }

    /** Returns how many chunks wait to be sent. */
    int waiting() {
        return couriers.values().stream().mapToInt(Courier::waiting).sum();
    }

    private final class Courier {
        private final NodeId node;
        private final Deque<Parcel> queue = new ArrayDeque<>();
        private int underWay;
        private boolean isAwaited;  // whether a client waits for a chunk in the queue
        private boolean isTimed;

        private Courier(NodeId node) {
            this.node = node;
        }

        private CompletableFuture<Optional<Problem>> send(Replica replica, boolean awaited) {
            Parcel parcel = new Parcel(replica, new CompletableFuture<>());
            boolean isFirst;
            synchronized (this) {
                if (queue.size() >= WAITING) {
                    return CompletableFuture.failedFuture(BUSY.because("too many chunks wait for server " + node, RETRY));
                }
                queue.add(parcel);
                isAwaited |= awaited;
                isFirst = !isAwaited && !isTimed;
                isTimed |= isFirst;
            }
            if (isFirst) {
                later.execute(this::leisureIsOver);
            }
            begin();
            return parcel.receipt();
        }

        private void leisureIsOver() {
            synchronized (this) {
                isTimed = false;
            }
            hasten();
        }

        private void hasten() {
            synchronized (this) {
                isAwaited = !queue.isEmpty();
            }
            begin();
        }

        private void begin() {
            synchronized (this) {
                if (underWay == UNDER_WAY || !isWorthACall()) {
                    return;
                }
                underWay++;
            }
            executor.execute(this::next);
        }

        /** Whether a call can begin. While another one is running, this needs several chunks. */
        private boolean isWorthACall() {
            return queue.size() >= WORTH_ANOTHER || isAwaited && underWay == 0;
        }

        private synchronized int waiting() {
            return queue.size();
        }

        /** Sends the waiting chunks; after the answer, sends those that have arrived meanwhile. */
        private void next() {
            List<Parcel> load = take();
            if (load.isEmpty()) {
                return;
            }
            CompletableFuture<List<Optional<Problem>>> answers;
            try {
                answers = peers.replicaStore(node).send(load.stream().map(Parcel::replica).toList());
            } catch (RuntimeException | Error e) {
                answers = CompletableFuture.failedFuture(e);
            }
            answers.whenComplete((kept, failure) -> {
                for (int i = 0; i < load.size(); i++) {
                    if (failure == null) {
                        load.get(i).receipt().complete(kept.get(i));
                    } else {
                        load.get(i).receipt().completeExceptionally(failure);
                    }
                }
                next();
            });
        }

        /**
         * Returns the chunks for the next call. If there are none, or too few, the number of running calls decreases.
         */
        private synchronized List<Parcel> take() {
            List<Parcel> load = new ArrayList<>();
            if (isAwaited || queue.size() >= WORTH_ANOTHER) {
                while (!queue.isEmpty() && load.size() < ReplicaStore.MAX_CHUNKS) {
                    load.add(queue.remove());
                }
            }
            isAwaited &= !queue.isEmpty();
            if (load.isEmpty()) {
                underWay--;
            }
            return load;
        }
    }
}
