package apidrive.cluster.membership.member;

import static apidrive.common.placement.SplitMix64.mix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;

import apidrive.common.wire.NodeId;

/**
 * A sample of the servers in one zone, plus some links to servers in other zones. A client follows the links to
 * explore a network whose full list is too large for it. The sample is random, but the same for the same seed.
 */
public final class Neighbourhood {
    private record Candidate(NodeId id, String zone, long rank) {
    }

    private static final Comparator<Candidate> BY_RANK = Comparator.comparingLong(Candidate::rank);

    private final String zone;
    private final long seed;
    private final int maxInside;
    private final int maxLinks;
    private final PriorityQueue<Candidate> inside = new PriorityQueue<>(BY_RANK.reversed());
    private final PriorityQueue<Candidate> outside = new PriorityQueue<>(BY_RANK.reversed());
    private final Map<String, Candidate> bestOfZone = new HashMap<>();

    /** Samples at most {@code maxInside} servers in {@code zone} and {@code maxLinks} outside it. */
    public Neighbourhood(String zone, long seed, int maxInside, int maxLinks) {
        this.zone = zone;
        this.seed = seed;
        this.maxInside = maxInside;
        this.maxLinks = maxLinks;
    }

    /** Considers one server for the sample. */
    public void offer(NodeId id, String serverZone) {
        Candidate candidate = new Candidate(id, serverZone, mix(mix(id.high() ^ seed) ^ id.low()));
        if (serverZone.equals(zone)) {
            addBounded(inside, candidate, maxInside);
        } else {
            addBounded(outside, candidate, maxLinks);
            bestOfZone.merge(serverZone, candidate, (one, other) -> one.rank() <= other.rank() ? one : other);
        }
    }

    /** The sampled servers of the zone, then the links, which cover as many other zones as possible. */
    public List<NodeId> chosen() {
        List<Candidate> links = new ArrayList<>(bestOfZone.values().stream().sorted(BY_RANK).limit(maxLinks).toList());
        outside.stream().sorted(BY_RANK).filter(candidate -> !links.contains(candidate))
                .limit(Math.max(0, maxLinks - links.size())).forEach(links::add);
        return Stream.concat(inside.stream().sorted(BY_RANK), links.stream()).map(Candidate::id).toList();
    }

    /** Adds a candidate, and evicts the one with the highest rank if the queue is too long. */
    private static void addBounded(PriorityQueue<Candidate> lowest, Candidate candidate, int maxSize) {
        lowest.add(candidate);
        if (lowest.size() > maxSize) {
            lowest.remove();
        }
    }
}
