package apidrive.chunk;

class MemoryInventoryTest extends InventoryContract {
    private MemoryChunkStore store;

    @Override
    public ChunkStore emptyStore() {
        store = new MemoryChunkStore(ChunkStoreContract.SLOTS);
        return store;
    }

    @Override
    public Inventory inventory() {
        return store;
    }
}
