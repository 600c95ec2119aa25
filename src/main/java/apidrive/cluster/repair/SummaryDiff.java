package apidrive.cluster.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

import apidrive.chunk.Put;
import apidrive.chunk.Summary;
import apidrive.common.wire.IdPrefix;

/**
 * Finds the partitions in which a peer may have chunks that are missing on this node. A chunk with {@code n} copies
 * belongs on the first {@code n} nodes of its ranking, so checksums are compared only for chunks that belong on both
 * nodes. A partition also differs if the peer holds chunks that belong on this node but not on the peer.
 */
final class SummaryDiff {
    private static final int UNRANKED = Integer.MAX_VALUE;

    private record Sum(long count, long sum) {
        private static final Sum NONE = new Sum(0, 0);

        private Sum with(Summary summary) {
            return new Sum(count + summary.count(), sum ^ summary.sum());
        }
    }

    private SummaryDiff() {
    }

    /**
     * Returns the prefixes of {@code remote} to compare, ascending. {@code myRank} and {@code peersRank} return the
     * positions of the nodes in the ranking of a prefix, from 0; negative if a node has none.
     */
    static List<IdPrefix> between(List<Summary> local, List<Summary> remote, ToIntFunction<IdPrefix> myRank,
            ToIntFunction<IdPrefix> peersRank) {
        Map<IdPrefix, List<Summary>> mine = byPrefix(local);
        Map<IdPrefix, List<Summary>> theirs = byPrefix(remote);
        List<IdPrefix> different = new ArrayList<>();
        for (IdPrefix prefix : new TreeSet<>(theirs.keySet())) {
            int rank = orUnranked(myRank.applyAsInt(prefix));
            int shared = Math.max(rank, orUnranked(peersRank.applyAsInt(prefix)));
            if (rank >= Put.MAX_COPIES) {
                continue;
            }
            Sum localSum = sum(mine.getOrDefault(prefix, List.of()), shared);
            if (hasMisplacedChunks(theirs.get(prefix), rank, shared)
                    || !sum(theirs.get(prefix), shared).equals(localSum)) {
                different.add(prefix);
            }
        }
        return different;
    }

    /** Whether the peer has chunks that belong on this node and not on the peer. */
    private static boolean hasMisplacedChunks(List<Summary> theirs, int rank, int shared) {
        return theirs.stream().anyMatch(summary -> summary.copies() > rank && summary.copies() <= shared);
    }

    private static Sum sum(List<Summary> summaries, int rank) {
        Sum sum = Sum.NONE;
        for (Summary summary : summaries) {
            sum = summary.copies() > rank ? sum.with(summary) : sum;
        }
        return sum;
    }

    private static Map<IdPrefix, List<Summary>> byPrefix(List<Summary> summaries) {
        Map<IdPrefix, List<Summary>> byPrefix = new HashMap<>();
        summaries.forEach(summary ->
                byPrefix.computeIfAbsent(summary.prefix(), _ -> new ArrayList<>()).add(summary));
        return byPrefix;
    }

    private static int orUnranked(int rank) {
        return rank < 0 ? UNRANKED : rank;
    }
}
