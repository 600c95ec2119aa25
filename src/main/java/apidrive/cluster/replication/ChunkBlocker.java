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
 * Blocks chunks for an administrator. In a closed network the directory records and signs the change, which goes at
 * once to all nodes that answer; the others read it from the lists of their peers
 * ({@link apidrive.cluster.repair.SyncJob}). In an open network it applies to this node alone.
 */
public final class ChunkBlocker {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkBlocker.class);

    /** The directory of a closed network. */
    @FunctionalInterface
    public interface Recorder {
        /**
         * Commits a decision with at least this version, and returns it signed. Throws while the directory is away.
         */
        BlockList.Entry record(ChunkId id, boolean isBlocked, long minVersion);
    }

    private final ClusterView network;
    private final ReplicaStores peers;
    private final BlockList blocks;
    private final Recorder directory;
    private final InstantSource clock;

    public ChunkBlocker(ClusterView network, ReplicaStores peers, BlockList blocks, Recorder directory,
            InstantSource clock) {
        this.network = network;
        this.peers = peers;
        this.blocks = blocks;
        this.directory = directory;
        this.clock = clock;
    }

    /** Blocks or unblocks the chunk, whether or not any node has it. */
    public void change(ChunkId id, boolean isBlocked) {
        if (!network.isClosed()) {
            blocks.change(id, isBlocked, clock.instant());
            return;
        }
        long minVersion = blocks.find(List.of(id)).values().stream().mapToLong(known -> known.version() + 1).max()
                .orElse(0);
        List<BlockList.Entry> signed = List.of(directory.record(id, isBlocked, minVersion));
        blocks.merge(signed, clock.instant());
        network.reachable().stream().filter(node -> !node.equals(network.self())).forEach(node -> {
            try {
                peers.replicaStore(node).block(signed);
            } catch (ProblemException e) {
                LOG.info("block list not sent server={} cause={}", node, e.problem().title());
            }
        });
    }
}
