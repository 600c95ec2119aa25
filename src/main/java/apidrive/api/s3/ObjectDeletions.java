package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.directory.s3.KeyDeletions;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.S3Error;

/** Answers DeleteObject and DeleteObjects. */
record ObjectDeletions(KeyDeletions deletions, S3Call call) {

    private static final int BATCH = 50;  // keys in one transaction, during which the writers of the space wait

    DeleteObjectResponse delete(DeleteObjectRequest request) {
        KeyDeletions.Deletion deletion = new KeyDeletions.Deletion(call.key(request.bucket(), request.key()),
                Optional.ofNullable(request.versionId()), S3Conditions.ofDelete(call.request()));
        Optional<String> marker = deletions.delete(List.of(deletion), call.caller()).get(0);
        return DeleteObjectResponse.builder().deleteMarker(marker.isPresent())
                .versionId(marker.orElse(request.versionId())).build();
    }

    DeleteObjectsResponse delete(DeleteObjectsRequest request) {
        List<KeyDeletions.Deletion> all = request.delete().objects().stream()
                .map(object -> new KeyDeletions.Deletion(call.key(request.bucket(), object.key()),
                        Optional.ofNullable(object.versionId()), version -> { })).toList();
        List<DeletedObject> deleted = new ArrayList<>();
        List<S3Error> errors = new ArrayList<>();
        for (int from = 0; from < all.size(); from += BATCH) {
            delete(all.subList(from, Math.min(all.size(), from + BATCH)), deleted, errors);
        }
        return DeleteObjectsResponse.builder().deleted(deleted).errors(errors).build();
    }

    /** If the directory refuses the batch, deletes its keys one by one, so that each gets its own result. */
    private void delete(List<KeyDeletions.Deletion> batch, List<DeletedObject> deleted, List<S3Error> errors) {
        try {
            Iterator<Optional<String>> markers = deletions.delete(batch, call.caller()).iterator();
            batch.forEach(one -> deleted.add(result(one, markers.next())));
        } catch (ProblemException e) {
            if (!e.problem().isRefusal() || e.problem() == BUCKET_NOT_FOUND) {
                throw e;
            }
            if (batch.size() > 1) {
                batch.forEach(one -> delete(List.of(one), deleted, errors));
            } else {
                errors.add(error(batch.get(0), e));
            }
        }
    }

    private static DeletedObject result(KeyDeletions.Deletion deletion, Optional<String> marker) {
        return DeletedObject.builder().key(deletion.key().key()).versionId(deletion.versionId().orElse(null))
                .deleteMarker(marker.isPresent()).deleteMarkerVersionId(marker.orElse(null)).build();
    }

    private static S3Error error(KeyDeletions.Deletion deletion, ProblemException e) {
        return S3Error.builder().key(deletion.key().key()).versionId(deletion.versionId().orElse(null))
                .code(e.problem() == MALFORMED ? "InvalidArgument" : "AccessDenied").message(e.detail()).build();
    }
}
