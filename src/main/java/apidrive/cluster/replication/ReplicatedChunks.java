package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.ChunkProblems;
import apidrive.chunk.ChunkService;
import apidrive.chunk.GetResult;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.read.HedgedReader;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.cluster.replication.write.ReplicatedWriter;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.job.Futures;
import apidrive.common.owner.Owner;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * The chunks of the whole network, for clients of this node. Stores them on the nodes that should have them, and
 * fetches those that this node does not have. Thread-safe.
 */
public final class ReplicatedChunks {
    private static final int BACKLOG = 256;  // chunks: enough to fill the transactions of all writers
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration REMOTE_CACHE_TTL = Duration.ofSeconds(5);  // short: the chunk may be deleted
    private static final int ENTRY_OVERHEAD = 256;  // bytes of heap that a cached chunk takes besides its data
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final AtomicInteger unconfirmed = new AtomicInteger();
    private final ChunkService local;
    private final ClusterView network;
    private final ReplicatedWriter writer;
    private final HedgedReader reader;
    private final HealQueue queue;
    private final LeaseClock clock;
    private final WriteConcern defaultConcern;
    private final Cache<ChunkId, StoredChunk> remoteCache;
    private final OtherReplicas others;

    /**
     * {@code defaultConcern} is the write concern if a client asks for none; {@code cacheBytes} limits the cache for
     * chunks of other nodes.
     */
    public ReplicatedChunks(ChunkService local, ClusterView network, ReplicaStores peers, ReplicatedWriter writer,
            HedgedReader reader, HealQueue queue, LeaseClock clock, WriteConcern defaultConcern, long cacheBytes) {
        this.local = local;
        this.network = network;
        this.others = new OtherReplicas(network, peers, clock, defaultConcern.copies());
        this.writer = writer;
        this.reader = reader;
        this.queue = queue;
        this.clock = clock;
        this.defaultConcern = defaultConcern;
        this.remoteCache = Caffeine.newBuilder().maximumWeight(cacheBytes).expireAfterWrite(REMOTE_CACHE_TTL)
                .weigher((ChunkId id, StoredChunk stored) -> stored.chunk().size() + ENTRY_OVERHEAD)
                .executor(Runnable::run).build();
    }

    /** Returns the write concern that a client requested; a null argument selects the default. */
    public WriteConcern writeConcern(Integer copies, Integer ack) {
        if (copies == null && ack == null) {
            return defaultConcern;
        }
        boolean isRequested = copies != null;
        return new WriteConcern(isRequested ? copies : defaultConcern.copies(),
                ack == null ? defaultConcern.ack() : ack, isRequested);
    }

    /** Returns the URLs of the servers that confirmed a write, in the order of {@link WriteResult#replicas}. */
    public List<URI> urls(WriteResult stored) {
        return stored.replicas().stream().map(network::url).flatMap(Optional::stream).toList();
    }

    /** Returns the URLs of the reachable peers that should have the chunk, followed by their fallbacks. */
    public Stream<URI> peerUrls(ChunkId id) {
        Placement placement = network.placement();
        return placement.ranking(placement.partition(id)).stream()
                .filter(node -> !node.equals(network.self()) && network.isReachable(node))
                .flatMap(node -> network.url(node).stream());
    }

