package apidrive.piece;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import apidrive.directory.features.store.Store;
import com.google.common.hash.Hashing;

/** Chooses the stores for the pieces of a stripe. Pure. */
final class StoreChoice {
    private StoreChoice() {
    }

    /**
     * Returns the working stores that have room for a piece and no piece of this stripe yet, the best first. Each zone
     * is used once before any is used twice. All stripes of a set get the same order, so that the loss of several
     * stores harms few files, not a part of every file.
     *
     * @param used the stores that already have a piece of the stripe
     */
    static List<Store> rank(UUID set, List<Store> usable, List<Store> used, int pieceBytes) {
        List<Store> left = new ArrayList<>(usable);
        left.sort(Comparator.comparingLong(store -> draw(set, store)));
        left.removeIf(store -> !store.acceptsPieces() || !hasRoom(store, pieceBytes)
                || used.stream().anyMatch(other -> other.id().equals(store.id())));
        List<String> zones = new ArrayList<>(used.stream().map(StoreChoice::zone).toList());
        List<Store> ranked = new ArrayList<>();
        while (!left.isEmpty()) {
            Store best = Collections.min(left,
                    Comparator.comparingInt(store -> Collections.frequency(zones, zone(store))));
            left.remove(best);
            ranked.add(best);
            zones.add(zone(best));
        }
        return ranked;
    }

    /** Rendezvous hashing: a store that fails or joins does not change the order of the others. */
    private static long draw(UUID set, Store store) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(set + " " + store.id()).asLong();
    }

    private static boolean hasRoom(Store store, int bytes) {
        return store.usage().capacity().map(capacity -> capacity - store.usage().used() >= bytes).orElse(true);
    }

    private static String zone(Store store) {
        return store.zone().isEmpty() ? store.id().toString() : store.zone();
    }
}
