package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;

import java.util.regex.Pattern;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.api.s3.request.Operation;

/** The rules for the names of buckets. S3 does not show folders with other names. */
final class BucketName {
    private static final Pattern USABLE =
            Pattern.compile("(?!(\\d{1,3}\\.){3}\\d{1,3}$)\\p{Alnum}[\\w.-]{1,253}[\\w-]");
    /** What a host name cannot have (RFC 1123 §2.1). */
    private static final Pattern NOT_IN_HOST = Pattern.compile("_|\\.\\.|\\.-|-\\.|-$");

    private BucketName() {
    }

    static boolean isUsable(String name) {
        return USABLE.matcher(name).matches();
    }

    /** Throws InvalidBucketName or BUCKET_NOT_FOUND if the operation is on a bucket with an unusable name. */
    static void requireUsable(Operation operation, String name) {
        if (operation != Operation.LIST_BUCKETS && !isUsable(name)) {
            throw operation == Operation.CREATE_BUCKET ? invalid()
                    : BUCKET_NOT_FOUND.because("no bucket can have this name");
        }
    }

    /** Whether a new bucket may get this usable name: as at Amazon, it must work in a host name. */
    static boolean isHostName(String name) {
        return !NOT_IN_HOST.matcher(name).find();
    }

    static S3Failure invalid() {
        return S3Error.INVALID_BUCKET_NAME.because("The name of a bucket has 3 to 255 letters, digits, dots and "
                + "hyphens. Each part between dots begins and ends with a letter or digit. It is not an IP address.");
    }
}
