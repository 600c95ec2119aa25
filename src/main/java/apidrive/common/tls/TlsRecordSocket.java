package apidrive.common.tls;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.function.LongSupplier;

import apidrive.common.wire.BulkFilter;

/**
 * A socket below TLS that limits the records without application data (RFC 8446 §5.1). Java keeps the messages in
 * them, such as session tickets and key updates, until the connection ends, and no limit above TLS sees them. One
 * thread at a time may read.
 */
public final class TlsRecordSocket extends Socket {
    /** What each record of a renegotiation in TLS 1.2 counts in addition to its bytes, for the key exchange. */
    public static final int RENEGOTIATION_BYTES = 4 << 10;

    private static final int HANDSHAKE = 22;  // the first byte of a header
    private static final int HEADER_BYTES = 5;  // the last two are the length

    private LongSupplier plainBytes;  // null until the limit starts
    private long plainBeforeRecord;
    private int position;  // in the current record, with its header
    private int length;
    private long remaining;

    /**
     * Starts the limit. Call it after the handshake, which Java ends at the end of a record.
     *
     * @param decrypted counts the bytes that were read through TLS; Java returns those of each record before it reads
     *                  the next
     * @param maxBytes  of all records without data; from then on, reads fail
     */
    public void startLimit(LongSupplier decrypted, int maxBytes) {
        remaining = maxBytes;
        plainBytes = decrypted;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new BulkFilter(super.getInputStream()) {
            @Override
            protected int readSome(byte[] buffer, int offset, int wanted) throws IOException {
                int count = in.read(buffer, offset, wanted);
                for (int at = offset; plainBytes != null && at < offset + count; ) {
                    at += advance(buffer[at], offset + count - at);
                }
                return count;
            }
        };
    }

    /** Passes one byte of a header, or the available bytes of a record's body; returns their number. */
    private int advance(byte first, int available) throws IOException {
        if (position == HEADER_BYTES + length) {
            endRecord();
        }
        if (position == 0 && first == HANDSHAKE) {
            charge(RENEGOTIATION_BYTES);
        }
        int passed = position < HEADER_BYTES ? 1 : Math.min(available, HEADER_BYTES + length - position);
        if (position >= HEADER_BYTES - Short.BYTES && position < HEADER_BYTES) {
            length = length << Byte.SIZE | Byte.toUnsignedInt(first);
        }
        position += passed;
        return passed;
    }

    private void endRecord() throws IOException {
        long plain = plainBytes.getAsLong();
        charge(plain == plainBeforeRecord ? position : 0);
        plainBeforeRecord = plain;
        position = 0;
        length = 0;
    }

    private void charge(int bytes) throws IOException {
        remaining -= bytes;
        if (remaining <= 0) {
            throw new IOException("the other side sent too many TLS records without data");
        }
    }
}