    /**
     * Stores the chunk with a lease, and returns when a quorum of copies is durable. Throws the failures of
     * {@link ReplicatedWriter#store}.
     */
    public WriteResult store(Chunk chunk, WriteConcern writeConcern, Owner owner) {
        try {
            return submit(chunk, writeConcern, owner).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Futures.cause(e);
        } catch (TimeoutException e) {
            throw BUSY.because("the chunk was not committed in time; whether it was stored is not known", RETRY, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the node is stopping", RETRY, e);
        }
    }

    /** Stores the chunk like {@link #store}, without waiting. May throw BUSY instead of returning a future. */
    public CompletableFuture<WriteResult> submit(Chunk chunk, WriteConcern writeConcern, Owner owner) {
        return track(writer.lease(chunk, writeConcern, owner));
    }

    /**
     * Stores a chunk of an object, which is kept until the pin is released. Without a pin the chunk gets a lease.
     * {@code object} is passed only with the root chunk, so that its replicas can find the object by hash. May throw
     * BUSY instead of returning a future.
     */
    public CompletableFuture<WriteResult> submit(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin,
            Optional<StoredObject> object) {
        return track(writer.store(chunk, writeConcern, pin, object));
    }

    /** Whether many chunks wait to be stored. An upload then sends one at a time, so that small files pass soon. */
    public boolean hasBacklog() {
        return unconfirmed.get() >= BACKLOG;
    }

    private CompletableFuture<WriteResult> track(CompletableFuture<WriteResult> write) {
        unconfirmed.incrementAndGet();
        return write.whenComplete((stored, failure) -> unconfirmed.decrementAndGet())
                .thenApply(stored -> new WriteResult(withRealTime(stored.info()), stored.replicas()));
    }

    /** Adds the pin to chunks, here and on the other nodes that have them; returns the chunks that no node has. */
    public Set<ChunkId> pin(Collection<ChunkId> ids, UUID pin) {
        Set<ChunkId> missing = new HashSet<>(ids);
        missing.removeAll(local.pin(missing.stream().collect(Collectors.toMap(id -> id, _ -> Set.of(pin)))));
        missing.removeAll(others.pin(ids, pin));
        return missing;
    }

    /**
     * Returns a chunk after verifying its bytes, and renews its lease. Throws CHUNK_NOT_FOUND if no server has it,
     * CHUNK_BLOCKED if an administrator blocked it, CHUNK_DAMAGED if all copies are damaged, CHUNK_UNAVAILABLE if a
     * server that may have it does not answer, and BUSY.
     */
    public StoredChunk retrieve(ChunkId id) {
        return find(id).orElseThrow(() -> ChunkProblems.of(CHUNK_NOT_FOUND, id));
    }

    /** Returns a chunk like {@link #retrieve(ChunkId)}; empty if no server has it. */
    public Optional<StoredChunk> find(ChunkId id) {
        GetResult result = retrieve(List.of(id)).get(id);
        return result.refusal().filter(problem -> problem == CHUNK_NOT_FOUND).isPresent() ? Optional.empty()
                : Optional.of(result.orThrow(id));
    }

    /**
     * Retrieves at most {@link apidrive.chunk.ChunkStore#MAX_GET} chunks like {@link #retrieve(ChunkId)}, with a
     * result for each.
     */
    public Map<ChunkId, GetResult> retrieve(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> results = local.retrieve(ids);
        if (isAlone() || results.values().stream().allMatch(result -> result.refusal().isEmpty())) {
            return results;
        }
        Map<ChunkId, GetResult> all = new HashMap<>(results);
        Set<ChunkId> lacking = new HashSet<>();
        results.forEach((id, result) -> {
            if (result.refusal().isPresent() && !isBlocked(result)) {
                lacking.add(id);
            }
        });
        remoteCache.getAllPresent(lacking).forEach((id, stored) -> {
            all.put(id, GetResult.found(stored));
            lacking.remove(id);
        });
        reader.fetch(lacking).forEach((id, fetch) -> all.put(id, awaitFetch(id, all.get(id), fetch)));
        return all;
    }

    /** Retrieves chunks for a check, without renewing leases or caching anything. */
    public Map<ChunkId, GetResult> peek(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> results = new HashMap<>(local.copies(ids));
        ids.forEach(id -> results.putIfAbsent(id, GetResult.refused(CHUNK_NOT_FOUND)));
        if (!isAlone()) {
            results.replaceAll((id, here) -> here.refusal().isEmpty() || isBlocked(here) ? here
                    : peekRemote(id, here));
        }
        return results;
    }

    /**
     * Describes a chunk without renewing its lease; empty if no server has an undamaged copy. Throws CHUNK_BLOCKED,
     * and BUSY or CHUNK_UNAVAILABLE if a server that may have the chunk could not be checked.
     */
    public Optional<ChunkInfo> info(ChunkId id) {
        Optional<ChunkInfo> here;
        try {
            here = localInfo(id);
        } catch (ProblemException e) {
            return switch (e.problem()) {
                case CHUNK_BLOCKED -> throw e;
                case CHUNK_DAMAGED -> remoteInfo(id);
                default -> Optional.of(remoteInfo(id).orElseThrow(() -> e));
            };
        }
        return here.or(() -> remoteInfo(id));
    }

    /**
     * Describes this node's copy of a chunk, so that clients can count copies. Does not renew the lease. Throws
     * CHUNK_DAMAGED.
     */
    public Optional<ChunkInfo> localInfo(ChunkId id) {
        return local.info(id).map(this::withRealTime);
    }

    /** Returns for each chunk that exists whether it has a lease on any node that answers. */
    public Map<ChunkId, Boolean> areLeased(List<ChunkId> ids) {
        Instant now = clock.instant();
        List<LeaseInfo> copies = new ArrayList<>(others.leases(ids));
        local.inventory().find(ids, now).forEach(entry -> copies.add(LeaseInfo.of(entry, now)));
        return copies.stream()
                .collect(Collectors.toMap(LeaseInfo::id, copy -> !copy.remaining().isZero(), Boolean::logicalOr));
    }

    /** Renews leases here and on the other nodes. Returns the end of each; chunks that no node has are left out. */
    public Map<ChunkId, Instant> renew(List<ChunkId> ids) {
        Map<ChunkId, Instant> renewed = new HashMap<>(local.renew(ids));
        others.renew(ids, local.lifetime()).forEach((id, until) -> renewed.merge(id, until,
                (one, other) -> one.isAfter(other) ? one : other));
        renewed.replaceAll((id, until) -> clock.toRealTime(until));
        return renewed;
    }

    /** Whether this is the only node in the network, counting unreachable nodes too. */
    private boolean isAlone() {
        return network.size() == 1 && network.reachable().isEmpty();
    }

    /** Converts the end of the lease from running time to real time. */
    private ChunkInfo withRealTime(ChunkInfo info) {
        return new ChunkInfo(info.id(), info.digest(), info.size(), info.leasedUntil().map(clock::toRealTime));
    }

    private StoredChunk toStoredChunk(Replica replica) {
        return new StoredChunk(replica.chunk(), replica.copies(), clock.instant().plus(replica.remaining()),
                replica.remaining().isZero());
    }

    private Optional<Instant> leasedUntil(Replica replica) {
        return replica.remaining().isZero() ? Optional.empty()
                : Optional.of(clock.instant().plus(replica.remaining()));
    }

    private static boolean isBlocked(GetResult result) {
        return result.refusal().filter(problem -> problem == CHUNK_BLOCKED).isPresent();
    }

    private Optional<ChunkInfo> remoteInfo(ChunkId id) {
        return isAlone() ? Optional.empty() : Futures.join(reader.peek(id)).map(replica -> withRealTime(
                new ChunkInfo(id, replica.chunk().digest(), replica.chunk().size(), leasedUntil(replica))));
    }

    private GetResult peekRemote(ChunkId id, GetResult here) {
        try {
            return Futures.join(reader.peek(id)).map(found -> GetResult.found(toStoredChunk(found))).orElse(here);
        } catch (ProblemException e) {
            return GetResult.refused(e);
        }
    }

    private GetResult awaitFetch(ChunkId id, GetResult here, CompletableFuture<Optional<Replica>> fetch) {
        Optional<Replica> found;
        try {
            found = Futures.join(fetch);
        } catch (ProblemException e) {
            return GetResult.refused(e);
        }
        boolean isDamagedHere = here.refusal().filter(problem -> problem == CHUNK_DAMAGED).isPresent();
        if (isDamagedHere) {
            queue.add(List.of(new HealQueue.Hint(id, network.self(), Set.of())), clock.instant());
        }
        if (found.isEmpty()) {
            return here;
        }
        StoredChunk stored = toStoredChunk(found.get());
        if (!isDamagedHere) {
            remoteCache.put(id, stored);
        }
        return GetResult.found(stored);
    }
}
