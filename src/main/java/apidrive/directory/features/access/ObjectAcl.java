package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.lookup.Bucket;

/**
 * The canned ACL of one version of a file. It applies while this version is current at this path, so a new version and
 * a moved file are private, whichever protocol made them. The calling method owns the transaction.
 */
public record ObjectAcl(Bucket bucket, FilePath path, long entry, int version) {
    private static final String READ = """
            SELECT acl FROM directory.object_acl
             WHERE entry = ? AND space = ? AND version = ? AND bucket = ? AND key = ?""";
    private static final String DELETE =
            "DELETE FROM directory.object_acl WHERE entry = ? AND space = ? AND version = ?";
    private static final String INSERT = """
            INSERT INTO directory.object_acl (entry, space, version, bucket, key, acl) VALUES (?, ?, ?, ?, ?, ?)
                ON CONFLICT (entry, space, version)
                DO UPDATE SET bucket = excluded.bucket, key = excluded.key, acl = excluded.acl""";
    private static final String IS_PUBLIC_READ_WRITE =
            "SELECT FROM directory.open_bucket WHERE space = ? AND bucket = ? AND acl = 'public-read-write'";

    /**
     * Throws FORBIDDEN and ACLS_DISABLED unless a caller that may write an object may also give it this ACL. A guest
     * can publish its upload only where the bucket's own ACL is public-read-write.
     */
    public static void requireAllowed(Connection connection, Bucket bucket, Caller caller, CannedAcl acl)
            throws SQLException {
        if (!acl.isPublic()) {
            return;
        }
        caller.limit().requireNone();
        AccessControls.read(connection, bucket).require(acl);
        if (caller.isGuest() && !Sql.exists(connection, IS_PUBLIC_READ_WRITE, bucket.space(),
                bucket.entry())) {
            throw FORBIDDEN.because("only the owner of this bucket can make an object public");
        }
    }

    /** Throws ACLS_DISABLED if the ownership controls of the bucket say so. */
    public void requireEnabled(Connection connection) throws SQLException {
        AccessControls.read(connection, bucket).requireAclsEnabled();
    }

    /** Returns the ACL; private while ACLs are disabled. */
    public CannedAcl read(Connection connection) throws SQLException {
        return AccessControls.read(connection, bucket).disablesAcls() ? CannedAcl.PRIVATE
                : Sql.first(connection, READ, row -> CannedAcl.parse(row.getString(1)), entry, bucket.space(), version,
                bucket.entry(), key()).orElse(CannedAcl.PRIVATE);
    }

    /** Sets the ACL. Throws like {@link #requireAllowed}, and NAME_TAKEN if the bucket cannot claim its name. */
    public void set(Change change, CannedAcl acl) throws SQLException {
        Connection connection = change.connection();
        BucketShare share = new BucketShare(change, new FilePath(path.space(), path.keys().subList(0, 1)), bucket);
        if (!acl.isPublic()) {
            if (Sql.run(connection, DELETE, entry, bucket.space(), version) > 0) {
                share.update();
            }
            return;
        }
        requireAllowed(connection, bucket, change.caller(), acl);
        boolean isReady = share.holdIfReady();
        if (!isReady) {
            share.open();
        }
        Sql.run(connection, INSERT, entry, bucket.space(), version, bucket.entry(), key(), acl.text());
        if (!isReady) {
            share.update();
        }
    }

    private String key() {
        return path.toString().substring(path.keys().get(0).length());
    }
}
