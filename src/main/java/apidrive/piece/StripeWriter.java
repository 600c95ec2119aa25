package apidrive.piece;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import apidrive.common.job.Futures;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.Store;

/**
 * Writes pieces of one stripe to different stores, in parallel. Reads each piece back, because the original is
 * deleted afterwards. Thread-safe.
 */
public final class StripeWriter {
    /** Each round may wait for a store that hangs, so this limits the time of a write. */
    private static final int MAX_ROUNDS = 3;

    /** The pieces that were written, and why a store failed, if one did. */
    record Result(List<Piece> written, Optional<String> failure) {
    }

    private final PieceDeletions deletions;
    private final StoreConnector stores;
    private final Executor executor;

    public StripeWriter(PieceDeletions deletions, StoreConnector stores, Executor executor) {
        this.deletions = deletions;
        this.stores = stores;
        this.executor = executor;
    }

    /**
     * Writes as many of the pieces as the stores accept. If a store fails, its piece goes to the next one.
     *
     * @param pieces the bytes by the number of their piece
     * @param used   the stores that have the other pieces of the stripe
     */
    Result write(UUID set, Map<Integer, byte[]> pieces, List<Store> usable, List<Store> used, Instant now) {
        int size = pieces.values().iterator().next().length;
        List<Store> untried = new ArrayList<>(usable);
        List<Piece> written = new ArrayList<>();
        Map<Integer, byte[]> missing = new LinkedHashMap<>(pieces);
        Optional<String> failure = Optional.empty();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            List<Store> taken = Stream.concat(used.stream(), places(written).stream().map(Piece.Place::store))
                    .toList();
            Map<Integer, Piece.Place> places = assign(missing, StoreChoice.rank(set, untried, taken, size));
            if (places.isEmpty()) {
                break;
            }
            deletions.schedule(places.values(), now.plus(PieceDeletions.RECORD_WITHIN));
            Map<Integer, CompletableFuture<Piece>> puts = new LinkedHashMap<>();
            places.forEach((number, place) -> puts.put(number,
                    CompletableFuture.supplyAsync(() -> put(number, pieces.get(number), place), executor)));
            for (Map.Entry<Integer, Piece.Place> place : places.entrySet()) {
                Store store = place.getValue().store();
                untried.remove(store);
                try {
                    written.add(Futures.join(puts.get(place.getKey())));
                    missing.remove(place.getKey());
                } catch (ProblemException e) {
                    // a shared store's own error text is for its administrator only
                    failure = Optional.of("'" + store.name() + "': "
                            + (store.space().isPresent() ? e.detail() : e.problem().title()));
                }
            }
        }
        return new Result(written, failure);
    }

    /** Deletes written pieces that will not be recorded. */
    void discard(List<Piece> written, Instant now) {
        deletions.schedule(places(written), now);
    }

    private static Map<Integer, Piece.Place> assign(Map<Integer, byte[]> missing, List<Store> ranked) {
        Map<Integer, Piece.Place> places = new LinkedHashMap<>();
        Iterator<Store> stores = ranked.iterator();
        for (int number : missing.keySet()) {
            if (stores.hasNext()) {
                places.put(number, new Piece.Place(stores.next(), UUID.randomUUID()));
            }
        }
        return places;
    }

    private Piece put(int number, byte[] bytes, Piece.Place place) {
        ByteStore store = stores.open(place.store().address());
        store.put(place.key(), bytes);
        if (store.get(place.key()).filter(stored -> Arrays.equals(stored, bytes)).isEmpty()) {
            throw STORE_UNAVAILABLE.because("the store confirmed a piece, but does not return it");
        }
        return Piece.of(number, bytes).at(place);
    }

    private static List<Piece.Place> places(List<Piece> written) {
        return written.stream().flatMap(piece -> piece.place().stream()).toList();
    }
}
