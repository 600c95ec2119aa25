package apidrive.api.s3;

import java.io.IOException;

import apidrive.api.s3.request.Operation;
import apidrive.http.Answer;

/** Calls the method that answers an operation. */
final class Operations {
    private Operations() {
    }

    static Answer run(Operation operation, S3Storage storage, S3Call call) throws IOException {
        return switch (operation) {
            case LIST_BUCKETS -> new BucketListings(storage, call).listBuckets();

            case CREATE_BUCKET -> new BucketOperations(storage, call).create();
            case HEAD_BUCKET -> new BucketOperations(storage, call).head();
            case DELETE_BUCKET -> new BucketOperations(storage, call).delete();
            case GET_BUCKET_LOCATION -> new BucketOperations(storage, call).getLocation();
            case GET_BUCKET_VERSIONING -> new BucketOperations(storage, call).getVersioning();
            case PUT_BUCKET_VERSIONING -> new BucketOperations(storage, call).putVersioning();
            case GET_BUCKET_NOTIFICATION_CONFIGURATION -> new Notifications(storage, call).get();
            case PUT_BUCKET_NOTIFICATION_CONFIGURATION -> new Notifications(storage, call).put();
            case GET_BUCKET_ENCRYPTION -> new BucketEncryption(storage, call).get();
            case PUT_BUCKET_ENCRYPTION -> new BucketEncryption(storage, call).put();
            case DELETE_BUCKET_ENCRYPTION -> new BucketEncryption(storage, call).delete();
            case GET_BUCKET_CORS -> new BucketCors(storage, call).get();
            case PUT_BUCKET_CORS -> new BucketCors(storage, call).put();
            case DELETE_BUCKET_CORS -> new BucketCors(storage, call).delete();

            case GET_BUCKET_LIFECYCLE_CONFIGURATION -> new BucketLifecycle(storage, call).get();
            case PUT_BUCKET_LIFECYCLE_CONFIGURATION -> new BucketLifecycle(storage, call).put();
            case DELETE_BUCKET_LIFECYCLE -> new BucketLifecycle(storage, call).delete();

            case LIST_OBJECTS -> new ObjectListings(storage, call).listObjects();
            case LIST_OBJECT_VERSIONS -> new ObjectListings(storage, call).listVersions();

            case GET_OBJECT, HEAD_OBJECT -> new ObjectReads(storage, call).read();
            case GET_OBJECT_ATTRIBUTES -> new ObjectAttributes(storage, call).get();
            case PUT_OBJECT -> new ObjectWrites(storage, call).put();
            case COPY_OBJECT -> new ObjectWrites(storage, call).copy();
            case DELETE_OBJECT -> new ObjectDeletions(storage, call).deleteOne();
            case DELETE_OBJECTS -> new ObjectDeletions(storage, call).deleteSeveral();

            case LIST_MULTIPART_UPLOADS -> new BucketListings(storage, call).listUploads();
            case CREATE_MULTIPART_UPLOAD -> new MultipartUploads(storage, call).start();
            case UPLOAD_PART -> new MultipartUploads(storage, call).uploadPart();
            case UPLOAD_PART_COPY -> new PartCopy(storage, call).copy();
            case LIST_PARTS -> new MultipartUploads(storage, call).listParts();
            case COMPLETE_MULTIPART_UPLOAD -> new MultipartCompletion(storage, call).complete();
            case ABORT_MULTIPART_UPLOAD -> new MultipartUploads(storage, call).abort();

            case GET_OBJECT_LOCK_CONFIGURATION -> new LockOperations(storage, call).getConfiguration();
            case PUT_OBJECT_LOCK_CONFIGURATION -> new LockOperations(storage, call).putConfiguration();
            case GET_OBJECT_RETENTION -> new LockOperations(storage, call).getRetention();
            case PUT_OBJECT_RETENTION -> new LockOperations(storage, call).putRetention();
            case GET_OBJECT_LEGAL_HOLD -> new LockOperations(storage, call).getLegalHold();
            case PUT_OBJECT_LEGAL_HOLD -> new LockOperations(storage, call).putLegalHold();

            case GET_BUCKET_TAGGING -> new Tagging(storage, call).getOfBucket();
            case PUT_BUCKET_TAGGING -> new Tagging(storage, call).putOfBucket();
            case DELETE_BUCKET_TAGGING -> new Tagging(storage, call).deleteOfBucket();
            case GET_OBJECT_TAGGING -> new Tagging(storage, call).getOfObject();
            case PUT_OBJECT_TAGGING -> new Tagging(storage, call).putOfObject();
            case DELETE_OBJECT_TAGGING -> new Tagging(storage, call).deleteOfObject();

            case GET_BUCKET_POLICY -> new BucketPolicies(storage, call).getPolicy();
            case PUT_BUCKET_POLICY -> new BucketPolicies(storage, call).putPolicy();
            case DELETE_BUCKET_POLICY -> new BucketPolicies(storage, call).deletePolicy();
            case GET_BUCKET_POLICY_STATUS -> new BucketPolicies(storage, call).getStatus();
            case GET_PUBLIC_ACCESS_BLOCK -> new BucketPolicies(storage, call).getBlock();
            case PUT_PUBLIC_ACCESS_BLOCK -> new BucketPolicies(storage, call).putBlock();
            case DELETE_PUBLIC_ACCESS_BLOCK -> new BucketPolicies(storage, call).deleteBlock();
            case GET_BUCKET_OWNERSHIP_CONTROLS -> new BucketPolicies(storage, call).getOwnership();
            case PUT_BUCKET_OWNERSHIP_CONTROLS -> new BucketPolicies(storage, call).putOwnership();
            case DELETE_BUCKET_OWNERSHIP_CONTROLS -> new BucketPolicies(storage, call).deleteOwnership();

            case GET_BUCKET_ACL -> new Acls(storage, call).getOfBucket();
            case PUT_BUCKET_ACL -> new Acls(storage, call).putOfBucket();
            case GET_OBJECT_ACL -> new Acls(storage, call).getOfObject();
            case PUT_OBJECT_ACL -> new Acls(storage, call).putOfObject();
        };
    }
}
