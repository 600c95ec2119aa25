package apidrive.replication.write;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import apidrive.job.Job;
import apidrive.problem.ProblemException;
import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.HintAck;
import apidrive.replication.replica.ReplicaStores;
import apidrive.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects copies that were made at once, and removes them together from the heal queue that names them as missing,
 * here or on another node. If a crash or a failed call loses some, {@link apidrive.replication.repair.HealJob} finds that the copies exist.
 */
final class HintAcks implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(HintAcks.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int BATCH = 2_000;  // small rows a transaction

    private final NodeId self;
    private final HealQueue queue;
    private final ReplicaStores peers;
    private final Map<NodeId, Queue<HintAck>> made = new ConcurrentHashMap<>();

    HintAcks(NodeId self, HealQueue queue, ReplicaStores peers) {
        this.self = self;
        this.queue = queue;
        this.peers = peers;
    }

    /** Adds a copy that the heal queue of {@code noter} names as missing. */
    void add(NodeId noter, HintAck copy) {
        made.computeIfAbsent(noter, node -> new ConcurrentLinkedQueue<>()).add(copy);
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
        boolean isMore = false;
        for (Map.Entry<NodeId, Queue<HintAck>> entry : made.entrySet()) {
            List<HintAck> batch = batch(entry.getValue());
            isMore |= batch.size() == BATCH;
            if (!batch.isEmpty()) {
                strike(entry.getKey(), batch);
            }
        }
        return isMore ? Duration.ZERO : INTERVAL;
    }

    private static List<HintAck> batch(Queue<HintAck> made) {
        List<HintAck> batch = new ArrayList<>();
        for (HintAck copy = made.poll(); copy != null; copy = batch.size() < BATCH ? made.poll() : null) {
            batch.add(copy);
        }
        return batch;
    }

    private void strike(NodeId noter, List<HintAck> batch) {
        if (noter.equals(self)) {
            queue.done(batch.stream().map(copy -> new HealQueue.Need(copy.id(), copy.node(), Set.of())).toList());
            return;
        }
        try {
            peers.replicaStore(noter).made(batch);
        } catch (ProblemException e) {
            LOG.debug("receipts lost server={} cause={}", noter, e.detail());
        }
    }
}
