package apidrive.api.s3;

import apidrive.directory.features.access.AcceptedBuckets;
import apidrive.directory.features.access.BucketAccess;
import apidrive.directory.features.access.BucketGuests;
import apidrive.directory.features.access.BucketNames;
import apidrive.directory.features.webhook.BucketNotifications;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.BucketLocks;
import apidrive.directory.protocols.s3.BucketSettings;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.KeyListing;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.Lifecycles;
import apidrive.directory.protocols.s3.VersionLocks;

/** What S3 asks the directory itself. */
public record S3Storage(Buckets buckets, BucketSettings settings, Keys keys, KeyDeletions deletions,
        KeyListing listing, Multiparts multiparts, BucketAccess access, BucketNames names, BucketGuests guests,
        AcceptedBuckets accepted, BucketNotifications notifications, Lifecycles lifecycles, BucketLocks bucketLocks,
        VersionLocks versionLocks) {
}
