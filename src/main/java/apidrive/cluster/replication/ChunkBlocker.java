package apidrive.cluster.replication;

import java.time.InstantSource;
import java.util.List;

import apidrive.chunk.BlockList;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks chunks for an administrator. In a closed network the change goes at once to all nodes that answer; the others
 * read it from the lists of their peers ({@link apidrive.cluster.repair.SyncJob}). In an open network it applies
 * to this node alone.
 */
public final class ChunkBlocker {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkBlocker.class);

    private final ClusterView network;
    private final ReplicaStores peers;
    private final BlockList blocks;
    private final InstantSource clock;

    public ChunkBlocker(ClusterView network, ReplicaStores peers, BlockList blocks, InstantSource clock) {
        this.network = network;
        this.peers = peers;
        this.blocks = blocks;
        this.clock = clock;
    }

    /** Blocks or unblocks the chunk, whether or not any node has it. */
    public void change(ChunkId id, boolean isBlocked) {
        BlockList.Entry entry = blocks.change(id, isBlocked, clock.instant());
        if (network.isClosed()) {
            network.reachable().stream().filter(node -> !node.equals(network.self())).forEach(node -> {
                try {
                    peers.replicaStore(node).block(List.of(entry));
                } catch (ProblemException e) {
                    LOG.info("block list not sent server={} cause={}", node, e.problem().title());
                }
            });
        }
    }
}
