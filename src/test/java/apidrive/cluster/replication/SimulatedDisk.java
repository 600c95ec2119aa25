package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.chunk.GetResult;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.MemoryChunkStore;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Summary;
import apidrive.cluster.release.MemoryDirectory;
import apidrive.cluster.release.MemoryEpochs;
import apidrive.cluster.release.PinId;
import apidrive.cluster.repair.ScrubJob;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * The state that survives a crash: chunks, the block list, released pins, the heal queue, the scrub position, and the
 * node's directory.
 */
final class SimulatedDisk implements ScrubJob.Cursor {
    private static final int ALL = 10_000;
    private static final int PAGE_BITS = 2;
    private static final ChunkId BEFORE_ALL = new ChunkId(new UUID(0, 0));

    final MemoryChunkStore chunks;
    final MemoryHealQueue heals;
    final MemoryBlockList blocks;
    final MemoryDirectory directory;
    final MemoryEpochs epochs;
    final Set<ChunkId> damaged = new TreeSet<>();
    boolean isFull;
    private Optional<ScrubJob.Position> place = Optional.empty();

    SimulatedDisk(NodeId drive) {
        this.directory = new MemoryDirectory();
        this.epochs = new MemoryEpochs(drive);
        this.heals = new MemoryHealQueue();
        this.blocks = new MemoryBlockList();
        this.chunks = new MemoryChunkStore(ALL, heals);
    }

    private SimulatedDisk(SimulatedDisk other) {
        this.directory = other.directory.copy();
        this.epochs = other.epochs.copy();
        this.heals = other.heals.copy();
        this.blocks = other.blocks.copy();
        this.chunks = other.chunks.copy(heals);
        this.damaged.addAll(other.damaged);
        this.place = other.place;
    }

    /** Returns a backup. */
    SimulatedDisk copy() {
        return new SimulatedDisk(this);
    }

    PutResult put(Put put, Lease.Term term) {
        boolean isNew = chunks.find(List.of(put.chunk().id()), term.now()).isEmpty();
        if (isFull && isNew) {
            return new PutResult(null, Optional.of(NO_FREE_SLOT));
        }
        PutResult result = chunks.put(List.of(put), term).get(0);
        if (result.refusal().isEmpty()) {
            damaged.remove(put.chunk().id());
        }
        return result;
    }

    Map<ChunkId, GetResult> get(Collection<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> found = chunks.get(ids, now);
        found.replaceAll((id, result) -> damaged.contains(id) ? GetResult.refused(CHUNK_DAMAGED) : result);
        return found;
    }

    void forget(Collection<ChunkId> ids) {
        damaged.removeAll(ids);
    }

    /** Deletes the bytes of chunks that were blocked a day ago; their rows stay, as those of damaged chunks. */
    void deleteBlocked(Instant now) {
        blocks.due(now).stream().filter(id -> !chunks.find(List.of(id), now).isEmpty()).forEach(damaged::add);
    }

    /** Lists the chunks that are neither expired nor damaged. */
    List<InventoryEntry> intact(Instant now) {
        return intact(chunks.list(List.of(IdPrefix.ALL), BEFORE_ALL, ALL, now));
    }

    /** Summarizes the chunks that are not damaged. */
    List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now) {
        if (damaged.isEmpty()) {
            return chunks.summaries(within, bits, now);
        }
        MemoryChunkStore sound = chunks.copy(heals);
        sound.release(sound.find(damaged, now));
        return sound.summaries(within, bits, now);
    }

    /** Whether the disk has an intact copy of the chunk with this pin. */
    boolean hasPin(ChunkId id, UUID pin) {
        return !damaged.contains(id) && pins(id).contains(pin);
    }

    Set<UUID> pins(ChunkId id) {
        return chunks.pins(List.of(id), PinId.LOWEST, ALL).getOrDefault(id, Set.of());
    }

    /** Whether this node knows that the pin is released. */
    boolean knowsRelease(UUID pin) {
        return chunks.releases().known().contains(pin);
    }

    boolean hasCopy(ChunkId id, Instant now) {
        return !damaged.contains(id) && !chunks.find(List.of(id), now).isEmpty();
    }

    List<InventoryEntry> intact(List<InventoryEntry> held) {
        return damaged.isEmpty() ? held : held.stream().filter(one -> !damaged.contains(one.id())).toList();
    }

    @Override
    public Optional<ScrubJob.Position> read() {
        return place;
    }

    @Override
    public void write(ScrubJob.Position reached) {
        place = Optional.of(reached);
    }

    /** The disk has one table, with a page for each prefix of the ids. */
    @Override
    public Optional<ScrubJob.Batch> next(ScrubJob.Position position) {
        int pages = 1 << PAGE_BITS;
        if (position.page() == pages) {
            return Optional.empty();
        }
        List<InventoryEntry> page = intact(
                chunks.list(List.of(new IdPrefix(PAGE_BITS, position.page())), BEFORE_ALL, ALL, position.began()));
        ScrubJob.Position reached = new ScrubJob.Position("", position.page() + 1, position.began(), false);
        return Optional.of(new ScrubJob.Batch(page.stream().map(InventoryEntry::id).toList(), reached,
                (double) reached.page() / pages));
    }
}
