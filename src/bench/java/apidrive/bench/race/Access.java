package apidrive.bench.race;

/** How the clients of a workload reach their files. Servers other than API Drive offer only {@link #S3}. */
enum Access {
    /** All clients share a bucket. */
    S3,
    /** All clients share a bucket in a space with a quota. */
    QUOTA,
    /** Each client has its own account and bucket. */
    ACCOUNTS,
    /** All clients share a folder, and sign in with an app password. */
    WEBDAV
}
