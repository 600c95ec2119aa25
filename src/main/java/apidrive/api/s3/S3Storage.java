package apidrive.api.s3;

import apidrive.common.batch.Bulkhead;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.Multiparts;

/** What S3 asks the directory itself. {@code downloadLimit} limits concurrent downloads. */
public record S3Storage(Buckets buckets, Keys keys, KeyDeletions deletions, KeyListing listing, Multiparts multiparts,
        Bulkhead downloadLimit) {
}
