package apidrive.piece.large;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import apidrive.common.wire.Chunk;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.Store;

/**
 * Writes the encrypted bytes of one object to the object store, piece by piece. The deletion of each key is scheduled
 * before its first byte is sent, and postponed while bytes arrive. The transaction that records the pieces cancels it,
 * so neither a crash nor a refused commit leaves bytes behind. An upload fails if the store gets another address
 * meanwhile. Methods throw STORE_UNAVAILABLE, STORE_FULL and BUSY. For one thread, which must close it.
 */
public final class DirectUpload implements AutoCloseable {
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);  // well within the claim of a move
    private static final Duration LATE_PARTS = Duration.ofMinutes(3);  // no request that has begun takes longer

    private final LargePieces large;
    private final Store store;
    private final Runnable onRenewal;
    private final List<Piece.Place> places = new ArrayList<>();
    private final List<Piece> written = new ArrayList<>();
    private LargePieceWriter current;  // null before the first leaf
    private long renewedAt = System.nanoTime();
    private boolean isFinished;

    /** {@code onRenewal} runs twice a minute while bytes arrive. */
    public DirectUpload(LargePieces large, Store store, Runnable onRenewal) {
        large.requireWorking(store);
        this.large = large;
        this.store = store;
        this.onRenewal = onRenewal;
    }

    /** Adds the next bytes. Each leaf but the last has 64 KiB. */
    public void add(Chunk leaf) {
        if (System.nanoTime() - renewedAt > RENEWAL_INTERVAL.toNanos()) {
            large.deletions().renew(store.id(), places.stream().map(Piece.Place::key).toList(), deadline());
            onRenewal.run();
            renewedAt = System.nanoTime();
        }
        LargePieces.hidingDetails(() -> {
            if (current == null || current.isFull()) {
                endPiece();
                beginPiece();
            }
            current.add(leaf);
        });
    }

    /** Returns the pieces in order, once the store has confirmed them. The caller must record them next. */
    public List<Piece> finish() {
        LargePieces.hidingDetails(this::endPiece);
        large.requireUnchanged(store);
        isFinished = true;
        return List.copyOf(written);
    }

    /** Makes the keys of an upload that has not finished due for deletion soon. */
    @Override
    public void close() {
        if (current != null) {
            current.close();
        }
        if (!isFinished) {
            large.deletions().schedule(places, large.clock().instant().plus(LATE_PARTS));
        }
    }

    private void beginPiece() {
        Piece.Place place = new Piece.Place(store, UUID.randomUUID());
        large.deletions().schedule(List.of(place), deadline());
        places.add(place);
        current = new LargePieceWriter(large.stores().open(store.address()), place, large.executor(),
                () -> large.requireUnchanged(store));
    }

    private void endPiece() {
        if (current != null) {
            written.add(current.finish());
            current.close();
        }
    }

    private Instant deadline() {
        return large.clock().instant().plus(PieceDeletions.RECORD_WITHIN);
    }
}
