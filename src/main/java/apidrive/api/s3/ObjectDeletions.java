package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

import apidrive.api.s3.convert.ErrorAnswers;
import apidrive.api.s3.convert.LockHeaders;
import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.IamActions;
import apidrive.api.s3.request.Operation;
import apidrive.api.s3.request.S3Request;
import apidrive.common.problem.ProblemException;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.s3.KeyDeletions.Deletion;
import apidrive.http.Answer;
import com.google.common.collect.Lists;

/** Answers DeleteObject and DeleteObjects. */
record ObjectDeletions(S3Storage storage, S3Call call) {
    private static final int MAX_KEYS = 1_000;
    private static final int BATCH = 50;  // keys in one change; it may have 64

    Answer deleteOne() {
        S3Request request = call.request();
        Deletion deletion = new Deletion(call.key(), request.parameter("versionId"),
                S3Conditions.ofDelete(request.header("If-Match"), request.header("x-amz-if-match-size"),
                        request.header("x-amz-if-match-last-modified-time")),
                LockHeaders.bypassesGovernance(request));
        Optional<String> marker = storage.deletions().delete(List.of(deletion), call.caller()).get(0);
        Answer answer = Answer.of(SC_NO_CONTENT);
        marker.ifPresent(_ -> answer.with(ObjectHeaders.DELETE_MARKER, true));
        marker.or(deletion::versionId).filter(id -> id.matches("[\\w-]{1,64}"))
                .ifPresent(id -> answer.with(ObjectHeaders.VERSION_ID, id));
        return answer;
    }

    Answer deleteSeveral() {
        XmlElement root = call.xml("Delete").requireOnly("Object", "Quiet");
        List<Deletion> all = root.children("Object").stream().map(this::deletion).toList();
        if (all.isEmpty() || all.size() > MAX_KEYS) {
            throw S3Error.MALFORMED_XML.because("A request deletes 1 to " + MAX_KEYS + " objects.");
        }
        boolean isQuiet = root.text("Quiet").orElse("").strip().equalsIgnoreCase("true");
        XmlElement results = S3Xml.root("DeleteResult");
        for (List<Deletion> batch : Lists.partition(all, BATCH)) {
            results.addAll(delete(batch).stream().filter(result -> !isQuiet || result.name().equals("Error")));
        }
        return call.answer(results);
    }

    private Deletion deletion(XmlElement object) {
        object.requireOnly("Key", "VersionId", "ETag", "Size", "LastModifiedTime");
        return new Deletion(call.key(call.bucket(), object.requireChild("Key").text()),
                object.text("VersionId").filter(id -> !id.isEmpty()),
                S3Conditions.ofDelete(object.text("ETag").filter(tag -> !tag.isEmpty()), object.text("Size"),
                        object.text("LastModifiedTime")),
                LockHeaders.bypassesGovernance(call.request()));
    }

    /** If the batch is refused, deletes its keys one by one, so that each gets its own result. */
    private List<XmlElement> delete(List<Deletion> batch) {
        try {
            batch.forEach(one -> call.resolver().requireNotDenied(call.denials(),
                    IamActions.of(Operation.DELETE_OBJECTS, call.request(), one.versionId().isPresent()),
                    call.bucket(), one.key().key()));
            Iterator<Optional<String>> markers = storage.deletions().delete(batch, call.caller()).iterator();
            return batch.stream().map(one -> deleted(one, markers.next())).toList();
        } catch (ProblemException e) {
            if (!e.problem().isRefusal() || e.problem() == BUCKET_NOT_FOUND) {
                throw e;
            }
            return batch.size() > 1 ? batch.stream().flatMap(one -> delete(List.of(one)).stream()).toList()
                    : List.of(result("Error", batch.get(0)).add("Code", ErrorAnswers.code(e.problem()))
                            .add("Message", e.detail()));
        }
    }

    private static XmlElement deleted(Deletion deletion, Optional<String> marker) {
        return result("Deleted", deletion).add("DeleteMarker", marker.map(_ -> true))
                .add("DeleteMarkerVersionId", marker);
    }

    private static XmlElement result(String name, Deletion deletion) {
        return XmlElement.of(name).add("Key", deletion.key().key()).add("VersionId", deletion.versionId());
    }
}
