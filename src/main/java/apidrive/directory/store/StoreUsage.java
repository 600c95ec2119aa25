package apidrive.directory.store;

import java.util.Optional;

/**
 * How full a store is, in bytes.
 *
 * @param capacity empty if the store has no limit, or does not report it
 * @param used     includes data that others have put there; 0 if the store does not report it
 */
public record StoreUsage(Optional<Long> capacity, long used) {
}
