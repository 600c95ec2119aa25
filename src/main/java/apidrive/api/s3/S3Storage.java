package apidrive.api.s3;

import apidrive.directory.s3.BucketSettings;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.Lifecycles;
import apidrive.directory.s3.Multiparts;
import apidrive.directory.webhook.BucketNotifications;
import apidrive.http.download.ObjectResponder;

/** What S3 asks the directory itself. {@code responder} limits concurrent downloads. */
public record S3Storage(Buckets buckets, BucketSettings settings, Keys keys, KeyDeletions deletions,
        KeyListing listing, Multiparts multiparts, BucketNotifications notifications, Lifecycles lifecycles,
        ObjectResponder responder) {
}
