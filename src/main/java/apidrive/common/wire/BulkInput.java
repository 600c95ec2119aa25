package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;

/** A stream whose subclasses implement only the reading of arrays. */
public abstract class BulkInput extends InputStream {
    /** Reads 1 to {@code length} bytes, or returns -1 at the end. {@code length} is positive. */
    protected abstract int readSome(byte[] into, int offset, int length) throws IOException;

    @Override
    public final int read(byte[] into, int offset, int length) throws IOException {
        return length == 0 ? 0 : readSome(into, offset, length);
    }

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readSome(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }
}
