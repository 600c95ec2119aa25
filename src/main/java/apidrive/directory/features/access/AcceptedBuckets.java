package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.util.List;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * The buckets of other spaces to which an account's access keys write without naming the owner. Accepting gives no
 * right, and ends with the bucket's {@linkplain BucketNames claim}. Thread-safe.
 */
public record AcceptedBuckets(Database database) {
    /** Keeps the list short enough for one answer. */
    private static final int MAX_PER_ACCOUNT = 1_000;

    private static final String LIST = """
            SELECT space.name, claim.name
              FROM directory.accepted_bucket AS accepted JOIN directory.bucket_name AS claim USING (space, bucket)
              JOIN directory.space USING (space)
             WHERE accepted.account = ? ORDER BY claim.name""";
    private static final String FIND =
            "SELECT FROM directory.accepted_bucket WHERE space = ? AND bucket = ? AND account = ?";
    private static final String INSERT = """
            WITH claim AS (
                SELECT space, bucket FROM directory.bucket_name
                 WHERE name = ? AND space = (SELECT space FROM directory.space WHERE name = ?) FOR KEY SHARE),
            added AS (
                INSERT INTO directory.accepted_bucket (space, bucket, account)
                SELECT space, bucket, ? FROM claim ON CONFLICT DO NOTHING)
            SELECT FROM claim""";
    private static final String DELETE = """
            DELETE FROM directory.accepted_bucket
             WHERE account = ?
               AND (space, bucket) = (SELECT space, bucket FROM directory.bucket_name WHERE name = ?)""";

    /** A bucket, and the name of the account or group that owns it. */
    public record Accepted(String owner, String name) {
    }

    /** Returns the buckets that an account has accepted, ordered by name. */
    public List<Accepted> list(UUID account) {
        return database.rows(LIST, row -> new Accepted(row.getString(1), row.getString(2)), account);
    }

    public boolean contains(UUID account, BucketNames.Claim claim) {
        return database.first(FIND, _ -> true, claim.space(), claim.entry(), account).isPresent();
    }

    /** Accepts a bucket. Throws BUCKET_NOT_FOUND unless that owner has claimed the name, and QUOTA_EXCEEDED. */
    public void add(UUID account, Accepted bucket) {
        FileName.requireCharacters(bucket.owner());
        FileName.requireCharacters(bucket.name());
        if (list(account).size() >= MAX_PER_ACCOUNT) {
            throw QUOTA_EXCEEDED.because("you can accept at most " + MAX_PER_ACCOUNT + " buckets; remove one first");
        }
        if (!database.inTransaction(connection ->
                Sql.exists(connection, INSERT, bucket.name(), bucket.owner(), account))) {
            throw BUCKET_NOT_FOUND.because("this owner has opened no such bucket to others; check both names");
        }
    }

    /** Ends the acceptance of the bucket that has claimed a name, if there is one. */
    public void remove(UUID account, String name) {
        FileName.requireCharacters(name);
        database.update(DELETE, account, name);
    }
}
