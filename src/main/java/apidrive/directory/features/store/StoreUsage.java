package apidrive.directory.features.store;

import java.util.Optional;

/**
 * How full a store is, in bytes.
 *
 * @param capacity empty if the store has no limit, or does not report it
 * @param used     includes data that others have put there; 0 if the store does not report it
 */
public record StoreUsage(Optional<Long> capacity, long used) {
    private static final int TOLERANCE = 100;  // a hundredth of the free room

    /** Whether the two differ only by a little capacity, which follows the other files on a store's disk. */
    public boolean isCloseTo(StoreUsage other) {
        if (capacity.isEmpty() || other.capacity.isEmpty() || used != other.used) {
            return equals(other);
        }
        return Math.abs(capacity.get() - other.capacity.get()) <= Math.max(0, capacity.get() - used) / TOLERANCE;
    }
}
