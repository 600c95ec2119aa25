package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import apidrive.manifest.StoredObject;
import apidrive.wire.ChunkId;
import apidrive.wire.IdPrefix;

/**
 * The chunks of this node, for jobs and for comparisons with peers. Lists contain the undamaged chunks that a lease or
 * a pin keeps at {@code now}. If {@link ChunkService} has a method of the same name, call that one, because it also
 * updates the cache. Thread-safe; each method is one transaction.
 */
public interface Inventory {
    /** The maximum number of entries that {@link #list} returns at once. */
    int MAX_LIST = 65_536;

    /**
     * Returns summaries of chunks, grouped by their leading {@code bits}, and ordered by prefix, then by copies. Empty
     * groups are left out.
     *
     * @param within  prefixes of one length, at most {@code bits}
     * @param settled chunks stored between this time and {@code now} are left out. Later ones count: they were stored
     *                before the clock was set back
     */
    List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now, Instant settled);

    /**
     * Returns at most {@code limit} (up to {@link #MAX_LIST}) chunks within {@code within} with ids above {@code
     * after}, ascending.
     */
    List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now);

    /** Returns the entries of these chunks, in no order; leaves out chunks that this node does not have. */
    List<InventoryEntry> find(Collection<ChunkId> ids, Instant now);

    /**
     * Extends leases and increases wanted copies to the given values. Ignores chunks that the node does not have, and
     * those that nothing keeps any more: only a new copy of the bytes brings them back. The caller limits values that
     * come from a peer.
     */
    void merge(Collection<InventoryEntry> leases, Instant now);

    /** Records that the bytes of these chunks were read and match their ids. */
    void markVerified(Collection<ChunkId> ids, Instant now);

    /**
     * Deletes copies that other nodes have, with their pins, and frees their slots; returns how many. A copy whose
     * lease, pins or wanted copies differ from the given ones stays, because a client stored or retrieved it since.
     */
    int release(Collection<InventoryEntry> copies);

    /**
     * Returns the pins of each chunk above {@code after}, at most {@code max} of each, ascending; chunks without any
     * are left out.
     */
    Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int max);

    /** Returns the objects whose roots are among these chunks. */
    Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids);

    /** Adds pins to chunks, except released pins. Returns those of the chunks that this node has. */
    Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins);
}
