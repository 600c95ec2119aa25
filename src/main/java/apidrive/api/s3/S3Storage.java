package apidrive.api.s3;

import apidrive.directory.access.AcceptedBuckets;
import apidrive.directory.access.BucketAccess;
import apidrive.directory.access.BucketGuests;
import apidrive.directory.access.BucketNames;
import apidrive.directory.s3.BucketLocks;
import apidrive.directory.s3.BucketSettings;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.Lifecycles;
import apidrive.directory.s3.Multiparts;
import apidrive.directory.s3.VersionLocks;
import apidrive.directory.webhook.BucketNotifications;

/** What S3 asks the directory itself. */
public record S3Storage(Buckets buckets, BucketSettings settings, Keys keys, KeyDeletions deletions,
        KeyListing listing, Multiparts multiparts, BucketAccess access, BucketNames names, BucketGuests guests,
        AcceptedBuckets accepted, BucketNotifications notifications, Lifecycles lifecycles, BucketLocks bucketLocks,
        VersionLocks versionLocks) {
}
