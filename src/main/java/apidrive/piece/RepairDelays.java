package apidrive.piece;

import java.time.Duration;
import java.time.Instant;

import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreKind;

/** How long a store may fail before its pieces are rebuilt elsewhere. Desktops sleep, so they get longer. */
public record RepairDelays(Duration server, Duration external) {
    boolean isLost(Store store, Instant now) {
        Duration delay = store.address().kind() == StoreKind.SERVER ? server : external;
        return store.failure().filter(failure -> !failure.since().plus(delay).isAfter(now)).isPresent();
    }

    /** Whether the pieces of a store belong in others of its kind. The object store has no other. */
    boolean needsEvacuation(Store store, Instant now) {
        return !store.isObjectStore() && (store.isDraining() || isLost(store, now));
    }
}
