package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/**
 * The chunks of this node, for jobs and for comparisons with peers. Results include only undamaged chunks that have a
 * lease or a pin at {@code now}. If {@link ChunkService} has a method of the same name, call that one, because it also
 * updates the cache. Thread-safe; each method is one transaction.
 */
public interface Inventory {
    /** The maximum number of entries that {@link #list} returns at once. */
    int MAX_LIST = 65_536;

    /**
     * Returns summaries of chunks, grouped by their leading {@code bits}, and ordered by prefix, then by copies. Empty
     * groups are left out. Beyond {@link Summary#FINE_BITS}, this reads the row of every chunk in {@code within}.
     *
     * @param within prefixes of equal length, no longer than {@code bits}
     */
    List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now);

    /**
     * Returns at most {@code limit} (up to {@link #MAX_LIST}) chunks whose ids have one of these prefixes and are
     * above {@code after}, ascending.
     */
    List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now);

    /** Returns the entries of these chunks, in no order; leaves out chunks that this node does not have. */
    List<InventoryEntry> find(Collection<ChunkId> ids, Instant now);

    /**
     * Raises leases and copy counts to the given values. Ignores unknown chunks, and expired ones, which only storing
     * the bytes again can revive. The caller must cap values that come from a peer.
     */
    void merge(Collection<InventoryEntry> leases, Instant now);

    /**
     * Deletes local copies that have been handed off, with their pins, and frees their slots; returns how many. Skips
     * a copy whose lease, pins or copy count no longer match its entry: a client has stored or retrieved it since.
     */
    int release(Collection<InventoryEntry> copies);

    /**
     * Returns, for each chunk, at most {@code max} of its pins above {@code after}, ascending. Omits chunks that have
     * no such pins.
     */
    Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int max);

    /** Returns the objects whose roots are among these chunks. */
    Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids);

    /**
     * Returns, for each chunk, at most {@code max} ids of the owners of its lease, addresses last. Omits chunks that
     * have none.
     */
    Map<ChunkId, Set<String>> owners(Collection<ChunkId> ids, int max);

    /** Adds owners to the leases of chunks. Returns the ids that exist on this node. */
    Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners);

    /** Adds pins to chunks, skipping released pins. Returns the ids that exist on this node. */
    Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins);
}
