package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.BucketGrants;

/**
 * The share of an open bucket, as a part of a change. No caller has its subject, so its rights give nothing: they sum
 * up the grants for the list of shares.
 */
record BucketShare(Change change, FilePath path, Bucket bucket) {
    private static final String LOCK = """
            SELECT id FROM directory.right AS granted JOIN directory.share USING (space, entry, subject)
             WHERE space = ? AND entry = ? AND subject = 'bucket' FOR UPDATE OF granted""";
    private static final String DELETE =
            "DELETE FROM directory.right WHERE space = ? AND entry = ? AND subject = 'bucket'";
    private static final String HOLD_IF_READY = """
            SELECT FROM directory.right AS granted JOIN directory.share USING (space, entry, subject)
             WHERE space = ? AND entry = ? AND subject = 'bucket' AND may_read AND (? OR EXISTS (
                   SELECT FROM directory.origin
                    WHERE origin.space = share.space AND origin.share = share.id AND credential = ?::uuid))
               FOR KEY SHARE OF granted""";
    private static final String INSERT = "INSERT INTO directory.open_bucket (space, bucket) VALUES (?, ?)";
    private static final String ACTIONS = """
            SELECT unnest(actions) FROM directory.bucket_grant WHERE space = ? AND bucket = ?
             UNION (SELECT 'GET_OBJECT' FROM directory.object_acl WHERE space = ? AND bucket = ? LIMIT 1)""";
    private static final String SET_RIGHTS = """
            UPDATE directory.right SET may_see = ?, may_read = ?, may_add = ?, may_delete = ?
             WHERE space = ? AND entry = ? AND subject = 'bucket'""";

    /**
     * Claims the bucket's name, creates the share if it is missing, and records that the caller has opened the bucket.
     * Call {@link #update} after adding the grants. Throws FORBIDDEN, NAME_TAKEN and QUOTA_EXCEEDED.
     */
    void open() throws SQLException {
        Connection connection = change.connection();
        Caller caller = change.caller();
        if (caller.isGuest()) {  // adds only to what the owner has opened
            if (lock().isEmpty()) {
                throw FORBIDDEN.because("the bucket has just been closed");
            }
            return;
        }
        change.require(Action.SHARE);
        if (!Shares.mayShare(connection, Shares.owner(connection, path), caller)) {
            throw FORBIDDEN.because("only the owner of a bucket can open it to others");
        }
        BucketNames.claim(change, bucket, path.name());
        Optional<UUID> share = lock();
        if (share.isEmpty()) {
            Shares.insert(change, new Shares.Grant(path, new Rights(Set.of(Right.SEE)), Optional.empty()),
                    Subjects.BUCKET, Optional.empty(), caller);
            Sql.run(connection, INSERT, bucket.space(), bucket.entry());
        } else {
            Origins.record(connection, new Origins.Target(OriginKind.SHARE, share.get(), Optional.of(bucket.space())),
                    caller.actor());
        }
    }

    /**
     * Returns whether one more object can become readable without {@link #open}, whose locks would make uploads wait
     * for each other. The share then stays until the change ends.
     */
    boolean holdIfReady() throws SQLException {
        Caller caller = change.caller();
        return Sql.exists(change.connection(), HOLD_IF_READY, bucket.space(), bucket.entry(),
                caller.isGuest(), caller.credential().orElse(null));
    }

    /** Whether the bucket has a policy or an ACL, which may be blocked. */
    boolean exists() throws SQLException {
        return lock().isPresent();
    }

    /** Makes the rights of the share sum up the grants. Without any grant, deletes the share. */
    void update() throws SQLException {
        Connection connection = change.connection();
        if (lock().isEmpty()) {
            return;
        }
        List<BucketAction> actions = Sql.rows(connection, ACTIONS, row -> BucketAction.valueOf(row.getString(1)),
                bucket.space(), bucket.entry(), bucket.space(), bucket.entry());
        if (actions.isEmpty()) {
            Sql.run(connection, DELETE, bucket.space(), bucket.entry());
            change.log(Event.of(Action.UNSHARE, EntryPath.of(change.folder(path))).withDetail(Subjects.BUCKET));
            return;
        }
        Rights rights = new BucketGrants(Set.copyOf(actions)).rights();
        Sql.run(connection, SET_RIGHTS, rights.has(Right.SEE) || !rights.has(Right.ADD), rights.has(Right.READ),
                rights.has(Right.ADD), rights.has(Right.DELETE), bucket.space(), bucket.entry());
    }

    /** Waits for the uploads that {@linkplain #holdIfReady hold} the share. */
    private Optional<UUID> lock() throws SQLException {
        return Sql.first(change.connection(), LOCK, Sql::uuid, bucket.space(), bucket.entry());
    }
}
