package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.health.Check;
import apidrive.common.health.LatestCheck;
import apidrive.common.health.Topic;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Comparators;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the chunks of this node are compared with those of each peer; {@link PeerSync} compares them. Every
 * node does this, so differences are repaired on both sides. A step handles one peer, or a part of its ids.
 */
public final class SyncJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(SyncJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(10);  // between rounds, per PEERS_PER_INTERVAL peers
    private static final int PEERS_PER_INTERVAL = 30;
    /** A placement change triggers a second round after this delay, for chunks that were too new for the first. */
    public static final Duration SECOND_ROUND_DELAY = LocalReplicaStore.SETTLE_TIME.plusSeconds(5);
    static final Duration RETRY_DELAY = Duration.ofSeconds(15);  // after a comparison has failed
    private static final Duration IDLE = Duration.ofSeconds(1);
    /** Each id that a round has compared delays the next regular round, because it may be a read from disk. */
    private static final Duration PAUSE_PER_ID = Duration.ofMillis(1);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    /** Summaries do not cover leases, so all ids are compared in the rounds that fit into this time without pauses. */
    private static final Duration LEASE_SYNC_INTERVAL = Duration.ofDays(2);

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks local;
    private final HealQueue queue;
    private final Lease lease;
    private final Random random;
    private final ExpiringLeaseSync expiringLeases;
    private final LatestCheck lastStep = new LatestCheck(Topic.COPIES);
    private final Deque<NodeId> remainingPeers = new ArrayDeque<>();
    private final Map<NodeId, Comparison> comparisons = new HashMap<>();
    private Placement placement;
    private volatile Placement settled;  // the placement used by the last completed round
    private volatile Placement confirmed;  // the same, from the second round on
    private boolean isEarlyRound;
    private PeerSync current;  // with the first of the remaining peers; null until it has begun
    private long listedIds;  // in this round
    private Instant due = Instant.MIN;
    private long round;
    private long leaseSyncRounds = 1;
    private int peersInRound;
    private volatile boolean isRequested;

    /**
     * The result of comparing this node with another.
     *
     * @param at        time of the comparison
     * @param different the partitions in which one of the two lacked a chunk that both should have; all partitions
     *                  if there were no summaries
     * @param error     why the comparison failed; empty if it succeeded
     */
    public record Comparison(Instant at, Set<IdPrefix> different, Optional<String> error) {
    }

    public SyncJob(ClusterView network, ReplicaStores peers, LocalChunks local, HealQueue queue, Lease lease,
            Random random) {
        this.network = network;
        this.peers = peers;
        this.local = local;
        this.queue = queue;
        this.lease = lease;
        this.random = random;
        this.expiringLeases = new ExpiringLeaseSync(network, peers, local);
    }

    @Override
    public String name() {
        return "sync";
    }

    @Override
    public String description() {
        return "Compares this server's chunks with every other server's, and records which are missing here";
    }

    /** Begins a new round with the next step. */
    public void requestRound() {
        isRequested = true;
    }

    /**
     * Whether a round has ended since the placement last changed: until then this node does not know which chunks it
     * lacks. Comparisons of that round may have failed; see {@link #check}.
     */
    public boolean isCurrent() {
        return settled == network.placement();
    }

    /** Whether the round after {@link #SECOND_ROUND_DELAY} has ended too, so that no chunk was left out. */
    public boolean hasEndedSecondRound() {
        return confirmed == network.placement();
    }

    /** Returns OK if this node has lately compared its chunks with those of every reachable peer; else unknown. */
    public Check check() {
        Map<NodeId, Comparison> compared = comparisons();
        Collection<NodeId> reachable = network.reachable();
        if (!reachable.isEmpty() && !(hasEndedSecondRound() && compared.keySet().containsAll(reachable))) {
            return Check.unknown("The servers are comparing their chunks",
                    "They do that when a server starts, joins or leaves. Keep all servers running meanwhile.");
        }
        for (NodeId peer : reachable) {
            Optional<String> error = compared.get(peer).error();
            if (error.isPresent()) {
                return Check.unknown("Server " + network.name(network.self()) + " cannot compare its chunks with "
                        + network.name(peer), "Copies may be missing, so keep all servers running. Look at the logs "
                        + "of both. The last try said: " + error.get());
            }
        }
        return lastStep.get();
    }

    /** Returns the latest comparison with each peer that was reachable when the most recent round began. */
    public synchronized Map<NodeId, Comparison> comparisons() {
        return Map.copyOf(comparisons);
    }

    @Override
    public synchronized Optional<Progress> progress() {
        int done = Math.max(0, peersInRound - remainingPeers.size());
        return remainingPeers.isEmpty() ? Optional.empty() : Optional.of(new Progress(done, peersInRound, "servers"));
    }

    @Override
    public Duration step(Instant now) {
        expiringLeases.send(now);
        Optional<NodeId> peer = next(now);
        peer.ifPresent(other -> compareAndRecord(other, now));
        lastStep.set(Check.ok("The chunks were compared with those of all servers"), INTERVAL);
        return peer.isEmpty() ? IDLE : Duration.ZERO;
    }

    private void compareAndRecord(NodeId peer, Instant now) {
        try {
            if (current == null) {
                current = new PeerSync(network, placement, local, queue, lease, peer, peers.replicaStore(peer));
                current.begin(this::isLeaseSyncDue, now);
            }
            if (current.advance(now)) {
                listedIds += current.listedIds();
                record(peer, new Comparison(now, current.different(), Optional.empty()));
            }
        } catch (ProblemException e) {
            LOG.info("sync failed peer={} cause={}", peer, e.detail());
            record(peer, new Comparison(now, Set.of(), Optional.of(e.detail())));
        } catch (RuntimeException e) {
            record(peer, new Comparison(now, Set.of(), Optional.of(e.toString())));
            throw e;
        }
    }

    /** Ends the comparison with this peer. */
    private synchronized void record(NodeId peer, Comparison comparison) {
        comparisons.put(peer, comparison);
        remainingPeers.remove();
        current = null;
    }

    /** Returns the peer to compare with now; empty if none is due. */
    private synchronized Optional<NodeId> next(Instant now) {
        if (remainingPeers.isEmpty()) {
            settled = placement;
            confirmed = isEarlyRound ? null : placement;
            List<NodeId> reachable = new ArrayList<>(new TreeSet<>(network.reachable()));
            if (isRequested || placement != network.placement() || isDue(now)) {
                beginRound(reachable, now);
            } else {
                reachable.stream().filter(peer -> needsRetry(peer, now)).forEach(remainingPeers::add);
            }
        }
        return Optional.ofNullable(remainingPeers.peek());
    }

    private boolean isDue(Instant now) {
        boolean isClockSetBack = due.isAfter(now.plus(interval()));
        Duration pause = Comparators.min(PAUSE_PER_ID.multipliedBy(listedIds), MAX_PAUSE);
        return !now.isBefore(isEarlyRound ? due : due.plus(pause)) || isClockSetBack;
    }

    private Duration interval() {
        return INTERVAL.multipliedBy(1 + peersInRound / PEERS_PER_INTERVAL);
    }

    private void beginRound(List<NodeId> order, Instant now) {
        boolean isChanged = placement != network.placement();
        isEarlyRound = isChanged || isEarlyRound && !isDue(now);  // a requested round does not replace the second
        isRequested = false;
        listedIds = 0;
        placement = network.placement();
        Collections.shuffle(order, random);
        comparisons.keySet().retainAll(order);
        remainingPeers.addAll(order);
        peersInRound = order.size();
        if (isChanged || !isEarlyRound) {
            due = now.plus(isChanged ? SECOND_ROUND_DELAY : interval());
        }
        round = round == 0 ? now.getEpochSecond() / interval().toSeconds() : round + 1;
        leaseSyncRounds = Math.max(1, LEASE_SYNC_INTERVAL.dividedBy(interval()));
    }

    /** A peer that the last round has missed, or has failed to compare, does not wait for the next one. */
    private boolean needsRetry(NodeId peer, Instant now) {
        Comparison last = comparisons.get(peer);
        return last == null || last.error().isPresent() && !now.isBefore(last.at().plus(RETRY_DELAY));
    }

    private boolean isLeaseSyncDue(IdPrefix partition) {
        return partition.value() % leaseSyncRounds == round % leaseSyncRounds;
    }
}
