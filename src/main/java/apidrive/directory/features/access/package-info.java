/**
 * Opens buckets to others, by S3's policies and canned ACLs.
 *
 * <p>{@link BucketPolicy} and {@link CannedAcl} turn them into {@link Grant}s, which {@link BucketAccess} stores.
 * {@link apidrive.directory.files.lookup.PathLookup} adds the rights of these grants, so they apply in every protocol.
 * An open bucket has one share, on which all its grants depend: it is listed, reviewed and deleted like any other. It
 * also claims its name in {@link BucketNames}, because a request of another client does not name a space.
 *
 * <p>Only S3 checks a {@link Denial} or a {@link PolicyCondition}, so a grant that they could limit works only there.
 *
 * <p>Storing a policy as rights to folders was rejected: it names keys that do not exist yet, prefixes that are not
 * folders, and reading without listing.
 */
package apidrive.directory.features.access;
