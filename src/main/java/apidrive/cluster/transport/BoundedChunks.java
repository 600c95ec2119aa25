package apidrive.cluster.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongSupplier;

import apidrive.common.wire.BulkFilter;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;

/**
 * A chunked body that fails if the connection has received much more than its data. Chunk
 * extensions (RFC 9112 §7.1.1) could otherwise multiply each limit on a body by 16,000. For one thread.
 */
final class BoundedChunks extends HttpEntityWrapper {
    private static final int FREE_BYTES = 256 << 10;  // for trailers, and for what the connection reads ahead
    private static final int FACTOR = 16;  // a chunk of one byte takes six

    private final LongSupplier received;
    private long maxReceived;

    /** {@code received} counts all bytes of the connection. */
    BoundedChunks(HttpEntity body, LongSupplier received) {
        super(body);
        this.received = received;
        this.maxReceived = received.getAsLong() + FREE_BYTES;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        AbstractHttpEntity.writeTo(this, out);
    }

    @Override
    public InputStream getContent() throws IOException {
        return new BulkFilter(super.getContent()) {
            @Override
            protected int readSome(byte[] buffer, int offset, int length) throws IOException {
                int count = in.read(buffer, offset, length);
                maxReceived += (long) FACTOR * count;
                if (count > 0 && received.getAsLong() > maxReceived) {
                    throw new MessageConstraintException("the answer has too many bytes of chunk extensions");
                }
                return count;
            }
        };
    }
}
