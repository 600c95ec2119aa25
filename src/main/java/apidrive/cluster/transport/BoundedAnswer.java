package apidrive.cluster.transport;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.protocol.HttpContext;

/** Reads a whole answer into memory. Fails and closes the connection as soon as the size limit is exceeded. */
final class BoundedAnswer implements AsyncResponseConsumer<BoundedAnswer.Received> {
    private static final int MAX_PROBLEM_BYTES = 64 * 1024;
    private static final int OK = 200;

    /** An answer's status, headers and body. */
    record Received(HttpResponse head, byte[] body) {
        boolean isSuccess() {
            return head.getCode() == OK;
        }

        /** A header field's value; null if it is missing. */
        String field(String name) {
            Header field = head.getFirstHeader(name);
            return field == null ? null : field.getValue();
        }
    }

    /** A buffer that avoids the copy made by toByteArray when it is exactly full. */
    private static final class Bytes extends ByteArrayOutputStream {
        Bytes(int size) {
            super(size);
        }

        byte[] toArray() {
            return count == buf.length ? buf : Arrays.copyOf(buf, count);
        }
    }

    private static final int DEFAULT_CAPACITY = 1_024;

    private final int maxBytes;
    private HttpResponse head;
    private FutureCallback<Received> callback;
    private Bytes bytes;
    private int allowed;

    /** Limits the body of a successful answer to {@code maxBytes} bytes. */
    BoundedAnswer(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void consumeResponse(HttpResponse response, EntityDetails entity, HttpContext context,
            FutureCallback<Received> whenRead) {
        head = response;
        callback = whenRead;
        allowed = response.getCode() == OK ? maxBytes : MAX_PROBLEM_BYTES;
        long declared = entity == null ? 0 : entity.getContentLength();
        if (declared > allowed) {
            throw tooLong();
        }
        bytes = new Bytes((int) (declared < 0 ? Math.min(DEFAULT_CAPACITY, allowed) : declared));
        if (entity == null) {
            whenRead.completed(new Received(head, bytes.toArray()));
        }
    }

    @Override
    public void informationResponse(HttpResponse response, HttpContext context) {
        // 1xx responses are ignored
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws java.io.IOException {
        channel.update(Integer.MAX_VALUE);
    }

    @Override
    public void consume(ByteBuffer part) {
        if (part.remaining() > allowed - bytes.size()) {
            throw tooLong();
        }
        if (part.hasArray()) {
            bytes.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
            part.position(part.limit());
        } else {
            byte[] copy = new byte[part.remaining()];
            part.get(copy);
            bytes.writeBytes(copy);
        }
    }

    @Override
    public void streamEnd(List<? extends Header> trailers) {
        callback.completed(new Received(head, bytes.toArray()));
    }

    @Override
    public void failed(Exception cause) {
        // the callback of the exchange reports the failure
    }

    @Override
    public void releaseResources() {
        bytes = null;
    }

    private PeerFailure tooLong() {
        return new PeerFailure(PeerFailure.Kind.TOO_LONG, "the answer has more than " + allowed + " bytes", null);
    }
}
