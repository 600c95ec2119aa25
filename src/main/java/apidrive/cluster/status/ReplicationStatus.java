package apidrive.cluster.status;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.cluster.repair.SyncJob;
import apidrive.common.wire.NodeId;

/**
 * This node's view of how well its own chunks, and those in its heal queue, are replicated. A copy is "known" if it is
 * on this node, on a source named in the heal queue, or on a replica for which there is no hint. Only copies on
 * reachable servers count.
 *
 * @param at          when the copies were counted
 * @param copies      number of chunks by wanted and known copies
 * @param soleCopies  for each server, the number of chunks that would be lost with it
 * @param partitions  the partitions that this node replicates, by the number of complete copies
 * @param comparisons result of the last comparison with each server
 * @param lacking     this node's share of the chunks that lack copies:
 * {@link apidrive.cluster.membership.member.LoadReport#lacking}
 */
public record ReplicationStatus(Instant at, Map<Copies, Long> copies, Map<NodeId, Long> soleCopies,
        Map<Integer, Partitions> partitions, Map<NodeId, SyncJob.Comparison> comparisons, double lacking) {
    /**
     * The copies of a chunk.
     *
     * @param wanted copies that the network should have; empty if this node does not have the chunk
     * @param known  number of known copies on reachable servers
     */
    public record Copies(Optional<Integer> wanted, int known) {
    }

    /** Number of partitions, and of chunks in them on this node. */
    public record Partitions(int count, long chunks) {
        Partitions plus(long more) {
            return new Partitions(count + 1, chunks + more);
        }
    }

    /** Returns the number of chunks with no known copy on a reachable server. */
    public long unavailable() {
        return copies.entrySet().stream().filter(entry -> entry.getKey().known() == 0)
                .mapToLong(Map.Entry::getValue).sum();
    }
}
