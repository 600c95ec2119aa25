package apidrive.http.download;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.HttpDate;
import apidrive.http.RequestScope;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;

/** Answers downloads of files and objects, with entity tags, conditions and ranges (RFC 9110 §13, §14). */
public final class ObjectResponder {
    /**
     * Returns the answer to a GET or HEAD. Throws PRECONDITION_FAILED, RANGE_NOT_SATISFIABLE, BUSY, and what reading a
     * chunk throws.
     *
     * @param label   the media type and file name that the answer gives
     * @param changed when the file was written
     */
    public Answer of(OpenObject object, Label label, Instant changed, Map<String, String> fields,
            HttpServletRequest request) {
        return of(object, tag(object.object()), label, changed, fields, request);
    }

    /** Returns the answer to a GET or HEAD for a protocol with its own entity tags; {@code tag} has its quotes. */
    public Answer of(OpenObject object, String tag, Label label, Instant changed, Map<String, String> fields,
            HttpServletRequest request) {
        if (Conditions.isNotModified(request, tag, changed)) {
            return withValidators(Answer.of(304), tag, changed);
        }
        return send(withValidators(Answer.of(200), tag, changed), object, label, fields,
                Conditions.rangeApplies(request, tag, changed), request);
    }

    /** Returns the answer to a GET or HEAD of an object that is no file, and so has no date. */
    public Answer of(OpenObject object, Map<String, String> fields, HttpServletRequest request) {
        String tag = tag(object.object());
        if (Conditions.isNotModified(request, tag)) {
            return Answer.of(304).with("ETag", tag);
        }
        String ifRange = request.getHeader("If-Range");
        return send(Answer.of(200).with("ETag", tag), object, object.object().label(), fields,
                ifRange == null || ifRange.strip().equals(tag), request);
    }

    /** Returns the conditions of a request that changes a file. They refer to its ETag and Last-Modified. */
    public static Precondition precondition(HttpServletRequest request) {
        return current -> Conditions.require(request, current.map(version -> tag(version.object())),
                current.map(FileVersion::storedAt));
    }

    /** The strong tag of an object's bytes, in its quotes. */
    public static String tag(StoredObject object) {
        return '"' + object.tag() + '"';
    }

    /** Waits for the first bytes, so that a failure to read them is still answered with an error. */
    private Answer send(Answer answer, OpenObject object, Label label, Map<String, String> fields,
            boolean rangeApplies, HttpServletRequest request) {
        long size = object.object().size();
        Optional<String> encoding = object.object().label().contentEncoding();
        ContentHeaders.fields(label, false, Optional.empty()).forEach(answer.with("Accept-Ranges", "bytes")::with);
        // A stored Content-Disposition or Cache-Control must not replace the safe value that the node chooses.
        encoding.ifPresent(value -> answer.with(Label.CONTENT_ENCODING, value));
        fields.forEach(answer::with);
        if (request.getMethod().equals("HEAD")) {
            return answer.with("Content-Length", size);
        }
        List<ByteRanges.Span> spans = rangeApplies ? ByteRanges.parse(request.getHeader("Range"), size) : List.of();
        // Clients would try to decode a multipart body that has a Content-Encoding.
        boolean isWhole = spans.isEmpty() || spans.size() > 1 && encoding.isPresent();
        RequestScope.admission(request).beginTransfer(isWhole || spans.size() > 1 ? size : spans.get(0).length());
        RangeBody body = new RangeBody(object, label.mediaType(),
                isWhole ? List.of(new ByteRanges.Span(0, size - 1)) : spans, request);
        if (!isWhole) {
            boolean isOne = spans.size() == 1;
            answer.status(206).with(isOne ? "Content-Range" : "Content-Type",
                    isOne ? spans.get(0).of(size) : body.type());
        }
        return answer.with("Content-Length", body.length()).body(body::write);
    }

    private static Answer withValidators(Answer answer, String tag, Instant changed) {
        return answer.with("ETag", tag).with("Last-Modified", HttpDate.of(changed));
    }
}
