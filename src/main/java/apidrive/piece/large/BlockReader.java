package apidrive.piece.large;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.directory.features.store.Piece;
import com.google.common.io.Closeables;

/**
 * Reads a range of one piece with one request, and verifies each block before it returns a byte of it. A request that
 * breaks is continued by a new one: a store may restart, or close the connection of a paused download.
 */
final class BlockReader implements AutoCloseable {
    private final LargeStore store;
    private final Piece piece;
    private final int end;
    private int position;
    private InputStream bytes;  // null while no request is open

    /** Reads the blocks that have the bytes [{@code from}, {@code to}) of the piece. */
    BlockReader(LargeStore store, Piece piece, int from, int to) {
        this.store = store;
        this.piece = piece;
        this.position = from / BlockHash.BYTES * BlockHash.BYTES;
        this.end = Math.min(piece.size(), Math.ceilDiv(to, BlockHash.BYTES) * BlockHash.BYTES);
    }

    /** Where the next block begins in the piece. */
    int position() {
        return position;
    }

    boolean hasNext() {
        return position < end;
    }

    /** Returns the leaves of the next block; empty if the store has lost or changed it. Throws STORE_UNAVAILABLE. */
    Optional<List<Chunk>> next() {
        try {
            return read();
        } catch (IOException first) {
            close();
            try {
                return read();
            } catch (IOException second) {
                second.addSuppressed(first);
                throw STORE_UNAVAILABLE.because("the connection to the store breaks", second);
            }
        }
    }

    @Override
    public void close() {
        Closeables.closeQuietly(bytes);
        bytes = null;
    }

    private Optional<List<Chunk>> read() throws IOException {
        if (bytes == null) {
            bytes = store.read(piece.place().orElseThrow().key(), position, end).orElse(InputStream.nullInputStream());
        }
        int blockEnd = Math.min(end, position + BlockHash.BYTES);
        List<Chunk> leaves = new ArrayList<>();
        for (int start = position; start < blockEnd; start += Chunk.MAX_BYTES) {
            byte[] leaf = new byte[Math.min(Chunk.MAX_BYTES, blockEnd - start)];
            if (bytes.readNBytes(leaf, 0, leaf.length) < leaf.length) {
                return Optional.empty();  // an answer that is cut off throws, so the object itself is too short
            }
            leaves.add(Chunk.of(leaf));
        }
        Digest expected = piece.blocks().get(position / BlockHash.BYTES);
        position = blockEnd;
        return Optional.of(leaves)
                .filter(all -> BlockHash.of(all.stream().map(Chunk::digest).toList()).equals(expected));
    }
}
