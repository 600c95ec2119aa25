package apidrive.directory.features.store;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A row of {@code store}, without its secrets.
 *
 * @param space       the number of the space that may use it; empty if all spaces may
 * @param zone        stores with the same zone may fail together; empty for a zone of its own
 * @param isDraining  whether its pieces move to other stores, so that it can be removed
 * @param usage       as of the last health check that passed
 * @param failure     empty if the last health check passed
 */
public record Store(StoreAddress address, Optional<Integer> space, String name, String zone, boolean isDraining,
        StoreUsage usage, Optional<Failure> failure, Recheck recheck) {

    /** A store that has lost or changed one piece has probably lost more, so the scrub then reads all of them. */
    public enum Recheck {
        NONE,
        /** The store has returned a damaged piece, and the scrub has not noticed that yet. */
        DUE,
        /** The scrub reads the pieces. Further damaged pieces do not make it begin again. */
        RUNNING
    }
    /** Since when the health checks fail, and why the last one did. */
    public record Failure(Instant since, String error) {
    }

    public UUID id() {
        return address.id();
    }

    /** The key for fair shares: equal for the stores of one space, and unique for each other store. */
    public String owner() {
        return space.map(String::valueOf).orElse(id().toString());
    }

    public boolean isObjectStore() {
        return address.kind() == StoreKind.OBJECT_STORE;
    }

    /** Whether the store is meant to keep pieces. */
    public boolean isUsable() {
        return !isDraining;
    }

    /** Whether new pieces may go to this store now. */
    public boolean acceptsPieces() {
        return isUsable() && failure.isEmpty();
    }
}
