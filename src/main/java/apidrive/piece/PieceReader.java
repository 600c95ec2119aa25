package apidrive.piece;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import apidrive.common.job.Futures;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.directory.features.store.PieceSet;
import apidrive.directory.features.store.PieceSets;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.PrivateContent;
import apidrive.object.read.MovedObjects;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import apidrive.piece.large.LargePieces;
import apidrive.piece.large.LargeRange;

/** Reads ranges of the objects that have moved to stores. Thread-safe. */
public final class PieceReader {
    private static final int READ_AHEAD = 2;  // pieces: 2 MiB for each download

    private final PieceSets sets;
    private final Pieces pieces;
    private final StripeReader stripes;
    private final LargePieces large;
    private final Predicate<ChunkId> isBlocked;
    private final Executor executor;

    /** {@code isBlocked} tests whether an administrator has blocked a root chunk. */
    public PieceReader(PieceSets sets, Pieces pieces, StripeReader stripes, LargePieces large,
            Predicate<ChunkId> isBlocked, Executor executor) {
        this.sets = sets;
        this.pieces = pieces;
        this.stripes = stripes;
        this.large = large;
        this.isBlocked = isBlocked;
        this.executor = executor;
    }

    /** Returns the moved objects of a content in a space: its own, and those of its parts. */
    public MovedObjects of(String space, UUID content) {
        return root -> open(root, () -> sets.active(space, content, root));
    }

    /** Finds the bytes of a private version that are inline or in pieces. Opening them throws CHUNK_BLOCKED. */
    public MovedObjects of(String space, FileVersion version) {
        PrivateContent content = version.encrypted().orElseThrow();
        if (content.mayHaveMoved() || content.multipartTag().isPresent()) {  // the last part may be read hours later
            return of(space, version.content());
        }
        return root -> {
            requireNotBlocked(root);
            return content.inline().flatMap(bytes -> bytes.open(root));
        };
    }

    /** Finds the bytes of the objects in a space whose pins {@code pins} returns for their roots. */
    public MovedObjects of(int space, Function<Digest, UUID> pins) {
        return root -> open(root, () -> sets.active(space, pins.apply(root), root));
    }

    /** Returns each coding of an object whose pieces may still exist, also if its file was deleted; the best first. */
    public List<StoredBytes> allCodings(UUID pin, ChunkId root) {
        return sets.complete(pin, root).stream().map(this::open).toList();
    }

    private Optional<StoredBytes> open(Digest root, Supplier<Optional<PieceSets.Active>> active) {
        requireNotBlocked(root);
        return active.get().map(this::open);
    }

    private void requireNotBlocked(Digest root) {
        if (isBlocked.test(ChunkId.of(root))) {
            throw CHUNK_BLOCKED.because("an administrator has blocked this file");
        }
    }

    private StoredBytes open(PieceSets.Active active) {
        return new StoredBytes(active.size(), (from, to) -> {
            if (active.set().layout().isInObjectStore()) {
                return LargeRange.open(large, active.set(), from, Math.min(to, active.size()));
            }
            Range range = new Range(active, from, to);
            return new RangeReader(range::await, range::close, range::next);
        });
    }

    /** Fetches the data pieces of a range, a few ahead of the reader. */
    private final class Range {
        private final PieceSet set;
        private final long size;
        private final long to;
        private final Deque<CompletableFuture<byte[]>> blocks = new ArrayDeque<>();
        private long position;  // of the first byte that is not requested yet

        Range(PieceSets.Active active, long from, long to) {
            this.set = active.set();
            this.size = active.size();
            this.position = from;
            this.to = Math.min(to, size);
        }

        void await() {
            requestMore();
            if (!blocks.isEmpty()) {
                Futures.join(blocks.peek());
            }
        }

        byte[] next() {
            requestMore();
            return blocks.isEmpty() ? null : Futures.join(blocks.remove());
        }

        void close() {
            blocks.forEach(block -> block.cancel(false));
        }

        private void requestMore() {
            while (blocks.size() < READ_AHEAD && position < to) {
                int stripe = (int) (position / set.stripeBytes());
                long stripeStart = (long) stripe * set.stripeBytes();
                int pieceBytes = new ReedSolomon(set.layout().data())
                        .pieceBytes((int) Math.min(set.stripeBytes(), size - stripeStart));
                int number = (int) ((position - stripeStart) / pieceBytes);
                long pieceStart = stripeStart + (long) number * pieceBytes;
                long from = position;
                blocks.add(CompletableFuture.supplyAsync(
                        () -> RangeReader.slice(read(stripe, number), pieceStart, from, to), executor));
                position = pieceStart + pieceBytes;
            }
        }

        private byte[] read(int stripe, int number) {
            return stripes.read(pieces.require(set, stripe), number);
        }
    }
}
