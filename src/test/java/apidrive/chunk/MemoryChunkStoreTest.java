package apidrive.chunk;

import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.wire.Chunk;

class MemoryChunkStoreTest extends ChunkStoreContract {
    private MemoryHealQueue heals;
    private MemoryChunkStore store;

    @Override
    public ChunkStore emptyStore(int slots) {
        heals = new MemoryHealQueue();
        store = new MemoryChunkStore(slots, heals);
        return store;
    }

    @Override
    public HealQueue heals() {
        return heals;
    }

    @Override
    public void injectCollision(Chunk chunk) {
        store.overwrite(chunk.id(), new StoredChunk(chunk("other bytes"), 3, NOON.plus(MONTH.lifetime()), false));
    }
}
