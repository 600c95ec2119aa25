package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;

import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.BucketGrants;
import apidrive.directory.files.lookup.PathLookup;

/**
 * Checks the S3 action of a {@linkplain Caller#asGuest guest} before its request runs. Actions are finer than rights:
 * they also decide about earlier versions and unfinished uploads. Methods throw FORBIDDEN. Thread-safe.
 */
public record BucketGuests(Database database) {
    /**
     * Checks an action on a key, on the prefix of a listing, or, if {@code key} is empty, on the bucket. As at AWS, a
     * guest that may list a key also learns that it is missing: this then throws FILE_NOT_FOUND.
     */
    public void require(BucketNames.Claim claim, String bucket, String key, BucketAction action, Caller guest) {
        FilePath path = Bucket.path(claim.spaceName(), bucket).resolve(key).asFile();
        PathLookup.Found found = database.inSnapshot(connection -> PathLookup.find(connection, path, guest));
        if (found.grants().allows(action)) {
            return;
        }
        boolean isKnownToBeMissing = action == BucketAction.GET_OBJECT && found.grants().allowsListing()
                && !found.exists();
        throw isKnownToBeMissing ? PathLookup.notFound(path) : refusal(action);
    }

    /** Checks that an action is allowed for some keys, before a request that names its keys in the body. */
    public void requireAnywhere(BucketNames.Claim claim, BucketAction action, Caller guest) {
        if (!database.inSnapshot(connection -> BucketGrants.anywhere(connection, claim.space(), claim.entry(),
                guest.subjectList(connection))).allows(action)) {
            throw refusal(action);
        }
    }

    private static RuntimeException refusal(BucketAction action) {
        return FORBIDDEN.because("the owner of this bucket does not allow you " + action.text() + " here");
    }
}
