package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;

import apidrive.common.wire.HashingStream;
import apidrive.http.LazyBody;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The body of a PUT. Finder sends it in chunks, and announces its length in a header of its own. If another number
 * of bytes arrives, as behind a proxy that drops such bodies, reading throws MALFORMED and the file is unchanged.
 * Reading throws DIGEST_MISMATCH if the bytes do not match their {@link Checksums}.
 */
final class PutBody extends HashingStream {
    private static final String EXPECTED_LENGTH = "X-Expected-Entity-Length";

    private final long length;
    private final Checksums checksums;

    /** Throws MALFORMED. */
    PutBody(HttpServletRequest http) {
        super(new LazyBody(http));
        String expected = http.getHeader(EXPECTED_LENGTH);
        if (expected != null && !expected.matches("\\d{1,18}")) {
            throw MALFORMED.because(EXPECTED_LENGTH + " is not a number");
        }
        this.checksums = new Checksums(http, hasher());
        this.length = expected == null ? http.getContentLengthLong() : Long.parseLong(expected);
    }

    /** The announced length; -1 if there is none. */
    long length() {
        return length;
    }

    @Override
    protected int readSome(byte[] into, int offset, int count) throws IOException {
        int read = super.readSome(into, offset, count);
        long received = hasher().bytes();
        if (length >= 0 && (read < 0 ? received < length : received > length)) {
            throw MALFORMED.because("the body does not have the announced " + length + " bytes");
        }
        if (read < 0) {
            checksums.verify();
        } else {
            checksums.update(into, offset, read);
        }
        return read;
    }
}
