package apidrive.client.http;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Writes the bytes of a body to a sink as they arrive, and aborts if there are more than expected. The resulting body
 * is empty.
 */
public final class StreamedBody implements BodySubscriber<byte[]> {
    private static final byte[] NOTHING = new byte[0];

    /** Consumes all remaining bytes of a buffer. */
    @FunctionalInterface
    public interface Sink {
        void write(ByteBuffer bytes) throws IOException;
    }

    private final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private final long maxBytes;
    private final Sink sink;
    private long written;
    private boolean isEnded;
    private IOException failure;
    private Flow.Subscription subscription;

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
    public CompletionStage<byte[]> getBody() {
        return result;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        given.request(1);
    }

    @Override
    public synchronized void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            int length = buffer.remaining();
            if (isEnded || length > maxBytes - written) {
                subscription.cancel();
                result.completeExceptionally(new IOException("the answer is longer than " + maxBytes + " bytes"));
                return;
            }
            try {
                sink.write(buffer);
            } catch (IOException e) {
                failure = e;
                subscription.cancel();
                result.completeExceptionally(e);
                return;
            }
            written += length;
        }
        subscription.request(1);
    }

    @Override
    public void onError(Throwable thrown) {
        result.completeExceptionally(thrown);
    }

    @Override
    public void onComplete() {
        result.complete(NOTHING);
    }
}
