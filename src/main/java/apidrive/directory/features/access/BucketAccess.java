package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.ACL_IN_USE;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;

/**
 * Reads and changes who else may use a bucket. Only its owner or an editor of its group can change that, with a
 * credential without a limit. Methods throw BUCKET_NOT_FOUND and FORBIDDEN; those that open a bucket also throw the
 * errors of {@link BucketNames#claim}. Thread-safe.
 */
public record BucketAccess(Directory directory, Database database) {
    private static final String READ = """
            SELECT policy, COALESCE(acl, 'private'), denying_policy
              FROM (SELECT ?::integer, ?::bigint) AS wanted (space, bucket)
              LEFT JOIN directory.open_bucket USING (space, bucket)
              LEFT JOIN directory.access_control USING (space, bucket)""";
    private static final String SET_DENIALS = """
            INSERT INTO directory.access_control (space, bucket, denying_policy, denials_id) VALUES (?, ?, ?, ?::uuid)
                ON CONFLICT (space, bucket) DO UPDATE
               SET denying_policy = excluded.denying_policy, denials_id = excluded.denials_id""";
    private static final String IS_PUBLIC = """
            SELECT FROM directory.grant_in_force
             WHERE space = ? AND bucket = ? AND file = 0 AND subject NOT LIKE 'account %' LIMIT 1""";
    private static final String SET_POLICY =
            "UPDATE directory.open_bucket SET policy = ? WHERE space = ? AND bucket = ?";
    private static final String SET_ACL = "UPDATE directory.open_bucket SET acl = ? WHERE space = ? AND bucket = ?";
    private static final String DELETE_GRANTS =
            "DELETE FROM directory.bucket_grant WHERE space = ? AND bucket = ? AND is_from_acl = ?";
    private static final String INSERT_GRANT = """
            INSERT INTO directory.bucket_grant
                   (space, bucket, is_from_acl, number, subject, actions, key, is_prefix, condition)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)""";
    private static final String ACCOUNT = "SELECT account FROM directory.account WHERE name = ?";

    /**
     * What the owner of a bucket has set.
     *
     * @param policy   as the client sent it; only its denials once the bucket has been closed or renamed
     * @param isPublic whether the policy or the bucket's ACL allows anything now to everybody or to all accounts
     */
    public record Settings(Optional<String> policy, CannedAcl acl, AccessControls controls, boolean isPublic) {
    }

    private interface Step {
        void on(BucketShare share, Settings before) throws SQLException;
    }

    public Settings get(String space, String name, Caller caller) {
        return database.inSnapshot(connection -> {
            Bucket bucket = Bucket.requireVisible(connection, space, name, caller);
            Roles.require(connection, space, caller.withoutLimit(), GroupRole.VIEWER, "see the settings of a bucket");
            return read(connection, bucket, name);
        });
    }

    /** Replaces or deletes the policy. Throws MALFORMED_POLICY. */
    public void setPolicy(String space, String name, Caller caller, Optional<String> policy) {
        BucketPolicy reader = new BucketPolicy(name, this::subject);
        List<Grant> grants = policy.map(reader::read).orElse(List.of());
        Optional<String> denying = policy.filter(text -> !Denial.ofPolicy(text).isEmpty());
        change(space, name, caller, (share, before) -> {
            before.controls().require(grants);
            Sql.run(share.change().connection(), SET_DENIALS, share.bucket().space(), share.bucket().entry(),
                    denying.orElse(null), denying.map(_ -> UUID.randomUUID()).orElse(null));
            replaceGrants(share, false, grants, policy.orElse(null));
        });
    }

    /** Replaces the ACL of the bucket, but not those of its objects. Throws ACLS_DISABLED. */
    public void setAcl(String space, String name, Caller caller, CannedAcl acl) {
        change(space, name, caller, (share, before) -> {
            before.controls().requireAclsEnabled();
            before.controls().require(acl);
            replaceGrants(share, true, acl.grantsOfBucket(), acl.text());
        });
    }

    /** Replaces or deletes the public access block. */
    public void setBlock(String space, String name, Caller caller, Optional<AccessControls.Block> block) {
        change(space, name, caller, (share, before) -> save(share, before,
                new AccessControls(block, before.controls().ownership(), before.controls().allowsPublicBuckets())));
    }

    /** Replaces or deletes the ownership controls. Throws ACL_IN_USE if they would disable the bucket's ACL. */
    public void setOwnership(String space, String name, Caller caller, Optional<String> ownership) {
        change(space, name, caller, (share, before) -> {
            AccessControls controls =
                    new AccessControls(before.controls().block(), ownership, before.controls().allowsPublicBuckets());
            if (controls.disablesAcls() && before.acl().isPublic()) {
                throw ACL_IN_USE.because("the ACL of the bucket must be private before ACLs are disabled");
            }
            save(share, before, controls);
        });
    }

    private void change(String space, String name, Caller caller, Step step) {
        caller.limit().requireNone();
        FilePath path = Bucket.path(space, name);
        directory.run(Action.CONFIGURE, path, caller, change -> {
            Bucket bucket = Bucket.require(change.connection(), space, name, caller, Right.CHANGE);
            Roles.require(change.connection(), space, caller, GroupRole.EDITOR, "change who may use a bucket");
            step.on(new BucketShare(change, path, bucket), read(change.connection(), bucket, name));
            change.log(Action.CONFIGURE, EntryPath.of(change.folder(path)));
        });
    }

    /** Turning a policy or an ACL on again opens the bucket, so it belongs in the caller's review. */
    private static void save(BucketShare share, Settings before, AccessControls controls) throws SQLException {
        if (controls.unblocks(before.controls()) && share.exists()) {
            share.open();
        }
        controls.save(share.change().connection(), share.bucket());
    }

    /** {@code text} is the policy or the name of the ACL. */
    private static void replaceGrants(BucketShare share, boolean isAcl, List<Grant> grants, String text)
            throws SQLException {
        Connection connection = share.change().connection();
        Bucket bucket = share.bucket();
        if (!grants.isEmpty()) {
            share.open();
        }
        Sql.run(connection, isAcl ? SET_ACL : SET_POLICY, text, bucket.space(), bucket.entry());
        Sql.run(connection, DELETE_GRANTS, bucket.space(), bucket.entry(), isAcl);
        for (int number = 0; number < grants.size(); number++) {
            Grant grant = grants.get(number);
            Sql.run(connection, INSERT_GRANT, bucket.space(), bucket.entry(), isAcl, number, grant.subject(),
                    Sql.array(connection, "text", grant.actions(), Enum::name), grant.key(), grant.isPrefix(),
                    grant.condition().orElse(null));
        }
        share.update();
    }

    private static Settings read(Connection connection, Bucket bucket, String name) throws SQLException {
        AccessControls controls = AccessControls.read(connection, bucket);
        boolean isPublic = Sql.exists(connection, IS_PUBLIC, bucket.space(), bucket.entry());
        return Sql.first(connection, READ, row -> {
            Optional<String> policy = row.getString(1) != null ? Optional.of(row.getString(1))
                    : Optional.ofNullable(row.getString(3)).map(text -> BucketPolicy.denialsOf(text, name));
            return new Settings(policy, CannedAcl.parse(row.getString(2)), controls, isPublic);
        }, bucket.space(), bucket.entry()).orElseThrow();
    }

    private Optional<String> subject(String account) {
        return account.contains("\0") ? Optional.empty()
                : database.first(ACCOUNT, row -> Subjects.account(row.getObject(1, UUID.class)), account);
    }
}
