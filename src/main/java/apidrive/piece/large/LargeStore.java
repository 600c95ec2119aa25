package apidrive.piece.large;

import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.directory.features.store.StoreAddress;

/**
 * Writes and reads pieces that do not fit into memory, with the calls of S3. Methods throw STORE_UNAVAILABLE if the
 * store fails or does not answer within a bounded time, and STORE_FULL. Thread-safe.
 */
public interface LargeStore {
    /** Gives access to the store with an address, without contacting it. */
    @FunctionalInterface
    interface Connector {
        LargeStore open(StoreAddress address);
    }

    /** {@code size} bytes, at least one. {@code bytes} returns a new stream of them each time. */
    record Body(int size, Supplier<InputStream> bytes) {
    }

    /** Up to 1,000 keys in ascending order, and whether more follow. */
    record Keys(List<UUID> keys, boolean hasMore) {
        /** A listing begins after this key. */
        public static final UUID LOWEST = new UUID(0, 0);

        /** The highest key that this page covers: for the last page, the highest of all. */
        public UUID end() {
            return hasMore ? keys.getLast() : new UUID(-1, -1);
        }
    }

    /** Stores a whole piece durably. The store has compared its SHA-256. */
    void put(UUID key, Body body);

    /** Begins to store a piece in parts; returns the id of the upload. Deleting the key also ends its uploads. */
    String beginUpload(UUID key);

    /** Stores a part, and returns its tag. Numbers begin at 1, and each part but the last has at least 5 MiB. */
    String putPart(UUID key, String upload, int number, Body body);

    /** Joins the parts with these tags. The piece is durable afterwards. */
    void completeUpload(UUID key, String upload, List<String> tags);

    /**
     * Starts reading the range [{@code from}, {@code to}), which is not verified. Empty only if the store says that it
     * has no such key or range. The caller must close the stream.
     */
    Optional<InputStream> read(UUID key, int from, int to);

    /** Returns the first keys that sort behind {@code after} as texts. */
    Keys keysAfter(UUID after);
}
