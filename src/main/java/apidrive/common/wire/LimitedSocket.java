package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A socket that limits the time and the bytes of each answer. JNDI and Jakarta Mail limit neither a TLS handshake, nor
 * an answer that arrives byte by byte, nor the size of a message.
 */
public final class LimitedSocket extends Socket {
    private static final int MAX_ANSWER = 8 << 20;  // bytes; a page of LDAP entries has about 100 kB

    private final Duration timeout;
    private volatile long deadline;
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong remaining = new AtomicLong(Long.MAX_VALUE);
    private volatile Optional<String> exceeded = Optional.empty();

    public LimitedSocket(Duration timeout) {
        this.timeout = timeout;
        startRequest();
    }

    /** Resets both limits. */
    public void startRequest() {
        deadline = System.nanoTime() + timeout.toNanos();
        received.set(0);
    }

    /** Also limits the sum of all answers from now on, until the next call. */
    public void limitTotal(long bytes) {
        remaining.set(bytes);
    }

    /** Returns a sentence about the limit that ended the connection. JNDI reports only that it has ended. */
    public Optional<String> exceededLimit() {
        return exceeded;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new BulkFilter(super.getInputStream()) {
            @Override
            protected int readSome(byte[] buffer, int offset, int length) throws IOException {
                if (received.get() > MAX_ANSWER) {
                    throw exceed("The server sent an answer of more than " + (MAX_ANSWER >> 20) + " MiB.");
                }
                if (remaining.get() < 0) {
                    throw exceed("The server sent too much data.");
                }
                while (deadline - System.nanoTime() > 0) {  // a new request may move the deadline during a read
                    setSoTimeout((int) Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toMillis()));
                    try {
                        int count = in.read(buffer, offset, length);
                        received.addAndGet(count);
                        remaining.addAndGet(-Math.max(count, 0));
                        return count;
                    } catch (SocketTimeoutException _) {
                        continue;
                    }
                }
                throw exceed("The server did not answer within " + timeout.toSeconds() + " s.");
            }
        };
    }

    private IOException exceed(String sentence) {
        exceeded = Optional.of(sentence);
        return new IOException(sentence);
    }
}
