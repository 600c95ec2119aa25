package apidrive.replication;

import static apidrive.problem.Problem.CHUNK_BLOCKED;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.BlockList;
import apidrive.chunk.GetResult;
import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Summary;
import apidrive.manifest.StoredObject;
import apidrive.wire.ChunkId;
import apidrive.wire.IdPrefix;

/** A node's disk as one life of the node sees it: gone with that life, which may end at any of these. */
final class LiveDisk implements LocalChunks {
    private final Life life;
    private final SimulatedDisk disk;
    private final Lease lease;
    private final World world;
    private final BlockList blocks;
    private final Inventory listing = new Listing();
    private final Set<ChunkId> late = new TreeSet<>();

    LiveDisk(Life life, SimulatedDisk disk, Lease lease, World world) {
        this.life = life;
        this.disk = disk;
        this.lease = lease;
        this.world = world;
        this.blocks = life.mortal(BlockList.class, disk.blocks);
    }

    @Override
    public List<CompletableFuture<PutResult>> keep(List<Put> puts) {
        return puts.stream().map(this::keep).toList();
    }

    @Override
    public CompletableFuture<PutResult> keep(Put put) {
        life.check();
        if (disk.blocks.isBlocked(put.chunk().id())) {
            return CompletableFuture.completedFuture(new PutResult(null, Optional.of(CHUNK_BLOCKED)));
        }
        PutResult result = disk.put(put, lease.from(life.node.instant()));
        life.mayDie();
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public Map<ChunkId, GetResult> copies(Collection<ChunkId> ids) {
        life.check();
        Map<ChunkId, GetResult> found = disk.get(ids, life.node.instant());
        found.replaceAll((id, result) -> disk.blocks.isBlocked(id) ? GetResult.refused(CHUNK_BLOCKED) : result);
        return found;
    }

    @Override
    public void renewedLate(Collection<ChunkId> ids) {
        late.addAll(ids);
    }

    @Override
    public List<ChunkId> takeRenewedLate(int most) {
        life.check();
        List<ChunkId> some = late.stream().limit(most).toList();
        late.removeAll(some);
        return some;
    }

    @Override
    public void merge(Collection<InventoryEntry> leases) {
        inventory().merge(leases, life.node.instant());
    }

    @Override
    public int release(Collection<InventoryEntry> copies) {
        life.mayDie();
        for (InventoryEntry copy : copies) {
            if (disk.chunks.held(List.of(copy.id()), life.node.instant()).contains(copy)) {
                world.oracle.released(life.node, copy.id());
                disk.forget(List.of(copy.id()));
            }
        }
        return disk.chunks.release(copies);
    }

    @Override
    public BlockList blocks() {
        return blocks;
    }

    @Override
    public Instant now() {
        return life.node.instant();
    }

    @Override
    public Inventory inventory() {
        return listing;
    }

    private final class Listing implements Inventory {
        @Override
        public List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now, Instant settled) {
            life.check();
            return disk.summaries(within, bits, now, settled);
        }

        @Override
        public List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now) {
            life.check();
            return disk.sound(disk.chunks.list(within, after, limit, now));
        }

        @Override
        public List<InventoryEntry> held(Collection<ChunkId> ids, Instant now) {
            life.check();
            return disk.sound(disk.chunks.held(ids, now));
        }

        @Override
        public Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int most) {
            life.check();
            return disk.chunks.pins(ids, after, most);
        }

        @Override
        public Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids) {
            return Map.of();
        }

        @Override
        public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> told) {
            life.check();
            Set<ChunkId> pinned = disk.chunks.pin(told);
            life.mayDie();
            return pinned;
        }

        @Override
        public void checked(Collection<ChunkId> ids, Instant now) {
            life.check();
        }

        @Override
        public void merge(Collection<InventoryEntry> leases, Instant now) {
            life.check();
            disk.chunks.merge(disk.sound(List.copyOf(leases)), now);
            life.mayDie();
        }

        @Override
        public int release(Collection<InventoryEntry> copies) {
            throw new UnsupportedOperationException("what a node keeps in step with its cache goes by OwnChunks");
        }
    }
}
