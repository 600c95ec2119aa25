package apidrive.client.http;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A receiver of an answer's body that can end the transfer early. */
abstract class AbortableBody implements BodySubscriber<byte[]> {
    final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private Flow.Subscription subscription;

    @Override
    public final CompletionStage<byte[]> getBody() {
        return result;
    }

    @Override
    public final void onSubscribe(Flow.Subscription given) {
        subscription = given;
        given.request(1);
    }

    @Override
    public final void onNext(List<ByteBuffer> buffers) {
        try {
            for (ByteBuffer buffer : buffers) {
                if (!result.isDone()) {
                    consume(buffer);
                }
            }
            subscription.request(1);
        } catch (IOException | RuntimeException e) {
            subscription.cancel();
            result.completeExceptionally(e);
        }
    }

    @Override
    public final void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    /** Takes all remaining bytes of the buffer. An exception aborts the transfer. */
    abstract void consume(ByteBuffer buffer) throws IOException;
}
