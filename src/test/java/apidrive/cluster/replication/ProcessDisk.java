package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;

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
import apidrive.cluster.release.SignedBlockList;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/** One process's access to the disk of its node. Calls may crash the node, and fail once the process has stopped. */
final class ProcessDisk implements LocalChunks {
    private final NodeProcess process;
    private final SimulatedDisk disk;
    private final Lease lease;
    private final World world;
    private final BlockList blocks;
    private final Inventory listing = new Listing();
    private final Set<ChunkId> late = new TreeSet<>();

    ProcessDisk(NodeProcess process, SimulatedDisk disk, Lease lease, World world) {
        this.process = process;
        this.disk = disk;
        this.lease = lease;
        this.world = world;
        this.blocks = new SignedBlockList(process.crashable(BlockList.class, disk.blocks), disk.epochs);
    }

    @Override
    public List<CompletableFuture<PutResult>> store(List<Put> puts) {
        return puts.stream().map(this::store).toList();
    }

    @Override
    public CompletableFuture<PutResult> store(Put put) {
        process.requireRunning();
        if (disk.blocks.isBlocked(put.chunk().id())) {
            return CompletableFuture.completedFuture(new PutResult(null, Optional.of(CHUNK_BLOCKED)));
        }
        PutResult result = disk.put(put, lease.from(process.node.instant()));
        process.maybeCrash();
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public Map<ChunkId, GetResult> copies(Collection<ChunkId> ids) {
        process.requireRunning();
        Map<ChunkId, GetResult> found = disk.get(ids, process.node.instant());
        found.replaceAll((id, result) -> disk.blocks.isBlocked(id) ? GetResult.refused(CHUNK_BLOCKED) : result);
        return found;
    }

    @Override
    public void addLateRenewals(Collection<ChunkId> ids) {
        late.addAll(ids);
    }

    @Override
    public List<ChunkId> pollLateRenewals(int limit) {
        process.requireRunning();
        List<ChunkId> some = late.stream().limit(limit).toList();
        late.removeAll(some);
        return some;
    }

    @Override
    public void merge(Collection<InventoryEntry> leases) {
        inventory().merge(leases, process.node.instant());
    }

    @Override
    public int release(Collection<InventoryEntry> copies) {
        process.maybeCrash();
        for (InventoryEntry copy : copies) {
            if (disk.chunks.find(List.of(copy.id()), process.node.instant()).contains(copy)) {
                world.oracle.beforeRelease(process.node, copy.id());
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
        return process.node.instant();
    }

    @Override
    public Inventory inventory() {
        return listing;
    }

    private final class Listing implements Inventory {
        @Override
        public List<Summary> summaries(Collection<IdPrefix> within, int bits, Instant now) {
            process.requireRunning();
            return disk.summaries(within, bits, now);
        }

        @Override
        public List<InventoryEntry> list(Collection<IdPrefix> within, ChunkId after, int limit, Instant now) {
            process.requireRunning();
            return disk.intact(disk.chunks.list(within, after, limit, now));
        }

        @Override
        public List<InventoryEntry> find(Collection<ChunkId> ids, Instant now) {
            process.requireRunning();
            return disk.intact(disk.chunks.find(ids, now));
        }

        @Override
        public Map<ChunkId, Set<UUID>> pins(Collection<ChunkId> ids, UUID after, int limit) {
            process.requireRunning();
            return disk.chunks.pins(ids, after, limit);
        }

        @Override
        public Map<ChunkId, Set<String>> owners(Collection<ChunkId> ids, int max) {
            return Map.of();
        }

        @Override
        public Map<ChunkId, StoredObject> objects(Collection<ChunkId> ids) {
            return Map.of();
        }

        @Override
        public Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
            return disk.chunks.addOwners(owners);
        }

        @Override
        public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> newPins) {
            process.requireRunning();
            Set<ChunkId> pinned = disk.chunks.pin(newPins);
            process.maybeCrash();
            return pinned;
        }

        @Override
        public void merge(Collection<InventoryEntry> leases, Instant now) {
            process.requireRunning();
            disk.chunks.merge(disk.intact(List.copyOf(leases)), now);
            process.maybeCrash();
        }

        @Override
        public int release(Collection<InventoryEntry> copies) {
            throw new UnsupportedOperationException("release through LocalChunks, which also updates the cache");
        }
    }
}
