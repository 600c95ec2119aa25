package apidrive.http.auth;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

import jakarta.servlet.http.HttpServletRequest;

/**
 * A long answer for an administrator, which ends when that administrator's access does. An intruder could otherwise
 * begin it before a password reset, and read it afterwards.
 */
public final class AdministratorAnswer extends FilterOutputStream {
    private static final int BYTES_PER_CHECK = 256 << 10;  // as much as a page of a streamed list

    private final HttpServletRequest request;
    private long uncheckedBytes;

    /** A write throws like {@link AccessFilter#recheck}. */
    public AdministratorAnswer(OutputStream out, HttpServletRequest request) {
        super(out);
        this.request = request;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        uncheckedBytes += length;
        if (uncheckedBytes > BYTES_PER_CHECK) {
            AccessFilter.recheck(request);
            uncheckedBytes = 0;
        }
        out.write(bytes, offset, length);
    }
}
