package apidrive.cluster.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.common.health.Check;
import apidrive.common.health.LatestCheck;
import apidrive.common.health.Topic;
import apidrive.common.placement.Placement;
import apidrive.common.text.Phrases;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/** Counts the copies of chunks from the database, the placement, and the last comparisons with other nodes. */
public final class ReplicationStatusCollector {
    /** Keeps the sum of all shares above zero, and is too small to change a sum that is above it anyway. */
    private static final double UNKNOWN_SHARE = 1e-6;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration WHILE_COMPARING = Duration.ofSeconds(3);
    private static final Duration PAUSE_PER_QUEUED = Duration.ofNanos(30_000);  // 5 times the time to count a chunk

    /** The servers for which a count holds. */
    private record Servers(Placement placement, Collection<NodeId> reachable) {
    }

    private final MemberClusterView network;
    private final ChunkCounts chunkCounts;
    private final SyncJob sync;
    private final int copies;
    private final Object counting = new Object();  // a count can take minutes, and must not block readers
    private final LatestCheck lastCount = new LatestCheck(Topic.COPIES);
    private volatile Optional<Servers> counted = Optional.empty();  // empty unless all comparisons preceded the count
    private volatile ReplicationStatus last;
    private volatile Servers lastServers;  // when that count began
    private volatile double share;
    private volatile long queued;  // chunks in the heal queue at the last count
    private final RepairEstimate estimate = new RepairEstimate();
    private Placement current;
    private Instant placementChangedAt;
    private Optional<Instant> lastMissingAt = Optional.empty();
    private volatile UnderReplicated lacking = new UnderReplicated(0, 0, true, Optional.empty());

    /**
     * Chunks of the whole network that have fewer copies than wanted.
     *
     * @param peak      the highest count since it was last zero
     * @param isCounted whether every node has recounted since the last node failure; until then the count may be low
     * @param timeLeft  the estimated time until the count is zero; empty unless it has fallen
     */
    public record UnderReplicated(long chunks, long peak, boolean isCounted, Optional<Duration> timeLeft) {
    }

    /** {@code copies} is the default number of copies of a chunk. */
    public ReplicationStatusCollector(MemberClusterView network, ChunkCounts chunkCounts, SyncJob sync, int copies) {
        this.network = network;
        this.chunkCounts = chunkCounts;
        this.sync = sync;
        this.copies = copies;
    }

    /**
     * Counts the copies. When servers join or leave, chunks get new replicas, and only the next sync shows what these
     * lack. Until then this returns the previous status, because a new count would find no missing copies. If copies
     * were missing, the {@link #share} stays above zero until a count after the second round.
     */
    public ReplicationStatus collect(Instant now) {
        synchronized (counting) {
            Optional<Servers> compared = Optional.of(servers()).filter(_ -> sync.check().isOk());
            boolean isUnknown = !sync.hasEndedSecondRound() && lacking.chunks() > 0;
            if (last == null || sync.isCurrent() || compared.isPresent()) {
                recount(now);
            }
            share = Math.max(last.lacking(), isUnknown ? UNKNOWN_SHARE : 0);
            counted = compared;
            compareAfterRepair(now);
            return last;
        }
    }

    /** Counts like {@link #collect} if that is quick, or if the servers have changed; else returns the last. */
    public ReplicationStatus current(Instant now) {
        return servers().equals(lastServers) && chunkCounts.hasLongQueue() ? last : collect(now);
    }

    /** Returns the pause after the last {@link #collect}. */
    Duration interval() {
        return (counted.isPresent() ? INTERVAL : WHILE_COMPARING).plus(PAUSE_PER_QUEUED.multipliedBy(queued));
    }

    /** Returns this node's share of the under-replicated chunks at the last count; 0 before the first. */
    public double share() {
        return share;
    }

    /** Whether the last count found a chunk with only one reachable copy. */
    boolean hasSoleCopies() {
        return last != null && !last.soleCopies().isEmpty();
    }

