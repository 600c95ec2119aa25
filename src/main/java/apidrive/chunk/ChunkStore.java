package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.ChunkId;

/**
 * Stores the chunks of this node. Thread-safe. Each method is one transaction, which is durable when the method
 * returns. To delete chunks before they expire, use {@link Inventory}.
 */
public interface ChunkStore {
    /** The maximum number of chunks one {@link #put} takes: 64 × 64 KiB = 4 MiB per transaction. */
    int MAX_PUT = 64;

    /** The maximum number of chunks one {@link #get} reads: 16 × 64 KiB = 1 MiB on the heap for each connection. */
    int MAX_GET = 16;

    /**
     * Stores at most {@link #MAX_PUT} chunks; returns a result for each, in order. A put of an existing chunk is
     * merged with it: the later lease and the higher copy count win, and the pins are combined. Damaged bytes are
     * rewritten, and hints are stored for missing copies. A put is refused with ID_TAKEN if different bytes are stored
     * under the id, NO_FREE_SLOT if the node is full, OBJECT_DELETED if its pins are released, and CHUNK_NOT_FOUND if
     * it is a peer's copy with an expired lease and no pins.
     */
    List<PutResult> put(List<Put> puts, Lease.Term term);

    /**
     * Reads at most {@link #MAX_GET} distinct chunks, and verifies their digests. Leaves out chunks that have no lease
     * or pin at {@code now}. A chunk that fails the check is marked as damaged, and refused with CHUNK_DAMAGED until
     * it is stored again.
     */
    Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now);

    /**
     * Describes a chunk; empty if it is unknown or has expired. Throws CHUNK_DAMAGED if it is known to be damaged.
     */
    Optional<ChunkInfo> info(ChunkId id, Instant now);

    /**
     * Extends leases that end before {@code term.renewBelow()}, and returns the end of each lease.
     *
     * @param wereRead true if a client read the chunks: this records that their bytes were verified, and starts no
     *                 lease for chunks that have only pins. False if a client requests leases
     */
    Map<ChunkId, Instant> renew(Collection<ChunkId> ids, Lease.Term term, boolean wereRead);

    /** Returns how many slots there are, and how many are in use. */
    Slots slots();

    /**
     * Creates partitions in advance, and frees the slots of chunks that have no lease or pin, one batch at a time.
     * Returns whether there is more to do now. A slot is freed within a thirtieth of the lease lifetime after expiry.
     */
    boolean sweep(Instant now);

    /** Returns how many chunks of expired partitions {@link #sweep} still has to delete or move. */
    long due(Instant now);
}
