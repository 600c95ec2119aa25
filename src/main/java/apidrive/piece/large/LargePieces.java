package apidrive.piece.large;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreStates;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the readers and writers of large pieces share. Thread-safe.
 *
 * @param executor   sends the parts of uploads; each upload gives it a few tasks at a time
 * @param isReadOnly for an export: reads record no damage, and ignore an outage that stopped nodes have recorded
 */
public record LargePieces(Pieces pieces, PieceDeletions deletions, StoreStates states, LargeStore.Connector stores,
        Executor executor, InstantSource clock, boolean isReadOnly) {

    private static final Logger LOG = LoggerFactory.getLogger(LargePieces.class);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** Returns the same with {@code isReadOnly}. */
    public LargePieces readOnly() {
        return new LargePieces(pieces, deletions, states, stores, executor, clock, true);
    }

    /** Records and returns whether a piece {@link #isIntact}. Logs new damage. */
    public boolean verify(Piece piece) {
        if (!isIntact(piece)) {
            markDamaged(piece);
            return false;
        }
        pieces.recordCheck(piece.place().orElseThrow(), true, clock.instant());
        return true;
    }

    /** Reads one random block of a piece, or all blocks if it is marked as damaged. Throws STORE_UNAVAILABLE. */
    public boolean isIntact(Piece piece) {
        int sample = ThreadLocalRandom.current().nextInt(piece.size());
        try (BlockReader blocks =
                piece.isDamaged() ? openBlocks(piece, 0, piece.size()) : openBlocks(piece, sample, sample + 1)) {
            while (blocks.hasNext()) {
                if (blocks.next().isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Writes a lost piece again under its key, from the object in which it begins at {@code from}. Throws
     * DIGEST_MISMATCH before other bytes replace the piece, the errors of {@code object}, and those of the store.
     */
    public void writeAgain(Piece piece, StoredBytes object, long from) throws IOException {
        Piece.Place place = piece.place().orElseThrow();
        LargeStore store = stores.open(place.store().address());
        try (LargePieceWriter writer = new LargePieceWriter(store, place, executor, () -> { });
                RangeReader range = object.openRange(from, from + piece.size())) {
            InputStream bytes = range.stream();
            for (int done = 0; done < piece.size(); done += Chunk.MAX_BYTES) {
                writer.add(Chunk.of(bytes.readNBytes(Chunk.MAX_BYTES)));
            }
            if (!writer.piece().sha256().equals(piece.sha256())) {
                throw DIGEST_MISMATCH.because("the bytes are not those that the directory names");
            }
            writer.finish();
        }
        pieces.recordCheck(place, true, clock.instant());
    }

    BlockReader openBlocks(Piece piece, int from, int to) {
        return new BlockReader(stores.open(piece.place().orElseThrow().store().address()), piece, from, to);
    }

    void markDamaged(Piece piece) {
        Piece.Place place = piece.place().orElseThrow();
        if (!piece.isDamaged()) {
            LOG.error("the object store has lost or changed a piece store={} key={}", place.store().id(), place.key());
        }
        if (!isReadOnly) {
            pieces.recordCheck(place, false, clock.instant());
        }
    }

    /** Fails at once during an outage. Requests that wait for the store would take the places of all others. */
    void requireWorking(Store store) {
        if (store.failure().isPresent() && !isReadOnly) {
            throw unavailable(null);
        }
    }

    /** Throws STORE_UNAVAILABLE if the store has begun to fail since it was read, or has another address now. */
    void requireUnchanged(Store store) {
        requireWorking(states.objectStore().filter(now -> now.address().equals(store.address()))
                .orElseThrow(() -> unavailable(null)));
    }

    /** Runs requests to the store for a client. The store's address and errors are only for administrators. */
    static void hidingDetails(Runnable requests) {
        try {
            requests.run();
        } catch (ProblemException e) {
            if (e.problem() != STORE_UNAVAILABLE && e.problem() != STORE_FULL) {
                throw e;
            }
            LOG.warn("a request to the object store failed: {}", e.detail());
            throw e.problem() == STORE_FULL ? STORE_FULL.because("the object store for large files is full", e)
                    : unavailable(e);
        }
    }

    private static ProblemException unavailable(Throwable cause) {
        return STORE_UNAVAILABLE.because("the object store for large files does not work at the moment; try again "
                + "later", RETRY, cause);
    }
}