    /**
     * Returns the sum of the latest counts of all nodes. Nodes adopt a new placement at different times, which makes
     * the sum wrong for a few seconds; during that time this returns the previous result.
     */
    public synchronized UnderReplicated lacking(Instant now) {
        if (current != network.placement()) {
            current = network.placement();
            placementChangedAt = now;
            estimate.restart();
        }
        if (lacking.chunks() == 0 || now.isAfter(placementChangedAt.plus(SyncJob.SECOND_ROUND_DELAY))) {
            double sum = share() + network.lackingElsewhere();
            long chunks = sum == 0 ? 0 : Math.max(1, Math.round(sum));
            lacking = new UnderReplicated(chunks, chunks == 0 ? 0 : Math.max(lacking.peak(), chunks),
                    network.isCounted(), estimate.update(chunks, now));
        }
        return lacking;
    }

    /** Returns OK if the chunks were compared with all present servers, were then counted, and none lacked a copy. */
    public Check check(Instant now) {
        Check comparison = sync.check();
        if (!comparison.isOk()) {
            return comparison;
        }
        boolean isRecounted = counted.equals(Optional.of(servers()));
        Check count = lastCount.get();
        if (!count.isOk()) {
            return count;
        }
        UnderReplicated missing = lacking(now);
        if (missing.chunks() > 0) {
            return warning(missing.chunks()).olderBy(count.age());
        }
        return isRecounted && missing.isCounted() ? count : Check.unknown("The servers are counting their copies",
                "They do that when a server starts, joins or leaves. Keep all servers running meanwhile.");
    }

    private void compareAfterRepair(Instant now) {
        if (lacking(now).chunks() > 0) {
            lastMissingAt = Optional.of(now);
        } else if (lastMissingAt.isPresent() && now.isAfter(lastMissingAt.get().plus(SyncJob.SECOND_ROUND_DELAY))) {
            lastMissingAt = Optional.empty();
            sync.requestRound();  // the comparisons must also show that all copies exist again
        }
    }

    private Check warning(long chunks) {
        int wanted = Math.min(copies, network.size());
        return Check.warning(Phrases.count(chunks, "chunk lacks", "chunks lack") + " a copy",
                network.placement().size() < wanted
                        ? "There are too few servers for " + wanted + " copies. Start the missing one, or add another."
                        : "The servers make the missing copies by themselves, if enough of them run and have room.");
    }

    private Servers servers() {
        return new Servers(network.placement(), network.reachable());
    }

    private void recount(Instant now) {
        try {
            Servers servers = servers();
            last = count(now);
            lastServers = servers;
            lastCount.set(Check.ok("No chunk lacks a copy"), interval());
        } catch (RuntimeException e) {
            lastCount.fail(e);
            throw e;
        }
    }

    private ReplicationStatus count(Instant now) {
        Placement placement = network.placement();
        ReplicationCounts counts = new ReplicationCounts(network, placement, copies);
        chunkCounts.scan(placement.bits(), now, counts);
        queued = counts.queued();
        Map<NodeId, SyncJob.Comparison> comparisons = sync.comparisons();
        return new ReplicationStatus(now, counts.copies(), counts.soleCopies(),
                partitions(new CompleteReplicas(network, comparisons, copies), placement.bits(), counts),
                comparisons, counts.lacking());
    }

    private static Map<Integer, ReplicationStatus.Partitions> partitions(CompleteReplicas complete, int bits,
            ReplicationCounts counts) {
        Map<Integer, ReplicationStatus.Partitions> partitions = new HashMap<>();
        for (int value = 0; value < 1 << bits; value++) {
            IdPrefix partition = new IdPrefix(bits, value);
            OptionalInt number = complete.of(partition);
            if (number.isPresent()) {
                partitions.merge(number.getAsInt(), new ReplicationStatus.Partitions(1, counts.localChunks(partition)),
                        (total, one) -> total.plus(one.chunks()));
            }
        }
        return partitions;
    }
}
