package apidrive.client.http;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Splits a body into BSON documents and passes each to a sink as soon as it is complete. Aborts if a document is too
 * long or the sink throws. The resulting body is empty.
 */
final class DocumentsBody implements BodySubscriber<byte[]> {
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_BYTES = 5;
    private static final byte[] NOTHING = new byte[0];

    /** Receives the bytes of a document; called from one thread at a time. */
    @FunctionalInterface
    interface Sink {
        void accept(byte[] document) throws IOException;
    }

    private final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private final int maxBytes;
    private final Sink sink;
    private byte[] document = new byte[LENGTH_BYTES];  // grows once the length prefix is read
    private int count;
    private Flow.Subscription subscription;

    /** Accepts documents of at most {@code maxBytes} each. */
    DocumentsBody(int maxBytes, Sink sink) {
        this.maxBytes = maxBytes;
        this.sink = sink;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return result;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        given.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        try {
            for (ByteBuffer buffer : buffers) {
                while (buffer.hasRemaining() && !result.isDone()) {
                    consume(buffer);
                }
            }
        } catch (IOException | RuntimeException e) {
            subscription.cancel();
            result.completeExceptionally(e);
        }
    }

    @Override
    public void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        if (count == 0) {
            result.complete(NOTHING);
        } else {
            result.completeExceptionally(new IOException("the answer ends within a document"));
        }
    }

    private void consume(ByteBuffer buffer) throws IOException {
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
