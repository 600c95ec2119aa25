package apidrive.object.read;

import java.util.function.UnaryOperator;

import apidrive.object.ContentKey;

/** Bytes with random access, wherever they are stored. */
public record StoredBytes(long size, Ranges ranges) {
    /** Reads ranges of bytes. */
    @FunctionalInterface
    public interface Ranges {
        /** Starts reading the range [{@code from}, {@code to}). The caller must close the result. */
        RangeReader open(long from, long to);
    }

    /** Starts reading the range [{@code from}, {@code to}). The caller must close the result. */
    public RangeReader openRange(long from, long to) {
        return ranges.open(from, to);
    }

    StoredBytes decrypted(ContentKey key) {
        return new StoredBytes(size, (from, to) -> {
            RangeReader encrypted = openRange(from, to);
            UnaryOperator<byte[]> decryption = key.decryption(from);
            return encrypted.decodedAs(() -> {
                byte[] block = encrypted.next();
                return block == null ? null : decryption.apply(block);
            });
        });
    }
}
