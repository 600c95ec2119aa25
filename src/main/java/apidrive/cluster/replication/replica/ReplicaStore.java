package apidrive.cluster.replication.replica;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.BlockList;
import apidrive.chunk.Summary;
import apidrive.cluster.release.Release;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/**
 * The calls that nodes make to each other. They cover only the local chunks of the called node, which never forwards
 * them. Every method may throw {@link apidrive.common.problem.ProblemException} if the node does not answer, or
 * refuses the call. It is then unknown what the node did, and the call can be repeated safely. Thread-safe.
 */
public interface ReplicaStore {
    /** The largest number of chunks in one {@link #store} or {@link #fetch}: 4 MiB. */
    int MAX_CHUNKS = 64;
    /**
     * The largest number of ids in one {@link #leases}, {@link #renew}, {@link #block}, {@link #acknowledgeHints} or
     * {@link #list}.
     */
    int MAX_IDS = 4_096;

    /** The largest number of chunks in one {@link #addOwners}: about 200 KB. */
    int MAX_OWNED = 256;

    /**
     * Stores at most {@link #MAX_CHUNKS} copies durably. Returns an answer for each, in order: empty if it is stored,
     * otherwise the reason (NO_FREE_SLOT, ID_TAKEN, CHUNK_BLOCKED, OBJECT_DELETED).
     */
    List<Optional<Problem>> store(List<Replica> replicas);

    /**
     * Stores copies like {@link #store}, without waiting. The future fails with the exception that {@link #store}
     * would throw.
     */
    default CompletableFuture<List<Optional<Problem>>> storeAsync(List<Replica> replicas) {
        try {
            return CompletableFuture.completedFuture(store(replicas));
        } catch (ProblemException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Removes the node's hints for these copies, which exist now; at most {@link #MAX_IDS}. */
    void acknowledgeHints(List<HintAck> copies);

    /**
     * Reads and verifies at most {@link #MAX_CHUNKS} chunks, omitting those that the node lacks. If {@code forClient}
     * is true, the read is on behalf of a client and renews their leases.
     */
    Map<ChunkId, Replica> fetch(Collection<ChunkId> ids, boolean forClient);

    /**
     * Fetches chunks like {@link #fetch}, without waiting. The future fails with the exception that {@link #fetch}
     * would throw.
     */
    default CompletableFuture<Map<ChunkId, Replica>> fetchAsync(Collection<ChunkId> ids, boolean forClient) {
        try {
            return CompletableFuture.completedFuture(fetch(ids, forClient));
        } catch (ProblemException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Returns the leases of at most {@link #MAX_IDS} chunks. Omits chunks that are missing, expired, blocked or known
     * to be damaged, and those for which the node is not a replica. Callers rely on this answer to delete their own
     * copies.
     */
    List<LeaseInfo> leases(Collection<ChunkId> ids);

    /**
     * Returns summaries of the chunks under these prefixes of equal length, grouped by their leading {@code bits}. See
     * {@link apidrive.chunk.Inventory#summaries}.
     */
    List<Summary> summaries(Collection<IdPrefix> within, int bits);

    /** Returns at most {@link #MAX_IDS} chunks within these partitions with ids above {@code after}, ascending. */
    List<LeaseInfo> list(Collection<IdPrefix> within, ChunkId after);

    /** Raises leases and copy counts to the given values. */
    void renew(List<LeaseInfo> leases);

    /**
     * Adds at most {@link Replica#MAX_OWNERS} owners to the lease of each of at most {@link #MAX_OWNED} chunks.
     * Returns the ids that exist on the node. A node of an open network refuses (FORBIDDEN).
     */
    Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners);

    /**
     * Adds at most {@link #MAX_IDS} pins in total to the node's chunks, skipping released pins. Returns the ids that
     * exist on the node.
     */
    Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins);

    /** Returns at most {@link #MAX_IDS} pins of the chunk above {@code after}, ascending. */
    Set<UUID> pins(ChunkId id, UUID after);

    /**
     * Adds entries, at most {@link #MAX_IDS}, to the node's block list, if its directory has signed them. A node of an
     * open network refuses (FORBIDDEN).
     */
    void block(List<BlockList.Entry> entries);

    /** Returns at most {@link #MAX_IDS} entries of the node's block list with ids above {@code after}, ascending. */
    List<BlockList.Entry> blocks(ChunkId after);

    /**
     * Releases at most {@link #MAX_IDS} pins; the called node soon deletes their chunks. It refuses (FORBIDDEN) a
     * release that the directory of the pins has not signed, or has signed in an earlier epoch.
     */
    void release(Release release);

    /**
     * Returns which of these pins, at most {@link #MAX_IDS}, the directory of the called node has released. The caller
     * must verify the answer.
     */
    Release released(List<UUID> pins);
}
