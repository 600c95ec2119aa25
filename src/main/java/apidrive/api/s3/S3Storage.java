package apidrive.api.s3;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.batch.Bulkhead;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.Multiparts;
import apidrive.drive.Files;
import apidrive.drive.PartJoiner;
import apidrive.http.limit.UploadRateLimit;

/** The services behind all S3 requests. {@code downloadLimit} limits concurrent downloads. */
public record S3Storage(Files files, Buckets buckets, Keys keys, KeyDeletions deletions, KeyListing listing,
        Multiparts multiparts, PartJoiner joiner,
        Bulkhead downloadLimit, ReplicatedChunks chunks, UploadRateLimit rateLimit) {
}
