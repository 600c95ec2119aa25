package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.directory.base.right.BucketAction.DELETE_OBJECT;
import static apidrive.directory.base.right.BucketAction.LIST_BUCKET;
import static apidrive.directory.base.right.BucketAction.PUT_OBJECT;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.text.Keyword;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Subjects;

/**
 * A canned ACL of S3. On a bucket, reading means listing its keys, and writing means putting and deleting objects. On
 * an object, reading means getting it, and writing means nothing.
 */
public enum CannedAcl implements Keyword {
    PRIVATE,
    PUBLIC_READ,
    PUBLIC_READ_WRITE,
    /** For all accounts of the drive. */
    AUTHENTICATED_READ,
    /** This and the next are the same as {@link #PRIVATE}, because the owner of a bucket owns all its objects. */
    BUCKET_OWNER_READ,
    BUCKET_OWNER_FULL_CONTROL;

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static CannedAcl parse(String text) {
        return Keyword.find(values(), text)
                .orElseThrow(() -> MALFORMED.because("the canned ACLs are "
                        + String.join(", ", Arrays.stream(values()).map(CannedAcl::text).toList())));
    }

    /** Whether it allows anything to others than the owner. */
    public boolean isPublic() {
        return !grantsOfBucket().isEmpty();
    }

    List<Grant> grantsOfBucket() {
        return switch (this) {
            case PUBLIC_READ -> grant(Subjects.EVERYBODY, LIST_BUCKET);
            case PUBLIC_READ_WRITE -> grant(Subjects.EVERYBODY, LIST_BUCKET, PUT_OBJECT, DELETE_OBJECT);
            case AUTHENTICATED_READ -> grant(Subjects.ACCOUNTS, LIST_BUCKET);
            case PRIVATE, BUCKET_OWNER_READ, BUCKET_OWNER_FULL_CONTROL -> List.of();
        };
    }

    private static List<Grant> grant(String subject, BucketAction... actions) {
        return List.of(new Grant(subject, Set.of(actions), "", true, Optional.empty()));
    }
}
