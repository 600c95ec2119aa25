package apidrive.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes the bytes of a body to a sink as they arrive, and aborts if there are more than expected. The resulting body
 * is empty.
 */
public final class StreamedBody extends AbortableBody {
    private static final byte[] NOTHING = new byte[0];

    /** Consumes all remaining bytes of a buffer. */
    @FunctionalInterface
    public interface Sink {
        void write(ByteBuffer bytes) throws IOException;
    }

    private final long maxBytes;
    private final Sink sink;
    private long written;
    private boolean isEnded;
    private IOException failure;

    public StreamedBody(long maxBytes, Sink sink) {
        this.maxBytes = maxBytes;
        this.sink = sink;
    }

    synchronized long written() {
        return written;
    }

    /** Stops writing to the sink and returns the number of bytes written. Rethrows any failure of the sink. */
    public synchronized long finish() throws IOException {
        isEnded = true;
        if (failure != null) {
            throw failure;
        }
        return written;
    }

    @Override
    synchronized void consume(ByteBuffer buffer) throws IOException {
        int length = buffer.remaining();
        if (isEnded || length > maxBytes - written) {
            throw new IOException("the answer is longer than " + maxBytes + " bytes");
        }
        try {
            sink.write(buffer);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        written += length;
    }

    @Override
    public void onComplete() {
        result.complete(NOTHING);
    }
}
