package apidrive.api.s3;

import apidrive.api.http.StoreRateLimit;
import apidrive.batch.Bulkhead;
import apidrive.directory.Buckets;
import apidrive.directory.KeyDeletions;
import apidrive.directory.KeyListing;
import apidrive.directory.Keys;
import apidrive.directory.Multiparts;
import apidrive.drive.Files;
import apidrive.drive.PartJoiner;
import apidrive.replication.ReplicatedChunks;

/** The services behind all S3 requests. {@code downloadLimit} limits concurrent downloads. */
public record S3Storage(Files files, Buckets buckets, Keys keys, KeyDeletions deletions, KeyListing listing,
        Multiparts multiparts, PartJoiner joiner,
        Bulkhead downloadLimit, ReplicatedChunks chunks, StoreRateLimit rateLimit) {
}
