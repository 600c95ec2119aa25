package apidrive.client.http;

import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Flow;

/** Sends byte arrays as a body without copying them. The JDK's publishers copy them in pieces of 16 KiB. */
public final class ByteArraysBody implements BodyPublisher {
    private final List<byte[]> parts;

    /** Sends the parts in order; there must be at least one. */
    public ByteArraysBody(List<byte[]> parts) {
        this.parts = parts;
    }

    @Override
    public long contentLength() {
        return parts.stream().mapToLong(part -> part.length).sum();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        subscriber.onSubscribe(new Flow.Subscription() {
            private int next;

            /** Reentrant: {@code onNext} may call this method, and the inner call then sends the next parts. */
            @Override
            public void request(long count) {
                for (long i = 0; i < count && next < parts.size(); i++) {
                    ByteBuffer part = ByteBuffer.wrap(parts.get(next++));
                    boolean isLast = next == parts.size();
                    subscriber.onNext(part);
                    if (isLast) {
                        subscriber.onComplete();
                    }
                }
            }

            @Override
            public void cancel() {
                next = parts.size();
            }
        });
    }
}
