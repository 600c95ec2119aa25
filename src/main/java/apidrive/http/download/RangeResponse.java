package apidrive.http.download;

import java.io.OutputStream;
import java.util.List;
import java.util.Map;

import apidrive.common.batch.Bulkhead;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;

/** The answer to a GET according to its Range header: the whole object, one range or several (RFC 9110 §14). */
public final class RangeResponse {
    private final long size;
    private final List<ByteRanges.Span> spans;  // empty for the whole object
    private final RangeBody body;

    private RangeResponse(long size, List<ByteRanges.Span> spans, RangeBody body) {
        this.size = size;
        this.spans = spans;
        this.body = body;
    }

    /**
     * Waits for the first bytes. The caller must write the response, which releases its download permit. Throws
     * RANGE_NOT_SATISFIABLE, BUSY, and what reading a chunk throws.
     *
     * @param rangeApplies false if If-Range does not match, so that the whole object is sent
     */
    public static RangeResponse of(OpenObject object, HttpServletRequest request, boolean rangeApplies,
            Bulkhead downloadLimit) {
        long size = object.object().size();
        List<ByteRanges.Span> spans = rangeApplies ? ByteRanges.parse(request.getHeader("Range"), size) : List.of();
        if (spans.size() > 1 && object.object().label().contentEncoding().isPresent()) {
            spans = List.of();  // clients would try to decode the multipart body
        }
        List<ByteRanges.Span> sent = spans.isEmpty() ? List.of(new ByteRanges.Span(0, size - 1)) : spans;
        Bulkhead.Permit permit = downloadLimit.acquire();
        try {
            return new RangeResponse(size, spans, new RangeBody(object, sent, permit, request));
        } catch (RuntimeException | Error e) {
            permit.close();
            throw e;
        }
    }

    public int status() {
        return spans.isEmpty() ? 200 : 206;
    }

    /** Returns the headers that replace those of the whole object. */
    public Map<String, String> fields() {
        String length = Long.toString(body.length());
        return switch (spans.size()) {
            case 0 -> Map.of("Content-Length", length);
            case 1 -> Map.of("Content-Length", length, "Content-Range", spans.get(0).of(size));
            default -> Map.of("Content-Length", length, "Content-Type", body.type());
        };
    }

    public void writeTo(OutputStream out) {
        body.write(out);
    }
}
