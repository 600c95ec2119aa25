package apidrive.piece;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.StoreUsage;

/**
 * A place that stores pieces: a server's database, a desktop member, a bucket or a cloud account. A store is not
 * trusted, so callers verify what it returns. Every method throws STORE_UNAVAILABLE if the store fails, refuses the
 * credentials, or does not answer within a bounded time. Thread-safe.
 */
public interface ByteStore {
    /** The size of the largest value, in bytes. */
    int MAX_BYTES = Piece.MAX_BYTES;

    /**
     * Stores 1 to {@link #MAX_BYTES} bytes durably. A key is only ever used for the same bytes, so a repeated call
     * changes nothing. Throws STORE_FULL.
     */
    void put(UUID key, byte[] data);

    /** Returns at most {@link #MAX_BYTES} bytes; empty only if the store says that it has no such key. */
    Optional<byte[]> get(UUID key);

    /** Deletes a piece. An unknown key is not an error. */
    void delete(UUID key);

    /**
     * Passes all keys to {@code pages}, at most 1,000 at a time and in no particular order. Keys that are added or
     * deleted meanwhile may be missing. Returns false if this store cannot list its keys.
     */
    boolean list(Consumer<List<UUID>> pages);

    /** Asks the store how full it is. This is also the health check, so it must be cheap. */
    StoreUsage usage();
}
