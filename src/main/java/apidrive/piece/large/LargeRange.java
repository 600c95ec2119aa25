package apidrive.piece.large;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import apidrive.common.wire.Chunk;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceSet;
import apidrive.object.read.RangeReader;

/** A range of an object in the object store that is being read. Keeps one block in memory. */
public final class LargeRange {
    private final LargePieces large;
    private final PieceSet set;
    private final long to;
    private final Deque<byte[]> ready = new ArrayDeque<>();
    private long position;  // of the first byte that is not fetched yet
    private long pieceStart;
    private Piece piece;
    private BlockReader blocks;  // null before the first block

    private LargeRange(LargePieces large, PieceSet set, long from, long to) {
        this.large = large;
        this.set = set;
        this.position = from;
        this.to = to;
    }

    /** Starts reading the range [{@code from}, {@code to}), which must be within the object of the set. */
    public static RangeReader open(LargePieces large, PieceSet set, long from, long to) {
        LargeRange range = new LargeRange(large, set, from, to);
        return new RangeReader(range::await, range::close, range::next);
    }

    private void await() {
        if (ready.isEmpty() && position < to) {
            fetchBlock();
        }
    }

    private byte[] next() {
        await();
        return ready.poll();
    }

    private void close() {
        if (blocks != null) {
            blocks.close();
        }
    }

    private void fetchBlock() {
        if (blocks == null || !blocks.hasNext()) {
            close();
            openPiece();
        }
        long start = pieceStart + blocks.position();
        List<Chunk> leaves = new ArrayList<>();
        LargePieces.hidingDetails(() -> blocks.next().ifPresent(leaves::addAll));
        if (leaves.isEmpty()) {
            large.markDamaged(piece);
            throw STORE_UNAVAILABLE.because("the object store has lost or changed a part of this file; an "
                    + "administrator can restore it from a backup");
        }
        for (Chunk leaf : leaves) {
            if (start + leaf.size() > position && start < to) {
                ready.add(RangeReader.slice(leaf.data(), start, position, to));
            }
            start += leaf.size();
        }
        position = start;
    }

    private void openPiece() {
        int stripe = (int) (position / set.stripeBytes());
        pieceStart = (long) stripe * set.stripeBytes();
        piece = large.pieces().require(set, stripe).pieces().get(0);
        large.requireWorking(piece.place().orElseThrow().store());
        blocks = large.openBlocks(piece, (int) (position - pieceStart), (int) Math.min(piece.size(), to - pieceStart));
    }
}
