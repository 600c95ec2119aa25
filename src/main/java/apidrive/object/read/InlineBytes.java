package apidrive.object.read;

import static apidrive.common.problem.Problem.CHUNK_DAMAGED;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Digest;

/**
 * The encrypted bytes of a small private file that is stored inline: in its row of the directory, without a chunk. Its
 * root is the SHA-256 of these bytes. The array is not copied and must not be modified.
 */
public record InlineBytes(byte[] data) implements MovedObjects {
    /** Up to this size, the rows for a chunk, its pin and its release would cost about as much as the bytes. */
    public static final int MAX_BYTES = 4_096;

    /** Throws CHUNK_DAMAGED unless the bytes have this SHA-256. */
    @Override
    public Optional<StoredBytes> open(Digest root) {
        if (!Digest.of(data).equals(root)) {
            throw CHUNK_DAMAGED.because("the bytes of this file are damaged in the directory's database");
        }
        return Optional.of(new StoredBytes(data.length, this::openRange));
    }

    private RangeReader openRange(long from, long to) {
        Iterator<byte[]> blocks = List.of(RangeReader.slice(data, 0, from, to)).iterator();
        return new RangeReader(() -> { }, () -> { }, () -> from < to && blocks.hasNext() ? blocks.next() : null);
    }
}
