package apidrive.http.connection;

import static apidrive.common.problem.Problem.REQUEST_TIMEOUT;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * The body of a request as a blocking stream. The lock of the exchange guards all fields; callers of the
 * package-private methods hold it, except for {@link #listen} and {@link #discard}.
 */
final class RequestBody extends ServletInputStream implements ReadListener {
    private static final int SMALL_BYTES = 128 * 1024;  // a chunk in JSON fits
    private static final int START_BYTES = 16 * 1024;  // of a larger body, received before its route runs
    private static final int MIN_BUFFER_BYTES = 1024;
    private static final int DISCARD_BYTES = 16 * 1024;
    /** In a row, outside a route, where no gate limits a client. Each HTTP chunk of one byte costs a read. */
    private static final int MAX_READS = 64;

    private final BodyOwner exchange;
    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final Pace pace;
    private final long declared;
    private final AtomicBoolean isListening = new AtomicBoolean();
    private volatile ServletInputStream source;
    private volatile boolean isRegistering;
    private byte[] buffer = new byte[0];
    private int position;
    private int limit;
    private long received;
    private boolean isReadable;
    private boolean isReading;
    private boolean isReceived;
    private boolean isBroken;
    private Throwable failure;

    RequestBody(BodyOwner exchange, HttpServletRequest request, HttpServletResponse response, Pace pace) {
        this.exchange = exchange;
        this.request = request;
        this.response = response;
        this.pace = pace;
        this.declared = request.getContentLengthLong();
        this.isReceived = declared == 0 || declared < 0 && request.getProtocol().startsWith("HTTP/1")
                && request.getHeader("Transfer-Encoding") == null;
        isListening.set(isReceived);
    }

    /** Asks for the body, once. Tomcat locks the socket for this, so holding the exchange's lock could deadlock. */
    void listen() {
        if (isListening.getAndSet(true)) {
            return;
        }
        isRegistering = true;
        try {
            if (request.getHeader("Expect") != null) {
                Container.sendContinue(response);
            }
            source = request.getInputStream();
            source.setReadListener(this);
        } catch (IOException | IllegalStateException e) {
            onError(e);
        } finally {
            isRegistering = false;
        }
        synchronized (exchange) {
            isReadable |= isPending() && !exchange.isDone() && source.isFinished();  // Tomcat sends no event then
        }
    }

    /** Buffers the bytes that have arrived; returns whether the route should run now. */
    boolean prefetch() {
        int wanted = declared >= 0 && declared <= SMALL_BYTES ? (int) declared : START_BYTES;
        for (int reads = 0; reads < MAX_READS && source != null && isPending() && limit < wanted; reads++) {
            if (limit == buffer.length) {  // a client that has sent little gets little memory
                buffer = Arrays.copyOf(buffer, Math.min(wanted, Math.max(MIN_BUFFER_BYTES, 2 * limit)));
            }
            int count = receive(buffer, limit, buffer.length - limit);
            if (count == 0) {
                return !isPending();
            }
            limit += count;
        }
        return true;
    }

    /** Drops some of the bytes that have arrived; returns false if the node must now wait for the client. */
    boolean discard() {
        listen();
        byte[] scratch = new byte[DISCARD_BYTES];
        for (int reads = 0; reads < MAX_READS; reads++) {
            if (receive(scratch, 0, scratch.length) == 0) {
                synchronized (exchange) {
                    return !isPending();
                }
            }
        }
        return true;
    }

    /** Makes the route's reads fail once it has read the buffer. */
    void fail(Throwable cause) {
        failure = cause;
    }

    /** Whether more bytes can still arrive. */
    boolean isPending() {
        return !isReceived && !isBroken;
    }

    /** Whether the rest of the body may take long to arrive. */
    boolean isLarge() {
        return isPending() && (declared < 0 || declared > SMALL_BYTES);
    }

    boolean isBroken() {
        return isBroken;
    }

    /** Whether a thread is in a call for which Tomcat may lock the socket. */
    boolean isCallingContainer() {
        return isRegistering || isReading;
    }

    int bufferedBytes() {
        return buffer.length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        listen();
        synchronized (exchange) {
            if (position < limit || length == 0) {
                int count = Math.min(length, limit - position);
                System.arraycopy(buffer, position, into, offset, count);
                position += count;
                return count;
            }
        }
        int count = 0;
        while (count == 0 && awaitBytes()) {
            count = receive(into, offset, length);
        }
        return count > 0 ? count : -1;
    }

    @Override
    public boolean isFinished() {
        synchronized (exchange) {
            return isReceived && position == limit;
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
        throw new IllegalStateException("routes use blocking I/O");
    }

    @Override
    public void onDataAvailable() {
        exchange.update(() -> isReadable = true);
    }

    @Override
    public void onAllDataRead() {
        onDataAvailable();
    }

    @Override
    public void onError(Throwable cause) {
        if (cause instanceof TimeoutException || cause instanceof SocketTimeoutException) {
            exchange.cancel(REQUEST_TIMEOUT.because("the client paused longer than the servlet container allows"));
        }
        exchange.update(() -> markBroken(cause));
    }

    /** Waits until a read may succeed; returns false at the end of the body. */
    private boolean awaitBytes() throws IOException {
        synchronized (exchange) {
            while (!isReceived && !isReadable && failure == null) {
                pace.startWaiting();
                exchange.awaitEvent();
            }
            if (!isReceived && failure != null) {
                throw new IOException("the body is truncated", failure);
            }
            return !isReceived;
        }
    }

    /**
     * Reads without blocking; returns 0 if no byte has arrived, and after the end or a failure. Only a callback of the
     * container may hold the exchange's lock here: Tomcat locks the socket at the end of a chunked body.
     */
    private int receive(byte[] into, int offset, int length) {
        try {
            while (beginRead()) {
                int count = source.read(into, offset, length);
                endRead(count);
                if (count > 0) {
                    return count;
                }
            }
        } catch (IOException | RuntimeException e) {
            synchronized (exchange) {
                isReading = false;
                markBroken(e);
            }
        }
        return 0;
    }

    /** Returns whether this thread may read now. */
    private boolean beginRead() throws IOException {
        synchronized (exchange) {
            while (!isReading && isReadable && isPending() && !exchange.isDone()) {
                if (source.isFinished()) {
                    markEnd();
                } else if (isSourceReady()) {
                    isReading = true;
                    return true;
                }
            }
            if (isPending()) {
                pace.startWaiting();
            }
            return false;
        }
    }

    private void endRead(int count) throws IOException {
        synchronized (exchange) {
            isReading = false;
            if (count < 0) {
                markEnd();
            } else {
                received += count;
                isReceived = received == declared;
                pace.transferred(count);
            }
        }
    }

    private boolean isSourceReady() {
        isReadable = false;  // first, because Jetty may call onDataAvailable before isReady returns false
        boolean isReady = source.isReady();
        isReadable |= isReady || source.isFinished();
        return isReady;
    }

    private void markEnd() throws IOException {
        if (received < declared) {
            throw new EOFException("received " + received + " of " + declared + " bytes");
        }
        if (declared < 0 && request.getProtocol().startsWith("HTTP/2") && Container.isStreamReset(response)) {
            throw new EOFException("the client reset the stream after " + received + " bytes");
        }
        isReceived = true;
        pace.stopWaiting();
    }

    private void markBroken(Throwable cause) {
        isBroken = true;
        failure = cause;
        pace.stopWaiting();
    }
}
