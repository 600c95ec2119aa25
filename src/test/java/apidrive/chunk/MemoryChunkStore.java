package apidrive.chunk;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static apidrive.common.problem.Problem.OBJECT_DELETED;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/**
 * An in-memory chunk store, for simulated nodes and as a model of the real one. Its {@link #summaries} use a different
 * hash function, so they can be compared only with those of other in-memory stores.
 */
public final class MemoryChunkStore implements ChunkStore, Inventory {
    private final TreeMap<ChunkId, MemoryRow> chunks = new TreeMap<>();
    private final long slots;
    private final HealQueue heals;
    private final MemoryReleases releases;
    private final Map<Long, Instant> silentOwners = new HashMap<>();
    private volatile UUID lastCheckedPin = new UUID(0, 0);

    public MemoryChunkStore(long slots) {
        this(slots, new MemoryHealQueue());
    }

    /** Creates a store that adds the hints of each put to {@code heals}. */
    public MemoryChunkStore(long slots, HealQueue heals) {
        this.slots = slots;
        this.heals = heals;
        this.releases = new MemoryReleases(this);
    }

    private MemoryChunkStore(MemoryChunkStore other, HealQueue heals) {
        this.slots = other.slots;
        this.heals = heals;
        this.chunks.putAll(other.chunks);
        this.releases = other.releases.copy(this);
        this.silentOwners.putAll(other.silentOwners);
    }

    /** Returns an independent copy of the chunks and released pins, to simulate a backup. */
    public synchronized MemoryChunkStore copy(HealQueue copyOfHeals) {
        return new MemoryChunkStore(this, copyOfHeals);
    }

    public MemoryReleases releases() {
        return releases;
    }

    @Override
    public synchronized List<PutResult> put(List<Put> puts, Lease.Term term) {
        SortedMap<ChunkId, Put> distinct = Put.distinct(puts, term);
        Map<ChunkId, PutResult> results = new HashMap<>();
        distinct.forEach((id, joined) -> joined.without(releases.known(), term.now())
                .ifPresent(put -> results.put(id, put(put, MemoryRow.room(joined), term))));
        return puts.stream().map(put -> {
            ChunkId id = put.chunk().id();
            if (!put.isAlive(term.now())) {
                return PutResult.refused(CHUNK_NOT_FOUND);
            }
            if (!put.hasSameBytes(distinct.get(id))) {
                return PutResult.refused(ID_TAKEN);
            }
            boolean isDeleted = put.without(releases.known(), term.now()).isEmpty();
            return isDeleted ? PutResult.refused(OBJECT_DELETED) : results.get(id);
        }).toList();
    }

