/**
 * The queries that only S3 needs. A bucket is a folder at the top of a space, and a key is the path of a file in it.
 * {@link Keys} writes, {@link KeyDeletions} deletes, {@link KeyListing} lists, and
 * {@link apidrive.directory.protocols.multipart.Multiparts} keeps unfinished uploads. {@link Lifecycles} keeps the
 * rules by which {@link LifecycleJob} deletes.
 */
package apidrive.directory.protocols.s3;
