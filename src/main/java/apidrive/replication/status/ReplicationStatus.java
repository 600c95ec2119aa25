package apidrive.replication.status;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.replication.repair.SyncJob;
import apidrive.wire.NodeId;

/**
 * What this node knows about the copies of chunks that it has, and of chunks that are known to lack copies. Known
 * copies are on this node, on the sources in the heal queue, and on each node that should have the chunk and is not in
 * the heal queue. They count while their server answers.
 *
 * @param at          when the copies were counted
 * @param copies      number of chunks by wanted and known copies
 * @param soleCopies        by server, the number of chunks that would be lost with it
 * @param partitions       the partitions that this node replicates, by the number of complete copies
 * @param comparisons result of the last comparison with each server
 * @param lacking     this node's share of the chunks that lack copies: {@link apidrive.peer.member.LoadReport#lacking}
 */
public record ReplicationStatus(Instant at, Map<Copies, Long> copies, Map<NodeId, Long> soleCopies,
        Map<Integer, Partitions> partitions,
        Map<NodeId, SyncJob.Comparison> comparisons, double lacking) {
    /**
     * The copies of a chunk.
     *
     * @param wanted copies that the network should have; empty if this node does not have the chunk
     * @param known  number of copies that count
     */
    public record Copies(Optional<Integer> wanted, int known) {
    }

    /** Number of partitions, and of chunks in them on this node. */
    public record Partitions(int count, long chunks) {
        Partitions plus(long more) {
            return new Partitions(count + 1, chunks + more);
        }
    }

    /** Returns the number of chunks without a copy that counts. */
    public long unavailable() {
        return copies.entrySet().stream().filter(some -> some.getKey().known() == 0)
                .mapToLong(Map.Entry::getValue).sum();
    }

    /** Returns the number of all chunks in the replication status. */
    public long chunks() {
        return copies.values().stream().mapToLong(Long::longValue).sum();
    }
}
