package apidrive.http.download;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import apidrive.http.AbortedResponseFilter;
import apidrive.http.RequestScope;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Writes one range of an object as plain bytes, or several as {@code multipart/byteranges} (RFC 9110 §14.6). The
 * length is known in advance, so the client detects a failure after the status was sent: the connection closes early.
 */
final class RangeBody {
    private final OpenObject object;
    private final String partType;
    private final List<ByteRanges.Span> spans;
    private final HttpServletRequest request;
    private final String boundary = UUID.randomUUID().toString();
    private final RangeReader first;

    /**
     * Waits for the first bytes, and throws if they cannot be read.
     * The answer to {@code request} is aborted if later bytes are missing.
     */
    RangeBody(OpenObject object, String partType, List<ByteRanges.Span> spans, HttpServletRequest request) {
        this.object = object;
        this.partType = partType;
        this.spans = spans;
        this.request = request;
        this.first = openRange(spans.get(0));
        RequestScope.onEnd(first::close);
        first.await();
    }

    /** The Content-Type of several parts. */
    String type() {
        return "multipart/byteranges; boundary=" + boundary;
    }

    /** Returns the length of the whole body in bytes. */
    long length() {
        long length = spans.size() == 1 ? 0 : closingBoundary().length;
        for (ByteRanges.Span span : spans) {
            length += span.length() + partHeader(span).length;
        }
        return length;
    }

    @SuppressWarnings("ReferenceEquality")  // the first element of the list, not an equal one
    void write(OutputStream out) {
        AbortedResponseFilter.guard(request, "object", () -> {
            for (ByteRanges.Span span : spans) {
                out.write(partHeader(span));
                try (RangeReader range = span == spans.get(0) ? first : openRange(span)) {
                    range.writeTo(out);
                }
            }
            if (spans.size() > 1) {
                out.write(closingBoundary());
            }
        });
    }

    private RangeReader openRange(ByteRanges.Span span) {
        return object.openRange(span.first(), span.last() + 1);
    }

    @SuppressWarnings("ReferenceEquality")  // the first element of the list, not an equal one
    private byte[] partHeader(ByteRanges.Span span) {
        if (spans.size() == 1) {
            return new byte[0];
        }
        String line = span == spans.get(0) ? "" : "\r\n";
        return bytes(line + "--" + boundary + "\r\nContent-Type: " + partType
                + "\r\nContent-Range: " + span.of(object.object().size()) + "\r\n\r\n");
    }

    private byte[] closingBoundary() {
        return bytes("\r\n--" + boundary + "--\r\n");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
