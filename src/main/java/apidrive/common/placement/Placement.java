package apidrive.common.placement;

import static apidrive.common.placement.SplitMix64.mix;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/** Chooses the nodes that store each chunk, for a fixed set of servers. Effectively immutable and thread-safe. */
public final class Placement {
    /** The default number of id bits that select the partition: 1,024 partitions. */
    public static final int DEFAULT_BITS = 10;
    /** The maximum number of such bits: about a million partitions. */
    public static final int MAX_BITS = 20;
    /** The length of a ranking: the maximum number of replicas, plus as many fallback nodes. */
    public static final int MAX_RANKED = 16;

    /** Weights are not corrected if servers × partitions exceeds this: the cost grows and the benefit shrinks. */
    private static final long MAX_CORRECTED_DRAWS = 1L << 20;
    /**
     * The exponent that damps the weight correction. A full correction would move too many partitions for the gain.
     */
    private static final double CORRECTION = 0.7;
    private static final double MAX_CORRECTION = 2;
    /** The number of copies for which the weights are corrected. */
    private static final int USUAL_COPIES = 3;
    private static final int DOUBLE_BITS = 53;
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;  // 2^64 divided by the golden ratio

    /** A server that accepts chunks; {@code weight} is its relative share, above 0. */
    public record Server(NodeId id, String zone, double weight) {
    }

    private final int bits;
    private final Server[] servers;
    private final int[] zones;
    private final int zoneCount;
    private final double[] weights;
    private final AtomicReferenceArray<List<NodeId>> rankings;

    private Placement(int bits, Server[] servers) {
        this.bits = bits;
        this.servers = servers;
        this.zones = new int[servers.length];
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < servers.length; i++) {
            zones[i] = numbers.computeIfAbsent(servers[i].zone(), _ -> numbers.size());
        }
        this.zoneCount = numbers.size();
        this.rankings = new AtomicReferenceArray<>(1 << bits);
        this.weights = Arrays.stream(servers).mapToDouble(Server::weight).toArray();
        if ((long) servers.length << bits <= MAX_CORRECTED_DRAWS) {
            correctWeights();
        }
    }

    /**
     * Places {@code 2^bits} partitions on these servers, whose order does not matter; {@code bits} is 0 to
     * {@link #MAX_BITS}.
     */
    public static Placement of(int bits, Collection<Server> servers) {
        return new Placement(bits, servers.stream().filter(server -> server.weight() > 0)
                .sorted(Comparator.comparing(Server::id)).toArray(Server[]::new));
    }

    /** The number of leading id bits that select the partition. */
    public int bits() {
        return bits;
    }

    /** The partition that contains this id. */
    public IdPrefix partition(ChunkId id) {
        return IdPrefix.of(id, bits);
    }

    /**
     * The partition's preference list, of at most {@link #MAX_RANKED} servers. For {@code n} copies, the first
     * {@code n} are the replicas, and the rest are fallbacks for replicas that are down.
     */
    public List<NodeId> ranking(IdPrefix partition) {
        int number = (int) partition.value();
        List<NodeId> ranking = rankings.get(number);
        if (ranking == null) {
            ranking = Arrays.stream(rank(number, MAX_RANKED)).mapToObj(i -> servers[i].id()).toList();
            rankings.set(number, ranking);
        }
        return ranking;
    }

    /** The chunk's replicas in order of preference: {@code copies} nodes, or all if there are fewer. */
    public List<NodeId> replicas(ChunkId id, int copies) {
        List<NodeId> ranking = ranking(partition(id));
        return ranking.subList(0, Math.min(copies, ranking.size()));
    }

    /** The position of {@code node} in the partition's ranking, from 0; −1 if it is not ranked. */
    public int rank(IdPrefix partition, NodeId node) {
        return ranking(partition).indexOf(node);
    }

    /** Whether the server is in the placement. */
    public boolean contains(NodeId node) {
        return Arrays.stream(servers).anyMatch(server -> server.id().equals(node));
    }

    /** How many servers there are. */
    public int size() {
        return servers.length;
    }

    /**
     * Ranks servers by lowest draw, but uses every zone once before repeating one. Every prefix of the ranking thus
     * covers as many zones as possible.
     */
    private int[] rank(int partition, int maxLength) {
        double[] draws = new double[servers.length];
        for (int i = 0; i < draws.length; i++) {
            draws[i] = draw(servers[i].id(), partition) / weights[i];
        }
        int length = Math.min(maxLength, draws.length);
        int[] ranked = new int[length];
        boolean[] isRanked = new boolean[draws.length];
        boolean[] seen = new boolean[zoneCount];
        int zonesSeen = 0;
        for (int n = 0; n < length; n++) {
            if (zonesSeen == zoneCount || !isAnyLeft(isRanked, seen)) {
                Arrays.fill(seen, false);
                zonesSeen = 0;
            }
            int best = -1;
            for (int i = 0; i < draws.length; i++) {
                if (!isRanked[i] && !seen[zones[i]] && (best < 0 || draws[i] < draws[best])) {
                    best = i;
                }
            }
            ranked[n] = best;
            isRanked[best] = true;
            seen[zones[best]] = true;
            zonesSeen++;
        }
        return ranked;
    }

    private boolean isAnyLeft(boolean[] isRanked, boolean[] seen) {
        for (int i = 0; i < isRanked.length; i++) {
            if (!isRanked[i] && !seen[zones[i]]) {
                return true;
            }
        }
        return false;
    }

    /**
     * Adjusts the weights to offset random imbalance. With few partitions, a server's share differs from its weight by
     * a few percent. A trial placement measures this, and servers that got too many partitions get a lower weight.
     */
    private void correctWeights() {
        int partitions = 1 << bits;
        int copies = Math.min(USUAL_COPIES, servers.length);
        long[] assigned = new long[servers.length];
        for (int partition = 0; partition < partitions; partition++) {
            for (int i : rank(partition, copies)) {
                assigned[i]++;
            }
        }
        double total = 0;  // a loop, because stream sums round differently between Java versions
        for (Server server : servers) {
            total += server.weight();
        }
        for (int i = 0; i < weights.length; i++) {
            double fair = (double) partitions * copies * servers[i].weight() / total;
            double factor = Math.clamp(fair / Math.max(1, assigned[i]), 1 / MAX_CORRECTION, MAX_CORRECTION);
            weights[i] *= StrictMath.pow(factor, CORRECTION);
        }
    }

    /** An exponentially distributed hash of server and partition. StrictMath makes it equal on every machine. */
    private static double draw(NodeId server, int partition) {
        long hash = mix(mix(server.uuid().getMostSignificantBits() + GOLDEN * (partition + 1L))
                ^ server.uuid().getLeastSignificantBits());
        double uniform = ((hash >>> Long.SIZE - DOUBLE_BITS) + 0.5) * 0x1p-53;  // above 0, below 1
        return -StrictMath.log(uniform);
    }
}
