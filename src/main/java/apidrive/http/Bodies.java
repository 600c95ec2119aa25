package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import jakarta.servlet.http.HttpServletRequest;

/** Reads whole request bodies, up to a size limit. */
public final class Bodies {
    /** Bytes allocated before any data arrives: a full chunk plus the rest of a request body. */
    private static final int INITIAL_BYTES = 72 * 1024;
    private static final int GROWTH = 4;  // a full buffer grows by this factor

    private Bodies() {
    }

    /** The Content-Length of a request, -1 when it is unknown. */
    public static int contentLength(HttpServletRequest request) {
        return (int) Math.min(Integer.MAX_VALUE, request.getContentLengthLong());
    }

    /**
     * Reads the whole body. Throws TOO_LARGE (before reading, if the declared length is too large), and MALFORMED if
     * the body is truncated.
     *
     * @param declared the Content-Length, -1 when unknown
     * @param maxBytes the size limit
     */
    public static byte[] read(InputStream body, int declared, int maxBytes) {
        if (declared > maxBytes) {
            throw tooLarge(maxBytes);
        }
        try {
            return declared < 0 ? readUpTo(maxBytes, body) : readExactly(declared, body);
        } catch (IOException e) {
            throw MALFORMED.because("the body is truncated", e);
        }
    }

    /**
     * Reads a document that may have megabytes, and will be parsed in memory. Unless it is known to be small, its
     * request first becomes a heavy one. Throws like {@link #read}, and BUSY.
     */
    public static byte[] readLarge(HttpServletRequest request, InputStream body, int maxBytes) throws IOException {
        long declared = request.getContentLengthLong();
        if (declared > Admission.LIGHT_BYTES || declared < 0 && !request.getInputStream().isFinished()) {
            RequestScope.admission(request).moveTo(RequestClass.HEAVY);
        }
        return read(body, -1, maxBytes);
    }

    private static byte[] readUpTo(int maxBytes, InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw tooLarge(maxBytes);
        }
        return bytes;
    }

    private static byte[] readExactly(int declared, InputStream body) throws IOException {
        byte[] bytes = new byte[Math.min(declared, INITIAL_BYTES)];
        int received = body.readNBytes(bytes, 0, bytes.length);
        while (received == bytes.length && received < declared) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(declared, (long) GROWTH * received));
            received += body.readNBytes(bytes, received, bytes.length - received);
        }
        if (received < declared) {
            throw new EOFException("received " + received + " of " + declared + " bytes");
        }
        return bytes;
    }

    private static RuntimeException tooLarge(int maxBytes) {
        return TOO_LARGE.because("the body has more than " + maxBytes + " bytes");
    }
}
