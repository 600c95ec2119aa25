package apidrive.api.s3;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.right.Caller;
import apidrive.directory.s3.ObjectKey;
import apidrive.drive.Drive;

/**
 * An authenticated request.
 *
 * @param space the space whose top folders are the caller's buckets
 */
record S3Call(S3Request request, Drive drive, String space) {
    Caller caller() {
        return drive.caller();
    }

    ObjectKey key(String bucket, String key) {
        return new ObjectKey(space, bucket, key);
    }
}
