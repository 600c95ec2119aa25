package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

import apidrive.common.wire.HashingStream;
import apidrive.http.LazyBody;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The body of a PUT. Finder sends it in chunks, and announces its length in a header of its own. If another number
 * of bytes arrives, as behind a proxy that drops such bodies, reading throws MALFORMED and the file is unchanged.
 * Reading throws DIGEST_MISMATCH if the bytes do not match their {@link Checksums}.
 */
public final class PutBody extends HashingStream {
    private static final String EXPECTED_LENGTH = "X-Expected-Entity-Length";

    private final long length;
    private final Checksums checksums;

    /** Checks {@code bytes}, which need not be the body, against a length or -1, and the request's checksums. */
    public PutBody(HttpServletRequest http, InputStream bytes, long length) {
        super(bytes);
        this.checksums = new Checksums(http, hasher());
        this.length = length;
    }

    /** Returns the body of a request. Throws MALFORMED. */
    public static PutBody of(HttpServletRequest http) {
        long length = length(http, EXPECTED_LENGTH).orElse(http.getContentLengthLong());
        return new PutBody(http, new LazyBody(http), length);
    }

    /** Returns the number of bytes in a header; empty if the request lacks it. Throws MALFORMED. */
    public static Optional<Long> length(HttpServletRequest http, String header) {
        Optional<String> text = Optional.ofNullable(http.getHeader(header));
        if (text.filter(sent -> !sent.matches("\\d{1,18}")).isPresent()) {
            throw MALFORMED.because(header + " is not a number");
        }
        return text.map(Long::valueOf);
    }

    /** The announced length; -1 if there is none. */
    public long length() {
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
