package apidrive.chunk;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

import apidrive.common.wire.Chunk;

/** An immutable row of {@link MemoryChunkStore}. {@code room} is what the chunk takes of the capacity, in bytes. */
record MemoryRow(Chunk chunk, int copies, Instant leasedUntil, Set<UUID> pins, long room) {
    static MemoryRow of(Put put, long room) {
        return new MemoryRow(put.chunk(), put.copies(), put.leasedUntil(), Set.copyOf(put.pins()), room);
    }

    static long room(Put put) {
        return put.pins().isEmpty() ? Chunk.MAX_BYTES : Slots.room(put.chunk().size());
    }

    StoredChunk stored() {
        return new StoredChunk(chunk, copies, leasedUntil, !pins.isEmpty());
    }

    InventoryEntry inventoryEntry() {
        return new InventoryEntry(chunk.id(), copies, leasedUntil, InventoryEntry.checksum(pins));
    }

    boolean isAlive(Instant now) {
        return !pins.isEmpty() || leasedUntil.isAfter(now);
    }

    /** Returns the row after another put of its chunk. */
    MemoryRow with(Put put) {
        MemoryRow pinned = with(put.pins());
        return put.changesRow(copies, leasedUntil) ? pinned.merged(put.copies(), put.leasedUntil()) : pinned;
    }

    MemoryRow merged(int moreCopies, Instant until) {
        return new MemoryRow(chunk, Math.max(copies, moreCopies), until.isAfter(leasedUntil) ? until
                : leasedUntil, pins, room);
    }

    MemoryRow with(Set<UUID> more) {
        Set<UUID> all = new HashSet<>(pins);
        all.addAll(more);
        return new MemoryRow(chunk, copies, leasedUntil, all, room);
    }

    MemoryRow without(UUID pin) {
        Set<UUID> left = new HashSet<>(pins);
        left.remove(pin);
        return new MemoryRow(chunk, copies, leasedUntil, left, room);
    }

    /** Hashes the id and the pins (the finaliser of MurmurHash3, by Austin Appleby). */
    long hash() {
        UUID id = chunk.id().uuid();
        long mixed = 31 * InventoryEntry.checksum(pins)
                + id.getMostSignificantBits() ^ Long.rotateLeft(id.getLeastSignificantBits(), 31);
        mixed = (mixed ^ mixed >>> 33) * 0xFF51_AFD7_ED55_8CCDL;
        mixed = (mixed ^ mixed >>> 33) * 0xC4CE_B9FE_1A85_EC53L;
        return mixed ^ mixed >>> 33;
    }
}
