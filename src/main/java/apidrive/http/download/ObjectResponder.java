package apidrive.http.download;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.common.batch.Bulkhead;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.FileVersion;
import apidrive.directory.Precondition;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.HttpDate;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;

/** Answers reads of objects through other protocols, with entity tags, conditions and ranges. */
public final class ObjectResponder {
    private final Bulkhead downloadLimit;

    /** {@code downloadLimit} limits concurrent downloads. */
    public ObjectResponder(Bulkhead downloadLimit) {
        this.downloadLimit = downloadLimit;
    }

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
        boolean isHead = request.getMethod().equals("HEAD");
        RangeResponse ranges = isHead ? null
                : RangeResponse.of(object, request, Conditions.rangeApplies(request, tag, changed), downloadLimit);
        Answer answer = withValidators(Answer.of(isHead ? 200 : ranges.status()), tag, changed)
                .with("Accept-Ranges", "bytes");
        ContentHeaders.fields(label, false, Optional.empty()).forEach(answer::with);
        // A stored Content-Disposition or Cache-Control must not replace the safe value that the node chooses.
        object.object().label().contentEncoding().ifPresent(value -> answer.with(Label.CONTENT_ENCODING, value));
        fields.forEach(answer::with);
        if (isHead) {
            return answer.with("Content-Length", object.object().size());
        }
        ranges.fields().forEach(answer::with);
        return answer.body(ranges::writeTo);
    }

    /** Returns the conditions of a request that changes a file. They refer to its ETag and Last-Modified. */
    public static Precondition precondition(HttpServletRequest request) {
        return current -> Conditions.require(request, current.map(version -> tag(version.object())),
                current.map(FileVersion::modifiedAt));
    }

    /** The strong tag of an object's bytes, in its quotes. */
    public static String tag(StoredObject object) {
        return '"' + object.digests().sha256() + '"';
    }

    private static Answer withValidators(Answer answer, String tag, Instant changed) {
        return answer.with("ETag", tag).with("Last-Modified", HttpDate.of(changed));
    }
}
