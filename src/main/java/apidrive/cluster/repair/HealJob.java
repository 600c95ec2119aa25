package apidrive.cluster.repair;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.OBJECT_DELETED;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.cluster.release.PinId;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.batch.RateMeter;
import apidrive.common.batch.Throttle;
import apidrive.common.job.Futures;
import apidrive.common.job.SleepingJob;
import apidrive.common.placement.Placement;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the copies listed in the heal queue, at a throttled rate, beginning with chunks that have the fewest copies.
 * It fetches chunks that this node lacks, and sends chunks that other nodes lack, unless they have them by now. One
 * step is one batch.
 */
public final class HealJob implements SleepingJob {
    private static final Logger LOG = LoggerFactory.getLogger(HealJob.class);
    private static final int MAX_BATCH = 4 * ReplicaStore.MAX_CHUNKS;  // chunks of a batch: 16 MiB of heap
    private static final int BATCHES_PER_SECOND = 4;  // keeps batches small, because a client may wait behind one
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration CLAIM = Duration.ofMinutes(2);  // longer than a call to a peer may take
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);
    private static final int DOUBLINGS = 9;
    // smaller differences between leases are ignored
    private static final Duration LEASE_TOLERANCE = Duration.ofMinutes(1);

    /**
     * Refusals that mean that the copy is not needed any more: the chunk is blocked, its object is deleted, or its
     * lease has ended meanwhile.
     */
    private static final Set<Problem> NOT_NEEDED = Set.of(CHUNK_BLOCKED, OBJECT_DELETED, CHUNK_NOT_FOUND);

    /** A copy that is being stored here, and its size. */
    private record PendingCopy(CompletableFuture<PutResult> result, int bytes) {
    }

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks local;
    private final HealQueue queue;
    private final Throttle throttle;
    private final PinSender pins;
    private final Lease lease;
    private final AtomicLong healed = new AtomicLong();
    private final AtomicLong healedBytes = new AtomicLong();
    private final RateMeter rate = new RateMeter(Duration.ofMinutes(1));
    private final AtomicBoolean hasMissedRelease = new AtomicBoolean();
    private Instant lastStepAt = Instant.MAX;

    public HealJob(ClusterView network, ReplicaStores peers, LocalChunks local, HealQueue queue, Lease lease,
            Throttle throttle) {
        this.network = network;
        this.peers = peers;
        this.local = local;
        this.queue = queue;
        this.throttle = throttle;
        this.pins = new PinSender(network, local);
        this.lease = lease;
    }

    @Override
    public String name() {
        return "heal";
    }

    @Override
    public String description() {
        return "Makes missing copies, here and on other servers";
    }

    /** Returns how many copies were made since the start, here and on other nodes. */
    public long healed() {
        return healed.get();
    }

    /** Returns the recent rate in copies per second. */
    public double rate(Instant now) {
        return rate.perSecond(now);
    }

    /** Returns the bytes of the copies that were made since the start. */
    public long healedBytes() {
        return healedBytes.get();
    }

    /**
     * Whether, since the last call, a peer has refused a copy because its object is deleted. If so, this node has
     * missed a release, and the affected chunks would keep a drain from finishing.
     */
    public boolean pollMissedRelease() {
        return hasMissedRelease.getAndSet(false);
    }

    @Override
    public Duration step(Instant now) {
        return throttle.run(now, () -> healBatch(now));
    }

    private Duration healBatch(Instant now) {
        if (now.isBefore(lastStepAt)) {
            queue.expedite(now.plus(MAX_PAUSE));
        }
        lastStepAt = now;
        int batch = (int) Math.max(ReplicaStore.MAX_CHUNKS,
                Math.min(MAX_BATCH, throttle.rate() / BATCHES_PER_SECOND / Chunk.MAX_BYTES));
        List<HealQueue.Task> tasks = queue.claim(now, batch, CLAIM);
        Map<NodeId, List<HealQueue.Task>> byNode = new LinkedHashMap<>();
        tasks.forEach(task -> byNode.computeIfAbsent(task.hint().node(), _ -> new ArrayList<>()).add(task));
        byNode.forEach((node, nodeTasks) -> {
            if (node.equals(network.self())) {
                pull(nodeTasks, now);
            } else {
                push(node, nodeTasks, now);
            }
        });
        return tasks.size() < batch ? IDLE : Duration.ZERO;
    }

    private void pull(List<HealQueue.Task> tasks, Instant now) {
        Set<ChunkId> stored = local.inventory().find(chunks(tasks), now).stream().map(InventoryEntry::id)
                .collect(Collectors.toSet());
        complete(tasks.stream().filter(task -> stored.contains(task.hint().chunk())).toList());
        Map<NodeId, List<HealQueue.Task>> bySource = new LinkedHashMap<>();
        for (HealQueue.Task task : tasks) {
            if (!stored.contains(task.hint().chunk())) {
                Optional<NodeId> source = source(task);
                if (candidates(task).isEmpty()) {
                    giveUp(task);
                } else if (source.isPresent()) {
                    bySource.computeIfAbsent(source.get(), _ -> new ArrayList<>()).add(task);
                } else {
                    retryLater(List.of(task), "no server that may have it answers", now);
                }
            }
        }
        Map<HealQueue.Task, PendingCopy> pending = new LinkedHashMap<>();
        bySource.forEach((source, nodeTasks) -> Iterables.partition(nodeTasks, ReplicaStore.MAX_CHUNKS)
                .forEach(group -> attempt(group, now, () -> pending.putAll(pull(source, group, now)))));
        List<HealQueue.Task> settled = new ArrayList<>();
        pending.forEach((task, copy) -> attempt(List.of(task), now, () -> {
            if (recordResult(task, Futures.join(copy.result()).refusal(), copy.bytes(), now)) {
                settled.add(task);
            }
        }));
        complete(settled);
    }

    /** Fetches chunks from a node, and begins to store them; returns those that it got. */
    private Map<HealQueue.Task, PendingCopy> pull(NodeId source, List<HealQueue.Task> tasks, Instant now) {
        ReplicaStore replicaStore = peers.replicaStore(source);
        Map<ChunkId, Replica> fetched = replicaStore.fetch(chunks(tasks), false);
        List<HealQueue.Task> found = tasks.stream().filter(task -> fetched.containsKey(task.hint().chunk())).toList();
        tasks.stream().filter(task -> !fetched.containsKey(task.hint().chunk()))
                .forEach(task -> giveUpOrAskAnother(task, source, now));
        List<Put> puts = found.stream()
                .map(task -> fetched.get(task.hint().chunk()).within(network).toPut(lease, now)).toList();
        Iterator<CompletableFuture<PutResult>> stored = local.store(puts).iterator();
        Map<HealQueue.Task, PendingCopy> pending = new LinkedHashMap<>();
        found.forEach(task -> {
            Replica replica = fetched.get(task.hint().chunk());
            CompletableFuture<PutResult> result = stored.next();
            if (replica.pins().size() == Replica.MAX_PINS) {
                Futures.join(result);
                pullPins(replicaStore, replica.chunk().id());
            }
            pending.put(task, new PendingCopy(result, replica.chunk().size()));
        });
        return pending;
    }

    /** Fetches all pins of a chunk that may have more than {@link Replica#MAX_PINS}. */
    private void pullPins(ReplicaStore source, ChunkId id) {
        Set<UUID> page = source.pins(id, PinId.LOWEST);
        while (!page.isEmpty()) {
            local.inventory().pin(Map.of(id, page));
            page = page.size() == ReplicaStore.MAX_IDS ? source.pins(id, PinSender.last(page)) : Set.of();
        }
    }

    /**
     * Gives up if all servers that may have the chunk were asked and lack it: its lease has ended, or it was deleted.
     * Otherwise the next attempt asks another one.
     */
    private void giveUpOrAskAnother(HealQueue.Task task, NodeId source, Instant now) {
        if (task.attempts() >= candidates(task).size() && candidates(task).stream().allMatch(network::isReachable)) {
            giveUp(task);
        } else {
            retryLater(List.of(task), "server " + source + " does not have it any more", now);
        }
    }

    private void giveUp(HealQueue.Task task) {
        complete(List.of(task));
        LOG.info("A chunk was not healed because no server has it any more.");
    }

    private void push(NodeId node, List<HealQueue.Task> tasks, Instant now) {
        Placement placement = network.placement();
        List<HealQueue.Task> needed = new ArrayList<>();
        for (HealQueue.Task task : tasks) {
            if (placement.rank(placement.partition(task.hint().chunk()), node) < 0) {
                complete(List.of(task));  // the node is no longer a replica; its replacement fetches the chunk
            } else {
                needed.add(task);
            }
        }
        if (needed.isEmpty()) {
            return;
        }
        if (!network.isReachable(node)) {
            retryLater(needed, "server " + node + " does not answer", now);
            return;
        }
        Iterables.partition(needed, ReplicaStore.MAX_CHUNKS)
                .forEach(group -> attempt(group, now, () -> send(node, group, now)));
    }

    private void send(NodeId node, List<HealQueue.Task> tasks, Instant now) {
        ReplicaStore replicaStore = peers.replicaStore(node);
        Map<ChunkId, LeaseInfo> remote = new HashMap<>();
        replicaStore.leases(chunks(tasks)).forEach(entry -> remote.put(entry.id(), entry));
        Set<ChunkId> incomplete = remote.isEmpty() ? Set.of() : pins.update(replicaStore,
                local.inventory().find(remote.keySet(), now), remote, LEASE_TOLERANCE, now);
        List<ChunkId> lacking = chunks(tasks).stream().filter(id -> !remote.containsKey(id)).toList();
        Map<ChunkId, Replica> replicas =
                LocalReplicaStore.withPins(LocalReplicaStore.read(lacking, local, now), local, network);
        List<HealQueue.Task> sent = tasks.stream().filter(task -> replicas.containsKey(task.hint().chunk())).toList();
        // There is nothing to send if the peer already has the chunk, or this node no longer does.
        complete(tasks.stream().filter(task -> !replicas.containsKey(task.hint().chunk())
                && !incomplete.contains(task.hint().chunk())).toList());
        if (!sent.isEmpty()) {
            List<Optional<Problem>> answers = replicaStore.store(sent.stream()
                    .map(task -> replicas.get(task.hint().chunk())).toList());
            List<HealQueue.Task> settled = IntStream.range(0, sent.size())
                    .filter(i -> recordResult(sent.get(i), answers.get(i),
                    replicas.get(sent.get(i).hint().chunk()).chunk().size(), now)).mapToObj(sent::get).toList();
            pins.send(replicaStore, chunks(settled).stream()
                    .filter(id -> replicas.get(id).pins().size() == Replica.MAX_PINS).toList());
            complete(settled);
        }
    }

    /** Returns true if the copy was made or is no longer needed; otherwise schedules a retry. */
    private boolean recordResult(HealQueue.Task task, Optional<Problem> refusal, int bytes, Instant now) {
        throttle.consume(bytes, now);
        if (refusal.isEmpty()) {
            healed.incrementAndGet();
            healedBytes.addAndGet(bytes);
            rate.add(1, () -> now);
            LOG.debug("chunk healed on={}", task.hint().node());
            return true;
        }
        if (refusal.get() == OBJECT_DELETED && !task.hint().node().equals(network.self())) {
            hasMissedRelease.set(true);
        }
        if (NOT_NEEDED.contains(refusal.get())) {
            return true;
        }
        retryLater(List.of(task), refusal.get().title(), now);
        return false;
    }

    /** Runs a call for these tasks. If it fails, schedules the next attempt for them only. */
    private void attempt(List<HealQueue.Task> tasks, Instant now, Runnable call) {
        try {
            call.run();
        } catch (ProblemException e) {
            retryLater(tasks, e.detail(), now);
        }
    }

    /** Returns the node to fetch from; successive attempts rotate through the candidates. */
    private Optional<NodeId> source(HealQueue.Task task) {
        List<NodeId> candidates = candidates(task).stream().filter(network::isReachable).toList();
        return candidates.isEmpty() ? Optional.empty()
                : Optional.of(candidates.get((task.attempts() - 1) % candidates.size()));
    }

    private List<NodeId> candidates(HealQueue.Task task) {
        Set<NodeId> candidates = new LinkedHashSet<>(new TreeSet<>(task.hint().sources()));
        Placement placement = network.placement();
        candidates.addAll(placement.ranking(placement.partition(task.hint().chunk())));
        candidates.removeIf(node -> node.equals(network.self()) || network.url(node).isEmpty());
        return List.copyOf(candidates);
    }

    private void complete(Collection<HealQueue.Task> tasks) {
        if (!tasks.isEmpty()) {
            queue.remove(tasks.stream().map(HealQueue.Task::hint).toList());
        }
    }

    private void retryLater(List<HealQueue.Task> tasks, String error, Instant now) {
        Map<Integer, List<HealQueue.Hint>> byAttempts = new HashMap<>();
        tasks.forEach(task ->
                byAttempts.computeIfAbsent(task.attempts(), _ -> new ArrayList<>()).add(task.hint()));
        byAttempts.forEach((attempts, hints) -> queue.retryLater(hints, error, now.plus(pause(attempts))));
    }

    private static Duration pause(int attempts) {
        return Comparators.min(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts - 1, DOUBLINGS)), MAX_PAUSE);
    }

    private static List<ChunkId> chunks(List<HealQueue.Task> tasks) {
        return tasks.stream().map(task -> task.hint().chunk()).distinct().toList();
    }
}