    @Override
    public synchronized Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> results = new HashMap<>();
        ids.forEach(id -> live(id, now).ifPresent(row -> results.put(id, GetResult.found(row.stored()))));
        return results;
    }

    @Override
    public synchronized Optional<ChunkInfo> info(ChunkId id, Instant now) {
        return live(id, now).map(row -> new ChunkInfo(id, row.chunk().digest(), row.chunk().size(),
                Optional.of(row.leasedUntil()).filter(until -> until.isAfter(now))));
    }

    @Override
    public synchronized Map<ChunkId, Instant> renew(Collection<ChunkId> ids, Lease.Term term, boolean wereRead) {
        Map<ChunkId, Instant> leases = new HashMap<>();
        ids.forEach(id -> live(id, term.now()).ifPresent(row -> {
            boolean hasLease = row.leasedUntil().isAfter(term.now());
            if ((hasLease || !wereRead) && row.leasedUntil().isBefore(term.renewBelow())) {
                chunks.put(id, row.merged(1, term.until()));
            }
            if (hasLease || !wereRead) {
                leases.put(id, chunks.get(id).leasedUntil());
            }
        }));
        return leases;
    }

    @Override
    public synchronized Slots slots() {
        return new Slots(slots, Slots.needed(room()));
    }

    @Override
    public synchronized boolean sweep(Instant now) {
        chunks.values().removeIf(row -> !row.isAlive(now));
        return false;
    }

    @Override
    public synchronized long due(Instant now) {
        return chunks.values().stream().filter(row -> !row.isAlive(now)).count();
    }

    @Override
    public synchronized List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now) {
        record Group(IdPrefix prefix, int copies) {
        }
        Map<Group, List<MemoryRow>> groups = alive(within, now)
                .collect(Collectors.groupingBy(row -> new Group(IdPrefix.of(row.chunk().id(), bits), row.copies()),
                        () -> new TreeMap<>(Comparator.comparing(Group::prefix).thenComparing(Group::copies)),
                        Collectors.toList()));
        return groups.entrySet().stream().map(group -> new Summary(group.getKey().prefix(), group.getKey().copies(),
                group.getValue().size(), group.getValue().stream().mapToLong(MemoryRow::hash)
                        .reduce(0, (one, other) -> one ^ other))).toList();
    }

    @Override
    public synchronized List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now) {
        return alive(within, now).filter(row -> row.chunk().id().compareTo(after) > 0)
                .limit(Math.min(limit, MAX_LIST)).map(MemoryRow::inventoryEntry).toList();
    }

    @Override
    public synchronized List<InventoryEntry> find(Collection<ChunkId> ids, Instant now) {
        return ids.stream().distinct().flatMap(id -> live(id, now).stream()).map(MemoryRow::inventoryEntry).toList();
    }

    @Override
    public synchronized void merge(Collection<InventoryEntry> leases, Instant now) {
        leases.forEach(lease -> live(lease.id(), now).ifPresent(row ->
                chunks.put(lease.id(), row.merged(lease.copies(), lease.leasedUntil()))));
    }

    @Override
    public synchronized int release(Collection<InventoryEntry> copies) {
        int before = chunks.size();
        copies.forEach(copy -> chunks.computeIfPresent(copy.id(), (id, row) ->
                row.inventoryEntry().equals(copy) ? null : row));
        return before - chunks.size();
    }

    @Override
    public synchronized Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int limit) {
        Map<ChunkId, Set<UUID>> pins = new HashMap<>();
        ids.stream().filter(chunks::containsKey)
                .forEach(id -> pins.put(id, chunks.get(id).pins().stream().map(ChunkId::new).sorted()
                .filter(pin -> pin.compareTo(new ChunkId(after)) > 0).limit(limit).map(ChunkId::uuid)
                .collect(Collectors.toCollection(LinkedHashSet::new))));
        pins.values().removeIf(Set::isEmpty);
        return pins;
    }

    @Override
    public synchronized Set<ChunkId> pin(Map<ChunkId, Set<UUID>> newPins) {
        newPins.forEach((id, some) -> {
            Set<UUID> left = new HashSet<>(some);
            left.removeAll(releases.known());
            chunks.computeIfPresent(id, (same, row) -> row.with(left));
        });
        return newPins.keySet().stream().filter(chunks::containsKey).collect(Collectors.toSet());
    }

    @Override
    public Map<ChunkId, Set<String>> owners(Collection<ChunkId> ids, int max) {
        return Map.of();
    }

    /** Stores no owners. */
    @Override
    public synchronized Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
        return owners.keySet().stream().filter(chunks::containsKey).collect(Collectors.toSet());
    }

    @Override
    public Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids) {
        return Map.of();
    }

    /** The pins of all chunks, and their owners. */
    public PinOwners owners() {
        return new PinOwners() {
            @Override
            public List<UUID> after(UUID after, int limit) {
                synchronized (MemoryChunkStore.this) {
                    return chunks.values().stream().flatMap(row -> row.pins().stream()).map(ChunkId::new)
                            .distinct().sorted()
                            .filter(pin -> pin.compareTo(new ChunkId(after)) > 0).limit(limit)
                            .map(ChunkId::uuid).toList();
                }
            }

            @Override
            public UUID lastChecked() {
                return lastCheckedPin;
            }

            @Override
            public void saveLastChecked(UUID pin) {
                lastCheckedPin = pin;
            }

            @Override
            public Instant markUnreachable(UUID pin, Instant now) {
                return silentOwners.computeIfAbsent(pin.getMostSignificantBits(), _ -> now);
            }

            @Override
            public List<UUID> unreachable() {
                return silentOwners.keySet().stream().map(owner -> new UUID(owner, 0)).toList();
            }

            @Override
            public void markReachable(Collection<UUID> owners) {
                silentOwners.keySet().removeAll(owners.stream()
                        .map(UUID::getMostSignificantBits).collect(Collectors.toSet()));
            }
        };
    }

    /** At most {@code limit} chunks with the pin, ascending. */
    synchronized List<ChunkId> pinnedBy(UUID pin, int limit) {
        return chunks.values().stream().filter(row -> row.pins().contains(pin)).limit(limit)
                .map(row -> row.chunk().id()).toList();
    }

    /** Removes a pin from a chunk. Deletes the chunk and returns true if it has no other pin and never had a lease. */
    synchronized boolean release(UUID pin, ChunkId id) {
        return chunks.computeIfPresent(id, (same, row) -> row.without(pin).isAlive(Instant.EPOCH) ? row.without(pin)
                : null) == null;
    }

    /** Stores different bytes under an id, to simulate a collision. */
    public synchronized void overwrite(ChunkId id, StoredChunk other) {
        chunks.put(id, new MemoryRow(other.chunk(), other.copies(), other.leasedUntil(), Set.of(),
                Chunk.MAX_BYTES));
    }

    private long room() {
        return chunks.values().stream().mapToLong(MemoryRow::room).sum();
    }

    /** Adds up the rows only when it must: no chunk takes more than a slot. */
    private boolean fits(long more) {
        return chunks.size() < slots || Slots.needed(room() + more) <= slots;
    }

    private Optional<MemoryRow> live(ChunkId id, Instant now) {
        return Optional.ofNullable(chunks.get(id)).filter(row -> row.isAlive(now));
    }

    private Stream<MemoryRow> alive(Collection<IdPrefix> within, Instant now) {
        return chunks.values().stream().filter(row -> row.isAlive(now) && isWithin(within, row.chunk().id()));
    }

    private static boolean isWithin(Collection<IdPrefix> within, ChunkId id) {
        return !within.isEmpty() && within.contains(IdPrefix.of(id, within.iterator().next().bits()));
    }

    private PutResult put(Put put, long room, Lease.Term term) {
        ChunkId id = put.chunk().id();
        MemoryRow before = chunks.get(id);
        if (before != null && !before.chunk().digest().equals(put.chunk().digest())) {
            return PutResult.refused(ID_TAKEN);
        }
        if (before == null && !fits(room)) {
            return PutResult.refused(NO_FREE_SLOT);
        }
        heals.add(put.hints().stream().map(node -> new HealQueue.Hint(id, node, Set.of())).toList(),
                term.now().plus(Put.HINT_DELAY));
        chunks.put(id, before == null ? MemoryRow.of(put, room) : before.with(put));
        return PutResult.stored(chunks.get(id).leasedUntil());
    }
}
