package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/** Reads concatenated BSON documents of limited size from a stream, one at a time. */
public final class BsonSequence {
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_BYTES = 5;

    private final InputStream in;
    private final int maxBytes;

    /** Reads documents of at most {@code maxBytes} bytes from {@code in}, which stays open. */
    public BsonSequence(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    /**
     * The bytes of the next document, its length prefix included; empty at the end of the stream. Throws MALFORMED
     * when the stream ends within a document or is not BSON, and TOO_LARGE when a document exceeds the limit.
     */
    public Optional<byte[]> next() {
        try {
            byte[] prefix = in.readNBytes(LENGTH_BYTES);
            if (prefix.length == 0) {
                return Optional.empty();
            }
            int length = prefix.length < LENGTH_BYTES ? 0
                    : ByteBuffer.wrap(prefix).order(ByteOrder.LITTLE_ENDIAN).getInt();
            if (length < MIN_BYTES) {
                throw MALFORMED.because("expected the start of a BSON document");
            }
            if (length > maxBytes) {
                throw TOO_LARGE.because("a document has " + length + " bytes, at most " + maxBytes + " are allowed");
            }
            byte[] document = Arrays.copyOf(prefix, length);
            if (in.readNBytes(document, LENGTH_BYTES, length - LENGTH_BYTES) < length - LENGTH_BYTES) {
                throw MALFORMED.because("the stream ends within a document");
            }
            return Optional.of(document);
        } catch (IOException e) {
            throw MALFORMED.because("the stream could not be read to its end", e);
        }
    }
}
