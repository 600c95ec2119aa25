package apidrive.legacy.dtfc;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.HeaderText;
import com.google.common.base.Stopwatch;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a file from a dtfc server. If the connection breaks, it continues where it stopped. Not thread-safe. */
final class PeerDownload extends BulkInput {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDownload.class);
    private static final int MAX_RESUMES = 3;

    /** The answer of a server, whose body has a known length. Closing it cancels the rest of the body. */
    record Reply(HttpGet request, ClassicHttpResponse answer) implements AutoCloseable {
        @Override
        public void close() {
            request.cancel();
        }
    }

    /** Requests the rest of the file from {@code offset} on; empty if the server does not have it any more. */
    interface Resumer {
        Optional<Reply> from(long offset) throws IOException;
    }

    private final Resumer resumer;
    private final Duration grace;
    private final long minRate;
    private final String peer;
    private final long length;
    private final Optional<String> fileName;
    private final Stopwatch reading = Stopwatch.createUnstarted();  // the waits of this node are not the peer's fault
    private Reply reply;
    private InputStream body;
    private long received;
    private int resumes;

    /** After {@code grace}, the average speed must be at least {@code minRate} bytes per second. */
    PeerDownload(Reply reply, Resumer resumer, Duration grace, long minRate, String peer) throws IOException {
        this.reply = reply;
        this.body = reply.answer().getEntity().getContent();
        this.length = reply.answer().getEntity().getContentLength();
        this.fileName = Optional.ofNullable(reply.answer().getFirstHeader("Content-Disposition")).map(Header::getValue)
                .flatMap(PeerDownload::name);
        this.resumer = resumer;
        this.grace = grace;
        this.minRate = minRate;
        this.peer = peer;
    }

    /** Returns the file name that the server sent; empty if there is none, or it cannot be read. */
    Optional<String> fileName() {
        return fileName;
    }

    @Override
    protected int readSome(byte[] into, int offset, int maxBytes) throws IOException {
        reading.start();
        try {
            return readResuming(into, offset, maxBytes);
        } finally {
            reading.stop();
        }
    }

    private int readResuming(byte[] into, int offset, int maxBytes) throws IOException {
        while (true) {
            try {
                int read = received == length ? -1
                        : body.read(into, offset, (int) Math.min(maxBytes, length - received));
                if (read < 0 && received < length) {
                    throw new IOException("the download ended after " + received + " of " + length + " bytes");
                }
                received += Math.max(0, read);
                requireMinRate();
                return read;
            } catch (IOException e) {
                if (++resumes > MAX_RESUMES || e instanceof TooSlowException) {
                    throw e;
                }
                LOG.debug("dtfc server interrupted a download url={} bytes={}", peer, received, e);
                resume();
            }
        }
    }

    /** Ends the download, even if bytes are missing. */
    @Override
    public void close() {
        reply.close();
    }

    private void resume() throws IOException {
        reply.close();
        reply = resumer.from(received).orElseThrow(() -> new IOException(peer + " does not have the file any more"));
        Header range = reply.answer().getFirstHeader("Content-Range");
        if (received > 0 && (range == null || !range.getValue().strip().startsWith("bytes " + received + "-"))) {
            throw new IOException(peer + " did not continue at the requested byte");
        }
        body = reply.answer().getEntity().getContent();
    }

    /** Throws if the average speed is too low. */
    private void requireMinRate() throws TooSlowException {
        double seconds = reading.elapsed().minus(grace).toNanos() / 1e9;
        if (seconds > 0 && received < seconds * minRate) {
            throw new TooSlowException(peer + " sent only " + received + " bytes in "
                    + Math.round(seconds + grace.toSeconds()) + " s");
        }
    }

    private static Optional<String> name(String field) {
        return Disposition.fileName(HeaderText.decode(field)).filter(name -> !name.isBlank());
    }

    /** The server is too slow. */
    private static final class TooSlowException extends IOException {
        private TooSlowException(String message) {
            super(message);
        }
    }
}
