package apidrive.client.crypto;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

import apidrive.client.http.StreamedBody;

/**
 * Decrypts one version of a stored file as it arrives. Passes on only bytes that it has authenticated. Methods throw
 * {@link IOException} if the stored bytes were changed. Thread-safe.
 */
public final class EncryptedDownload {
    /** Reads the stored bytes. */
    @FunctionalInterface
    public interface Ranges {
        /** Writes all bytes from {@code from} up to, but excluding, {@code to}. */
        void read(long from, long to, StreamedBody.Sink sink) throws IOException, InterruptedException;
    }

    private final SpaceKey key;
    private final long storedSize;
    private final Ranges headerRanges;
    private byte[] header;

    /** {@code headerRanges} reads the header, when it is first needed. */
    public EncryptedDownload(SpaceKey key, long storedSize, Ranges headerRanges) {
        this.key = key;
        this.storedSize = storedSize;
        this.headerRanges = headerRanges;
    }

    /** The number of plain bytes, as the stored size implies it. */
    public long size() {
        return FileCipher.plainSize(storedSize);
    }

    /** Returns the SHA-256 of the plain bytes in hexadecimal digits. Reads only the header. */
    public String sha256() throws IOException, InterruptedException {
        return FileCipher.ofHeader(key, header()).openHeader(header());
    }

    /** Writes the plain bytes from {@code position} on. Reads from the segment that contains that position. */
    public void read(Ranges ranges, long position, StreamedBody.Sink sink) throws IOException, InterruptedException {
        long first = Math.min(position / FileCipher.SEGMENT_BYTES, FileCipher.segments(size()) - 1);
        Segments segments = new Segments(FileCipher.ofHeader(key, header()), first, position, sink);
        ranges.read(FileCipher.offset(first), storedSize, segments);
        segments.open(true);
    }

    private synchronized byte[] header() throws IOException, InterruptedException {
        if (FileCipher.storedSize(size()) != storedSize) {
            throw FileCipher.damaged();
        }
        if (header == null) {
            ByteBuffer bytes = ByteBuffer.allocate(FileCipher.HEADER_BYTES);
            headerRanges.read(0, bytes.capacity(), bytes::put);
            header = bytes.array();
        }
        return header;
    }

    /** Collects stored bytes. A full segment is opened when more bytes follow, which shows that it is not the last. */
    private static final class Segments implements StreamedBody.Sink {
        private final ByteBuffer sealed = ByteBuffer.allocate(FileCipher.SEALED_SEGMENT_BYTES);
        private final FileCipher cipher;
        private final long position;
        private final StreamedBody.Sink sink;
        private long number;

        Segments(FileCipher cipher, long number, long position, StreamedBody.Sink sink) {
            this.cipher = cipher;
            this.number = number;
            this.position = position;
            this.sink = sink;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                if (!sealed.hasRemaining()) {
                    open(false);
                }
                int count = Math.min(bytes.remaining(), sealed.remaining());
                sealed.put(bytes.slice(bytes.position(), count));
                bytes.position(bytes.position() + count);
            }
        }

        void open(boolean isLast) throws IOException {
            byte[] plain = cipher.openSegment(number, isLast, Arrays.copyOf(sealed.array(), sealed.position()));
            int skipped = (int) Math.max(0, position - number * FileCipher.SEGMENT_BYTES);
            sink.write(ByteBuffer.wrap(plain).position(skipped));
            sealed.clear();
            number++;
        }
    }
}
