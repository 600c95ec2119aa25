package apidrive.object.owner;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.BulkFilter;

/**
 * The bytes that one upload may have.
 *
 * @param bytes   {@link Long#MAX_VALUE} if there is no limit; negative if the limit is exceeded already
 * @param refusal returns the error for an upload that has more
 */
public record Room(long bytes, Supplier<ProblemException> refusal) {
    static final Room UNLIMITED = new Room(Long.MAX_VALUE, () -> {
        throw new IllegalStateException("every upload fits");
    });

    /** Whether so many bytes fit; -1 stands for an unknown number. */
    boolean fits(long length) {
        return Math.max(0, length) <= bytes;
    }

    /** Throws the refusal unless so many bytes fit; -1 stands for an unknown number. */
    public Room require(long length) {
        if (!fits(length)) {
            throw refusal.get();
        }
        return this;
    }

    /** Returns a stream that throws the refusal as soon as the body is too large, before it fills the disks. */
    public InputStream limit(InputStream body) {
        return bytes == Long.MAX_VALUE ? body : new BulkFilter(body) {
            private long received;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                int read = in.read(into, offset, length);
                received += Math.max(0, read);
                require(received);
                return read;
            }
        };
    }
}
