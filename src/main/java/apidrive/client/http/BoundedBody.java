package apidrive.client.http;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Collects a body into one array. Aborts at a size limit, because a server could send forever. */
final class BoundedBody implements BodySubscriber<byte[]> {
    /** The expected length if the server announced none. */
    static final int UNKNOWN = -1;
    private static final int FIRST_CAPACITY = 1_024;

    /** The body was longer than allowed. */
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1;

        TooLongException(int maxBytes) {
            super("the answer is longer than " + maxBytes + " bytes");
        }
    }

    private final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private final int maxBytes;
    private byte[] bytes;
    private int count;
    private Flow.Subscription subscription;

    /** Accepts at most {@code maxBytes}. {@code expected} is the announced length, or negative if unknown. */
    BoundedBody(int maxBytes, long expected) {
        this.maxBytes = maxBytes;
        this.bytes = new byte[expected < 0 ? FIRST_CAPACITY : (int) Math.min(expected, maxBytes)];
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
        for (ByteBuffer buffer : buffers) {
            int length = buffer.remaining();
            if (result.isDone()) {
                return;
            }
            if (length > maxBytes - count) {
                subscription.cancel();
                result.completeExceptionally(new TooLongException(maxBytes));
                return;
            }
            if (length > bytes.length - count) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(maxBytes, Math.max(count + length, 2L * bytes.length)));
            }
            buffer.get(bytes, count, length);
            count += length;
        }
    }

    @Override
    public void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        result.complete(count == bytes.length ? bytes : Arrays.copyOf(bytes, count));
    }
}
