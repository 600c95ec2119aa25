package apidrive.piece;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.Stripe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads pieces from their stores, and verifies them. Thread-safe. */
public final class StripeReader {
    private static final Logger LOG = LoggerFactory.getLogger(StripeReader.class);
    private static final long HEAP_PER_READ = 16 << 20;  // an answer of a cloud can take 5 MiB
    private static final long HEAP_PER_REBUILD = 128 << 20;  // it keeps up to 16 pieces

    private final Pieces pieces;
    private final StoreConnector stores;
    private final InstantSource clock;
    private final Bulkhead reads = Bulkhead.ofHeap(HEAP_PER_READ, "too many downloads are waiting for stores");
    private final Bulkhead rebuilds = Bulkhead.ofHeap(HEAP_PER_REBUILD, "too many downloads need missing pieces");

    public StripeReader(Pieces pieces, StoreConnector stores, InstantSource clock) {
        this.pieces = pieces;
        this.stores = stores;
        this.clock = clock;
    }

    /**
     * Returns the bytes of a piece: from its store, or else computed from other pieces. Pieces that are known to be
     * damaged or unreachable are tried last. Throws STORE_UNAVAILABLE and BUSY.
     */
    byte[] read(Stripe stripe, int number) {
        Optional<Piece> direct = Optional.of(stripe.pieces().get(number)).filter(Piece::isAvailable);
        return direct.flatMap(piece -> reads.run(() -> tryFetch(piece)))
                .orElseGet(() -> rebuilds.run(() -> readUntried(stripe, number, direct)));
    }

    private byte[] readUntried(Stripe stripe, int number, Optional<Piece> tried) {
        int needed = stripe.set().layout().data();
        List<Piece> ordered = stripe.pieces().stream().filter(piece -> !tried.equals(Optional.of(piece)))
                .sorted(Comparator.comparing((Piece piece) -> !piece.isAvailable())
                        .thenComparing(piece -> piece.number() != number)).toList();
        Map<Integer, byte[]> found = new HashMap<>();
        for (Piece piece : ordered) {
            tryFetch(piece).ifPresent(bytes -> found.put(piece.number(), bytes));
            if (found.containsKey(number)) {
                return found.get(number);
            }
            if (found.size() == needed) {
                return rebuild(stripe, number, found);
            }
        }
        throw STORE_UNAVAILABLE.because("only " + found.size() + " of the " + needed + " needed pieces could be "
                + "read; the Storage page shows which stores are failing");
    }

    /**
     * Returns the bytes that the store of a piece has. If they are missing or wrong, marks the piece as damaged and
     * returns empty; if they are right, removes that mark. Throws STORE_UNAVAILABLE.
     */
    Optional<byte[]> fetch(Piece piece) {
        Piece.Place place = piece.place().orElseThrow();
        Optional<byte[]> bytes = stores.open(place.store().address()).get(place.key()).filter(piece::matches);
        if (bytes.isEmpty() && !piece.isDamaged()) {
            LOG.warn("a piece is missing or damaged store={}", place.store().id());
        }
        if (bytes.isEmpty() != piece.isDamaged()) {
            pieces.recordCheck(place, bytes.isPresent(), clock.instant());
        }
        return bytes;
    }

    private Optional<byte[]> tryFetch(Piece piece) {
        try {
            return piece.place().flatMap(_ -> fetch(piece));
        } catch (ProblemException e) {
            LOG.debug("a store did not return a piece: {}", e.problem().title());
            if (piece.isAvailable()) {  // its health checks pass, so the scrub must find out what is wrong
                pieces.verifySoon(piece.place().orElseThrow());
            }
            return Optional.empty();
        }
    }

    private static byte[] rebuild(Stripe stripe, int number, Map<Integer, byte[]> others) {
        byte[] bytes = new ReedSolomon(stripe.set().layout().data()).rebuild(number, others);
        if (!stripe.pieces().get(number).matches(bytes)) {
            throw new IllegalStateException("a rebuilt piece does not match its hash");
        }
        return bytes;
    }
}
