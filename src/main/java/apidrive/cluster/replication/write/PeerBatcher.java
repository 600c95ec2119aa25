package apidrive.cluster.replication.write;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;

import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.problem.Problem;
import apidrive.common.wire.NodeId;

/**
 * Sends new chunks to other nodes. Chunks that arrive while a call to their node is running share the next call.
 * Chunks that no client is waiting for are held back briefly to form a batch. Each node's queue is bounded, so that a
 * slow node does not delay the others.
 */
final class PeerBatcher {
    private static final int MAX_IN_FLIGHT = 2;  // calls to one node: one is sent while the other is being committed
    private static final int MIN_BATCH = 4;  // the overhead of a call and its transaction equals several chunks
    private static final int MAX_WAITING = 1_024;  // chunks for one node: 64 MiB
    private static final Duration RETRY = Duration.ofSeconds(1);

    private record QueuedCopy(Replica replica, CompletableFuture<Optional<Problem>> result) {
    }

    private final ReplicaStores peers;
    private final Executor executor;
    private final Executor lingerTimer;
    private final Map<NodeId, PeerQueue> queues = new ConcurrentHashMap<>();

    /** {@code executor} starts calls; {@code lingerTimer} runs a task after {@link ReplicatedWriter#LINGER}. */
    PeerBatcher(ReplicaStores peers, Executor executor, Executor lingerTimer) {
        this.peers = peers;
        this.executor = executor;
        this.lingerTimer = lingerTimer;
    }

    /**
     * Sends a chunk. The result is empty once the copy is durable, or holds the reason if the node refused it; the
     * future fails if the call fails. Unless {@code isAwaited}, the chunk may wait for
     * {@link ReplicatedWriter#LINGER}.
     */
    CompletableFuture<Optional<Problem>> send(NodeId node, Replica replica, boolean isAwaited) {
        return queues.computeIfAbsent(node, PeerQueue::new).send(replica, isAwaited);
    }

    /** Sends the chunks queued for {@code node} without further delay, because a client is now waiting for them. */
    void flush(NodeId node) {
        Optional.ofNullable(queues.get(node)).ifPresent(PeerQueue::flush);
    }

    /** Returns how many chunks are waiting to be sent. */
    int waiting() {
        return queues.values().stream().mapToInt(PeerQueue::waiting).sum();
    }

    private final class PeerQueue {
        private final NodeId node;
        private final Queue<QueuedCopy> queue = new LinkedBlockingQueue<>(MAX_WAITING);
        private int inFlight;
        private boolean isAwaited;  // whether a client waits for a chunk in the queue
        private boolean isTimerSet;

        private PeerQueue(NodeId node) {
            this.node = node;
        }

        private CompletableFuture<Optional<Problem>> send(Replica replica, boolean awaited) {
            QueuedCopy copy = new QueuedCopy(replica, new CompletableFuture<>());
            boolean needsTimer;
            synchronized (this) {
                if (!queue.offer(copy)) {
                    return CompletableFuture.failedFuture(
                            BUSY.because("too many chunks wait for server " + node, RETRY));
                }
                isAwaited |= awaited;
                needsTimer = !isAwaited && !isTimerSet;
                isTimerSet |= needsTimer;
            }
            if (needsTimer) {
                lingerTimer.execute(this::onLingerEnd);
            }
            begin();
            return copy.result();
        }

        private void onLingerEnd() {
            synchronized (this) {
                isTimerSet = false;
            }
            flush();
        }

        private void flush() {
            synchronized (this) {
                isAwaited = !queue.isEmpty();
            }
            begin();
        }

        private void begin() {
            synchronized (this) {
                if (inFlight == MAX_IN_FLIGHT || !isBatchReady()) {
                    return;
                }
                inFlight++;
            }
            executor.execute(this::sendNextBatch);
        }

        /** Whether a call can begin: a batch has built up, or a client is waiting and no call is in flight. */
        private boolean isBatchReady() {
            return queue.size() >= MIN_BATCH || isAwaited && inFlight == 0;
        }

        private synchronized int waiting() {
            return queue.size();
        }

        /** Sends the waiting chunks; after the answer, sends those that have arrived meanwhile. */
        private void sendNextBatch() {
            List<QueuedCopy> batch = pollBatch();
            if (batch.isEmpty()) {
                return;
            }
            CompletableFuture<List<Optional<Problem>>> answers;
            try {
                answers = peers.replicaStore(node).storeAsync(batch.stream().map(QueuedCopy::replica).toList());
            } catch (RuntimeException | Error e) {
                answers = CompletableFuture.failedFuture(e);
            }
            answers.whenComplete((refusals, failure) -> {
                for (int i = 0; i < batch.size(); i++) {
                    if (failure == null) {
                        batch.get(i).result().complete(refusals.get(i));
                    } else {
                        batch.get(i).result().completeExceptionally(failure);
                    }
                }
                sendNextBatch();
            });
        }

        /**
         * Removes the chunks for the next call. If no batch is ready, returns none and decrements {@code inFlight}.
         */
        private synchronized List<QueuedCopy> pollBatch() {
            List<QueuedCopy> batch = new ArrayList<>();
            if (isAwaited || queue.size() >= MIN_BATCH) {
                while (!queue.isEmpty() && batch.size() < ReplicaStore.MAX_CHUNKS) {
                    batch.add(queue.poll());
                }
            }
            isAwaited &= !queue.isEmpty();
            if (batch.isEmpty()) {
                inFlight--;
            }
            return batch;
        }
    }
}
