package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.lookup.Bucket;

/** The name of an S3 object. The bucket is a folder at the top of the space, and the key is a path below it. */
public record ObjectKey(String space, String bucket, String key) {

    /** The limit of S3 for new keys. Other protocols can create longer paths. */
    public static final int MAX_BYTES = 1_024;

    /** The object's file; for a key that ends in a slash, a nameless file in that folder. Throws MALFORMED. */
    public FilePath path() {
        if (key.isEmpty()) {
            throw MALFORMED.because("the key is empty");
        }
        return Bucket.path(space, bucket).resolve(key).asFile();
    }

    /** Throws MALFORMED if the key has more than {@link #MAX_BYTES}. */
    public void requireLength() {
        if (key.getBytes(UTF_8).length > MAX_BYTES) {
            throw MALFORMED.because("a key has at most " + MAX_BYTES + " bytes");
        }
    }
}
