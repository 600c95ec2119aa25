package apidrive.cluster.replication.write;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the hints for confirmed copies in batches, from the heal queue of this node or of a peer. Losing an
 * acknowledgement to a crash or a failed call is harmless: {@link apidrive.cluster.repair.HealJob} later finds
 * that the copy exists.
 */
final class HintAckJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(HintAckJob.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int BATCH = 2_000;  // small rows per transaction

    private final NodeId self;
    private final HealQueue queue;
    private final ReplicaStores peers;
    private final Map<NodeId, Queue<HintAck>> pending = new ConcurrentHashMap<>();

    HintAckJob(NodeId self, HealQueue queue, ReplicaStores peers) {
        this.self = self;
        this.queue = queue;
        this.peers = peers;
    }

    /** Queues the removal of a hint that {@code hintNode} has stored. */
    void add(NodeId hintNode, HintAck copy) {
        pending.computeIfAbsent(hintNode, _ -> new ConcurrentLinkedQueue<>()).add(copy);
    }

    @Override
    public String name() {
        return "hint-acks";
    }

    @Override
    public String description() {
        return "Removes copies that other servers have confirmed from the heal queue";
    }

    @Override
    public Duration step(Instant now) {
        boolean hasMore = false;
        for (Map.Entry<NodeId, Queue<HintAck>> entry : pending.entrySet()) {
            List<HintAck> batch = batch(entry.getValue());
            hasMore |= batch.size() == BATCH;
            if (!batch.isEmpty()) {
                removeHints(entry.getKey(), batch);
            }
        }
        return hasMore ? Duration.ZERO : INTERVAL;
    }

    private static List<HintAck> batch(Queue<HintAck> pending) {
        List<HintAck> batch = new ArrayList<>();
        for (HintAck copy = pending.poll(); copy != null; copy = batch.size() < BATCH ? pending.poll() : null) {
            batch.add(copy);
        }
        return batch;
    }

    private void removeHints(NodeId hintNode, List<HintAck> batch) {
        if (hintNode.equals(self)) {
            queue.remove(batch.stream().map(copy -> new HealQueue.Hint(copy.id(), copy.node(), Set.of())).toList());
            return;
        }
        try {
            peers.replicaStore(hintNode).acknowledgeHints(batch);
        } catch (ProblemException e) {
            LOG.debug("hint acknowledgements lost server={} cause={}", hintNode, e.detail());
        }
    }
}
