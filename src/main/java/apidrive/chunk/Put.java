package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * A chunk to store.
 *
 * @param copies      copies that the network should have, 1 to {@link #MAX_COPIES}
 * @param isFresh     true for a new write from a client; false for a copy made by repair
 * @param leasedUntil end of its lease, capped at one lifetime from now; in the past if it has none
 * @param hints       nodes that still lack a copy; the same transaction stores hints for them in {@code heal}
 * @param pins        pins of the objects that contain it
 * @param object      the object whose root it is; empty for other chunks
 * @param owners      {@linkplain apidrive.common.owner.Owner#id ids} of the clients that stored it with a lease
 */
public record Put(Chunk chunk, int copies, boolean isFresh, Instant leasedUntil, Collection<NodeId> hints,
        Set<UUID> pins, Optional<StoredObject> object, Set<String> owners) {
    /** More copies than this add no useful safety. */
    public static final int MAX_COPIES = 8;
    /** The default number of copies, which survives the loss of two. */
    public static final int DEFAULT_COPIES = 3;
    /** How long the writing node has to deliver the remaining copies before the heal job takes over. */
    public static final Duration HINT_DELAY = Duration.ofSeconds(30);
    /** If a client stores a chunk twice within this time, the lease is written once. */
    private static final Duration LEASE_TOLERANCE = Duration.ofMinutes(1);

    public Put {
        if (copies < 1 || copies > MAX_COPIES) {
            throw new IllegalArgumentException("a chunk has 1 to " + MAX_COPIES + " copies, not " + copies);
        }
    }

    /** A standalone chunk from a client, whose lease begins now. */
    public static Put leased(Chunk chunk, int copies, Collection<NodeId> hints) {
        return new Put(chunk, copies, true, Instant.MAX, hints, Set.of(), Optional.empty(), Set.of());
    }

    /** A chunk that a client stores as part of an object. */
    public static Put pinned(Chunk chunk, int copies, Collection<NodeId> hints, UUID pin,
            Optional<StoredObject> object) {
        return new Put(chunk, copies, true, Instant.EPOCH, hints, Set.of(pin), object, Set.of());
    }

    public Put withOwners(Set<String> ids) {
        return new Put(chunk, copies, isFresh, leasedUntil, hints, pins, object, ids);
    }

    /** Whether a lease or a pin keeps the chunk at {@code now}. */
    public boolean isAlive(Instant now) {
        return !pins.isEmpty() || leasedUntil.isAfter(now);
    }

    /** Returns this put without the released pins; empty if that leaves it with no pin or lease. */
    public Optional<Put> without(Set<UUID> released, Instant now) {
        if (released.stream().noneMatch(pins::contains)) {
            return Optional.of(this);
        }
        Set<UUID> left = new HashSet<>(pins);
        left.removeAll(released);
        return Optional.of(new Put(chunk, copies, isFresh, leasedUntil, hints, left, object, owners))
                .filter(put -> put.isAlive(now));
    }

    /**
     * Whether this put changes the row of an existing chunk. A client's put writes a new lease unless the previous one
     * has only just begun. A concurrent handoff then sees that the chunk was stored again, and does not
     * delete it.
     */
    public boolean changesRow(int knownCopies, Instant knownUntil) {
        boolean extendsLease = knownUntil.isBefore(isFresh ? leasedUntil.minus(LEASE_TOLERANCE) : leasedUntil);
        return !pins.isEmpty() || copies > knownCopies || extendsLease;
    }

    public boolean hasSameBytes(Put other) {
        return chunk.digest().equals(other.chunk().digest());
    }

    /**
     * Returns one put per chunk, sorted by id, with leases capped at the end of {@code term}. Drops puts that have
     * already expired. Puts of the same chunk are merged; if their bytes differ, the first one wins.
     */
    public static SortedMap<ChunkId, Put> distinct(List<Put> puts, Lease.Term term) {
        SortedMap<ChunkId, Put> distinct = new TreeMap<>();
        puts.stream().filter(put -> put.isAlive(term.now())).map(put -> put.within(term))
                .forEach(put -> distinct.merge(put.chunk().id(), put, Put::merge));
        return distinct;
    }

    private Put within(Lease.Term term) {
        return leasedUntil.isAfter(term.until())
                ? new Put(chunk, copies, isFresh, term.until(), hints, pins, object, owners) : this;
    }

    private Put merge(Put other) {
        if (!hasSameBytes(other)) {
            return this;
        }
        List<NodeId> allHints = Stream.concat(hints.stream(), other.hints().stream()).distinct().toList();
        Set<UUID> allPins = new HashSet<>(pins);
        allPins.addAll(other.pins());
        return new Put(chunk, Math.max(copies, other.copies()), isFresh || other.isFresh(),
                leasedUntil.isAfter(other.leasedUntil()) ? leasedUntil : other.leasedUntil(), allHints, allPins,
                other.object().or(() -> object),
                Stream.concat(owners.stream(), other.owners().stream()).collect(Collectors.toSet()));
    }
}
