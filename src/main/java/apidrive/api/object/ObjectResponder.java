package apidrive.api.object;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.api.http.Answer;
import apidrive.api.http.Conditions;
import apidrive.api.http.HttpDate;
import apidrive.manifest.Label;
import apidrive.manifest.StoredObject;
import apidrive.object.TransferLimit;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;

/** Answers reads of objects through other protocols, with entity tags, conditions and ranges. */
public final class ObjectResponder {
    private final TransferLimit places;

    /** {@code places} bound downloads at once. */
    public ObjectResponder(TransferLimit places) {
        this.places = places;
    }

    /**
     * Returns the answer to a GET or HEAD. Throws PRECONDITION_FAILED, RANGE_NOT_SATISFIABLE, BUSY, and what reading a
     * chunk throws.
     *
     * @param label   the media type and file name that the answer gives
     * @param changed when the file was written
     */
    public Answer of(OpenObject object, Label label, Instant changed, Map<String, String> fields, HttpServletRequest asked) {
        String tag = tag(object.object());
        if (Conditions.areUnmet(asked, tag, changed)) {
            return dated(Answer.of(304), tag, changed);
        }
        boolean isHead = asked.getMethod().equals("HEAD");
        RangeResponse portion = isHead ? null : RangeResponse.of(object, asked, Conditions.isRangeMeant(asked, tag, changed), places);
        Answer answer = dated(Answer.of(isHead ? 200 : portion.status()), tag, changed).with("Accept-Ranges", "bytes");
        ContentHeaders.fields(label, false, Optional.empty()).forEach(answer::with);
        fields.forEach(answer::with);
        if (isHead) {
            return answer.with("Content-Length", object.object().size());
        }
        portion.fields().forEach(answer::with);
        return answer.body(portion::writeTo);
    }

    /** The strong tag of an object's bytes, in its quotes. */
    static String tag(StoredObject object) {
        return '"' + object.digests().sha256() + '"';
    }

    private static Answer dated(Answer answer, String tag, Instant changed) {
        return answer.with("ETag", tag).with("Last-Modified", HttpDate.of(changed));
    }
}
