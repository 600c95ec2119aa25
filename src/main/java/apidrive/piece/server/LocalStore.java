package apidrive.piece.server;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.directory.features.store.StoreUsage;

/** The pieces of one directory in this node's own database. */
final class LocalStore extends PagedStore {
    private final PieceTable table;
    private final Supplier<UUID> directory;

    LocalStore(PieceTable table, Supplier<UUID> directory) {
        this.table = table;
        this.directory = directory;
    }

    @Override
    public void put(UUID key, byte[] data) {
        table.put(directory.get(), key, data);
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        return table.get(directory.get(), key);
    }

    @Override
    public void delete(UUID key) {
        table.delete(directory.get(), key);
    }

    @Override
    public StoreUsage usage() {
        return table.usage();
    }

    @Override
    List<UUID> keysAfter(Optional<UUID> after) {
        return table.keysAfter(directory.get(), after);
    }
}
