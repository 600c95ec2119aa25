package apidrive.api.s3;

import apidrive.api.s3.request.S3Request;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.directory.right.Caller;
import apidrive.directory.s3.ObjectKey;

/**
 * An authenticated request.
 *
 * @param space     the space whose top folders are the caller's buckets
 * @param admission runs before each chunk is stored, and throws if the client exceeds its limits
 */
record S3Call(S3Request request, Caller caller, String space, WriteConcern writeConcern, Runnable admission) {

    ObjectKey key(String bucket, String key) {
        return new ObjectKey(space, bucket, key);
    }
}
