package apidrive.chunk;

class MemoryBlockListTest extends BlockListContract {
    @Override
    public BlockList emptyList() {
        return new MemoryBlockList();
    }
}
