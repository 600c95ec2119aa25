package apidrive.directory.features.store;

import java.time.Duration;
import java.util.Optional;

/**
 * Where a private space stores its contents. Large uploads go to the object store while they arrive. For all other
 * places, an upload first goes to the chunks of the network, and a job then moves it.
 *
 * @param minBytes smaller contents get copies that survive as many losses, because tiny pieces save nothing
 * @param minAge   younger contents stay in the chunks
 */
public record StoragePolicy(Layout layout, long minBytes, Duration minAge) {
    /** One full piece. */
    public static final long DEFAULT_MIN_BYTES = 1 << 20;
    /** Three copies on servers. Contents that are chunks stay chunks. */
    public static final StoragePolicy DEFAULT = of(Layout.copies(Location.SERVERS, 3));
    /** The default in a drive that has an object store: large contents are there, and small ones stay chunks. */
    public static final StoragePolicy OBJECT_STORE = of(Layout.OBJECT_STORE);

    /**
     * Returns a policy with the default size and age. Erasure coding on servers waits a day, because chunks are faster
     * to read and many files are soon replaced.
     */
    public static StoragePolicy of(Layout layout) {
        boolean isCodedOnServers = layout.location() == Location.SERVERS && layout.data() > 1;
        return new StoragePolicy(layout, DEFAULT_MIN_BYTES, isCodedOnServers ? Duration.ofDays(1) : Duration.ZERO);
    }

    /**
     * Returns the layout that a content should move to; empty if it should stay as it is.
     *
     * @param current empty while the content is in chunks
     */
    public Optional<Layout> target(long size, Duration age, Optional<Layout> current) {
        Layout target = layoutFor(size);
        if (current.isPresent()) {
            return Optional.of(target).filter(other -> !other.equals(current.get()));
        }
        boolean isDue = size > 0 && age.compareTo(minAge) >= 0;
        return isDue && !target.isCopiesOnServers() ? Optional.of(target) : Optional.empty();
    }

    /**
     * Returns the layout that a content with a locked version should move to, unless it belongs in the object store.
     * Such a content only leaves pieces that a user can destroy, or that survive fewer losses than the default.
     *
     * @param current empty while the content is in chunks
     */
    static Optional<Layout> targetIfLocked(Optional<Layout> current) {
        int minParity = DEFAULT.layout().parity();
        return current.filter(layout -> layout.location() != Location.SERVERS || layout.parity() < minParity)
                .map(layout -> new Layout(Location.SERVERS, 1, Math.max(minParity, layout.parity())));
    }

    Layout layoutFor(long size) {
        if (size >= minBytes) {
            return layout;
        }
        return layout.isInObjectStore() ? DEFAULT.layout() : new Layout(layout.location(), 1, layout.parity());
    }
}
