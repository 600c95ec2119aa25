package apidrive.directory.base.right;

import java.util.Optional;

/** Something that the policy or an ACL of a bucket can allow to others: an action of S3. */
public enum BucketAction {
    GET_BUCKET_LOCATION("GetBucketLocation", false, null),
    LIST_BUCKET("ListBucket", false, Right.SEE),
    LIST_BUCKET_VERSIONS("ListBucketVersions", false, Right.SEE),
    LIST_UPLOADS("ListBucketMultipartUploads", false, null),
    GET_OBJECT("GetObject", true, Right.READ),
    GET_OBJECT_VERSION("GetObjectVersion", true, Right.READ),
    /** Also replaces files. It does not give the right to change, which would include seeing and renaming. */
    PUT_OBJECT("PutObject", true, Right.ADD),
    DELETE_OBJECT("DeleteObject", true, Right.DELETE),
    ABORT_UPLOAD("AbortMultipartUpload", true, null),
    LIST_PARTS("ListMultipartUploadParts", true, null);

    private final String text;
    private final boolean isOnObjects;
    private final Right right;

    BucketAction(String name, boolean isOnObjects, Right right) {
        this.text = "s3:" + name;
        this.isOnObjects = isOnObjects;
        this.right = right;
    }

    /** The name in a policy, such as {@code s3:GetObject}. */
    public String text() {
        return text;
    }

    /** Whether its resource is an object; otherwise it is the bucket. */
    public boolean isOnObjects() {
        return isOnObjects;
    }

    /** The right that it gives to a file, in every protocol; empty for what only S3 can do. */
    public Optional<Right> right() {
        return Optional.ofNullable(right);
    }

    /** Whether it lists keys, so that a policy can limit it to a prefix. */
    public boolean isListing() {
        return right == Right.SEE;
    }
}
