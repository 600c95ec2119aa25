package apidrive.http.connection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import apidrive.common.gate.Admission;
import apidrive.common.sql.PageLimit;
import apidrive.http.BufferOutput;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;

/**
 * The body of an answer as a blocking stream with a queue. The lock of the exchange guards all fields; callers of the
 * package-private methods hold it.
 */
final class ResponseBody extends ServletOutputStream implements WriteListener, BufferOutput.Queue {
    private static final int MAX_QUEUED_BYTES = Admission.LIGHT_BYTES;  // a smaller answer never makes its route wait
    /** A write up to this size waits only before it is queued, so a route does not keep a page for a slow client. */
    private static final int MAX_WRITE_BYTES = 2 * PageLimit.ANSWER_BYTES;
    private static final int COMMIT_BYTES = 32 * 1024;  // a larger answer begins before its route has ended
    private static final int MIN_PART_BYTES = 8 * 1024;
    private static final int MAX_PART_BYTES = 64 * 1024;

    private final BodyOwner exchange;
    private final ServletOutputStream sink;
    private final Pace pace;
    private final Deque<ByteBuffer> parts = new ArrayDeque<>();
    private ByteBuffer collecting;  // collects small writes; it follows the parts
    private long queuedBytes;
    private int sendingBytes;
    private boolean isWritable;
    private boolean isCommitted;
    private boolean needsFlush;
    private Throwable failure;

    ResponseBody(BodyOwner exchange, ServletOutputStream sink, Pace pace) {
        this.exchange = exchange;
        this.sink = sink;
        this.pace = pace;
    }

    /** Sends as much as possible without blocking; returns whether the container has sent all of it. */
    boolean send() {
        try {
            while (isCommitted && isWritable && failure == null) {
                isWritable = false;  // first, because the container may call onWritePossible before isReady returns
                if (!sink.isReady()) {
                    continue;
                }
                isWritable = true;
                if (!parts.isEmpty()) {
                    sendingBytes = parts.element().limit();
                    queuedBytes -= sendingBytes;
                    pace.transferred(sendingBytes);
                    BufferOutput.write(parts.remove(), sink);
                } else if (needsFlush) {
                    needsFlush = false;
                    sink.flush();
                } else {
                    sendingBytes = 0;
                    return true;
                }
            }
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
        if (isCommitted && failure == null) {
            pace.startWaiting();
        }
        return false;
    }

    /** Allows {@link #send} to send all bytes so far. */
    void commit(boolean shouldFlush) {
        endPart();
        isCommitted = true;
        needsFlush |= shouldFlush;
    }

    void clear() {
        parts.clear();
        collecting = null;
        queuedBytes = 0;
    }

    void fail(Throwable cause) {
        failure = cause;
        clear();
    }

    boolean hasFailed() {
        return failure != null;
    }

    boolean isWritable() {
        return isWritable;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    long bufferedBytes() {
        return queuedBytes + sendingBytes;
    }

    @Override
    public void add(ByteBuffer bytes) {
        synchronized (exchange) {
            endPart();
            if (bytes.limit() > 0) {
                parts.add(bytes);
                queuedBytes += bytes.limit();
            }
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        synchronized (exchange) {
            for (int done = 0; done < length; done += MAX_PART_BYTES) {
                if (done % MAX_WRITE_BYTES == 0) {
                    awaitRoom();
                }
                copy(bytes, offset + done, Math.min(MAX_PART_BYTES, length - done));
                isCommitted |= queuedBytes > COMMIT_BYTES;
                sendOrThrow();
            }
        }
    }

    @Override
    public void flush() throws IOException {
        synchronized (exchange) {
            if (!exchange.isGone()) {  // a cancellation replaces the route's error
                commit(true);
            }
            sendOrThrow();
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setWriteListener(WriteListener listener) {
        throw new IllegalStateException("routes use blocking I/O");
    }

    @Override
    public void onWritePossible() {
        exchange.update(() -> {
            isWritable = true;
            pace.stopWaiting();
        });
    }

    @Override
    public void onError(Throwable cause) {
        exchange.update(() -> fail(cause));
    }

    private void copy(byte[] bytes, int offset, int length) {
        if (collecting == null || collecting.remaining() < length) {
            endPart();
            collecting = ByteBuffer.allocate(Math.max(MIN_PART_BYTES, length));
        }
        queuedBytes += length;
        if (!collecting.put(bytes, offset, length).hasRemaining()) {
            endPart();
        }
    }

    private void endPart() {
        if (collecting != null) {
            parts.add(collecting.flip());
            collecting = null;
        }
    }

    private void awaitRoom() throws IOException {
        while (failure == null && isCommitted && queuedBytes > MAX_QUEUED_BYTES && exchange.mayBlock()) {
            exchange.awaitEvent();
        }
    }

    private void sendOrThrow() throws IOException {
        send();
        if (failure != null && isCommitted) {  // Jersey would log each short answer that a client did not wait for
            throw new IOException("the client does not receive the answer", failure);
        }
    }
}
