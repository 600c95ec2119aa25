package apidrive.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Splits a body into BSON documents and passes each to a sink as soon as it is complete. Aborts if a document is too
 * long or the sink throws. The resulting body is empty.
 */
final class DocumentsBody extends AbortableBody {
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_BYTES = 5;
    private static final byte[] NOTHING = new byte[0];

    /** Receives the bytes of a document; called from one thread at a time. */
    @FunctionalInterface
    interface Sink {
        void accept(byte[] document) throws IOException;
    }

    private final int maxBytes;
    private final Sink sink;
    private byte[] document = new byte[LENGTH_BYTES];  // grows once the length prefix is read
    private int count;

    /** Accepts documents of at most {@code maxBytes} each. */
    DocumentsBody(int maxBytes, Sink sink) {
        this.maxBytes = maxBytes;
        this.sink = sink;
    }

    @Override
    void consume(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining() && !result.isDone()) {
            fillDocument(buffer);
        }
    }

    @Override
    public void onComplete() {
        if (count == 0) {
            result.complete(NOTHING);
        } else {
            result.completeExceptionally(new IOException("the answer ends within a document"));
        }
    }

    private void fillDocument(ByteBuffer buffer) throws IOException {
        int length = Math.min(buffer.remaining(), document.length - count);
        buffer.get(document, count, length);
        count += length;
        if (count == LENGTH_BYTES) {
            document = Arrays.copyOf(document, length());
        } else if (count == document.length) {
            byte[] whole = document;
            document = new byte[LENGTH_BYTES];
            count = 0;
            sink.accept(whole);
        }
    }

    private int length() throws IOException {
        int length = ByteBuffer.wrap(document).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (length < MIN_BYTES) {
            throw new IOException("the answer contains an invalid BSON document");
        }
        if (length > maxBytes) {
            throw new BoundedBody.TooLongException(maxBytes);
        }
        return length;
    }
}
