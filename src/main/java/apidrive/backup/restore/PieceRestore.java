package apidrive.backup.restore;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

import apidrive.backup.PointReader;
import apidrive.common.problem.ProblemException;
import apidrive.directory.dumps.catalog.RestoreRows;
import apidrive.directory.dumps.catalog.RestoreRows.LostPiece;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreAddress;
import apidrive.piece.large.LargePieces;
import apidrive.piece.large.LargeStore;

/**
 * Writes the pieces that the object store lacks again from a restore point. They keep their keys, so a second run
 * finds what the first one wrote. It deletes nothing, and does not read the pieces that the store lists.
 */
record PieceRestore(PointReader point, RestoreRows rows, LargePieces large) {
    private static final Instant SUSPECT_BEFORE = Instant.EPOCH.plusSeconds(1);  // a listing resets verified_at

    /** Returns the pins of the items that neither the store nor the backup has. Throws the errors of the store. */
    Set<UUID> run(Store store, LongConsumer onWritten, BiConsumer<UUID, ProblemException> onMissing)
            throws IOException {
        markLost(store.address());
        Set<UUID> missing = new HashSet<>();
        Optional<LostPiece> next = rows.nextLostPiece(LostPiece.START);
        while (next.isPresent()) {
            LostPiece lost = next.get();
            Piece piece = large.pieces().require(lost.set(), lost.stripe()).pieces().get(0);
            try {
                large.writeAgain(piece, point.open(lost.pin()), (long) lost.stripe() * lost.set().stripeBytes());
                onWritten.accept(piece.size());
            } catch (ProblemException e) {
                if (e.problem() != OBJECT_NOT_FOUND && e.problem() != DIGEST_MISMATCH) {
                    throw e;
                }
                if (missing.add(lost.pin())) {
                    onMissing.accept(lost.pin(), e);
                }
            }
            next = rows.nextLostPiece(lost);
        }
        return missing;
    }

    /** Marks the pieces that the store lacks as damaged. Those that are marked already may not even be readable. */
    private void markLost(StoreAddress store) {
        for (UUID after = LargeStore.Keys.LOWEST; after != null;) {
            LargeStore.Keys page = large.stores().open(store).keysAfter(after);
            large.pieces().compareListing(store.id(), after, page.end(), page.keys());
            after = page.hasMore() ? page.end() : null;
        }
        Optional<Piece> suspect = large.pieces().nextToVerify(store.id(), SUSPECT_BEFORE);
        while (suspect.isPresent()) {
            Piece piece = suspect.get();
            large.pieces().recordCheck(piece.place().orElseThrow(), !piece.isDamaged() && large.isIntact(piece),
                    large.clock().instant());
            suspect = large.pieces().nextToVerify(store.id(), SUSPECT_BEFORE);
        }
    }
}
